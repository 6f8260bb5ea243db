package com.example.webpages;

import static io.davit.operator.Resources.labels;
import static io.davit.operator.Resources.name;

import io.davit.operator.Desired;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;

/** The dependents of {@code davit new}, with the image and the replicas of the spec. */
abstract class WebPageDependents {

    @Desired
    ConfigMap html(WebPage page) {
        return new ConfigMapBuilder().addToData("index.html", page.getSpec().html()).build();
    }

    @Desired
    Deployment server(WebPage page, ConfigMap html) {
        return new DeploymentBuilder().withNewSpec().withReplicas(page.getSpec().replicas())
                .withNewSelector().withMatchLabels(labels(page)).endSelector()
                .withNewTemplate()
                    .withNewMetadata().withLabels(labels(page)).endMetadata()
                    .withNewSpec()
                        .addNewContainer().withName("nginx").withImage(page.getSpec().image())
                            .addNewVolumeMount()
                                .withName("html").withMountPath("/usr/share/nginx/html")
                            .endVolumeMount()
                        .endContainer()
                        .addNewVolume()
                            .withName("html").withNewConfigMap().withName(name(html)).endConfigMap()
                        .endVolume()
                    .endSpec()
                .endTemplate()
                .endSpec().build();
    }

    @Desired
    Service service(WebPage page) {
        return new ServiceBuilder().withNewSpec()
                .withSelector(labels(page))
                .addNewPort().withPort(80).endPort()
                .endSpec().build();
    }
}
