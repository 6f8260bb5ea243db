package io.davit.generator.samples.remote;

import io.davit.generator.samples.webpage.WebPage;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.TargetCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;

/** An operator that reads a Secret at home, and has its other objects in a target. */
@Operator
public class RemotePages {

    @TargetCluster(retired = Service.class)
    String region(WebPage page) {
        return "eu";
    }

    @Related
    Ref<Secret> login(WebPage page) {
        return Ref.to("login");
    }

    @Related(in = "region")
    Ref<ConfigMap> theme(WebPage page) {
        return Ref.to("theme");
    }

    @Desired(in = "region")
    Deployment server(WebPage page) {
        return new Deployment();
    }
}
