package io.davit.operator.runtime.training;

import io.davit.operator.Desired;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** The operator of the training workload. It has no {@code @Operator} annotation, so that it never becomes a bean. */
final class SampleOperator {

    record Content(String text) {}

    @Group("training.davit.io")
    @Version("v1")
    static final class Sample extends CustomResource<Content, Content> implements Namespaced {
        private static final long serialVersionUID = 1;
    }

    @Desired
    ConfigMap config(Sample sample) {
        return new ConfigMapBuilder().addToData("text", sample.getSpec().text()).build();
    }

    @Reported
    Content status(Sample sample, ConfigMap config) {
        return new Content(Resources.name(config));
    }
}
