package com.example.webpages;

import static io.davit.operator.Resources.labels;
import static io.davit.operator.Resources.name;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;

/** Serves each WebPage with nginx. Its methods say what should be there for a page; Davit makes it so, and keeps it so. */
@Operator
class WebPages {

    @Desired
    ConfigMap html(WebPage page) {
        return new ConfigMapBuilder().addToData("index.html", page.getSpec().html()).build();
    }

    @Desired
    Deployment server(WebPage page, ConfigMap html) {
        return new DeploymentBuilder().withNewSpec()
                // The Deployment finds its pods by their labels, and makes each from the template.
                .withNewSelector().withMatchLabels(labels(page)).endSelector()
                .withNewTemplate()
                    .withNewMetadata().withLabels(labels(page)).endMetadata()
                    .withNewSpec()
                        .addNewContainer().withName("nginx").withImage("nginx:1.29")
                            // Shows the volume "html" as a directory. Each further volume needs a directory of its own.
                            .addNewVolumeMount().withName("html").withMountPath("/usr/share/nginx/html").endVolumeMount()
                        .endContainer()
                        // The volume has a file for each entry of the ConfigMap.
                        .addNewVolume().withName("html").withNewConfigMap().withName(name(html)).endConfigMap().endVolume()
                    .endSpec()
                .endTemplate()
                .endSpec().build();
    }

    @Desired
    Service service(WebPage page) {
        return new ServiceBuilder().withNewSpec()
                // Requests go to the pods with these labels.
                .withSelector(labels(page))
                .addNewPort().withPort(80).endPort()
                .endSpec().build();
    }

    @Reported
    WebPage.Status status(WebPage page, Service service) {
        return new WebPage.Status("http://" + name(service));
    }
}
