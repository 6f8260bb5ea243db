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

/** Serves each WebPage with nginx. The methods declare the desired objects, and Davit reconciles them. */
@Operator
class WebPages {

    @Desired
    ConfigMap html(WebPage page) {
        return new ConfigMapBuilder().addToData("index.html", page.getSpec().html()).build();
    }

    @Desired
    Deployment server(WebPage page, ConfigMap html) {
        return new DeploymentBuilder().withNewSpec()
                // The Deployment selects its pods by label, and creates them from the template.
                .withNewSelector().withMatchLabels(labels(page)).endSelector()
                .withNewTemplate()
                    .withNewMetadata().withLabels(labels(page)).endMetadata()
                    .withNewSpec()
                        .addNewContainer().withName("nginx").withImage("nginx:1.29")
                            // Mounts the volume "html". Each additional volume needs its own mount path.
                            .addNewVolumeMount()
                                .withName("html").withMountPath("/usr/share/nginx/html")
                            .endVolumeMount()
                        .endContainer()
                        // The volume contains one file per ConfigMap key.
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
                // Routes traffic to the pods with these labels.
                .withSelector(labels(page))
                .addNewPort().withPort(80).endPort()
                .endSpec().build();
    }

    @Reported
    WebPage.Status status(WebPage page, Service service) {
        return new WebPage.Status("http://" + name(service));
    }
}
