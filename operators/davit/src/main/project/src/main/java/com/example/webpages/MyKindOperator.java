package com.example.webpages;

import my.api.MyKind;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;

/** Reconciles each MyKind. The build generates that class from the CRD in src/main/api. */
@Operator
class MyKindOperator {

    /** Replace this method with those that declare the objects that a MyKind needs. */
    @Desired
    ConfigMap settings(MyKind resource) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                    .withName(resource.getMetadata().getName() + "-mykind")
#if cluster
                    .withNamespace("default")
#end
                .endMetadata()
                .addToData("owner", resource.getMetadata().getName())
                .build();
    }
}
