package com.example.webpages

import io.davit.operator.Resources.labels
import io.davit.operator.Resources.name
import io.davit.operator.Desired
import io.davit.operator.Operator
import io.davit.operator.Reported
import io.fabric8.kubernetes.api.model.ConfigMap
import io.fabric8.kubernetes.api.model.ConfigMapBuilder
import io.fabric8.kubernetes.api.model.Service
import io.fabric8.kubernetes.api.model.ServiceBuilder
import io.fabric8.kubernetes.api.model.apps.Deployment
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder

/** Serves each WebPage with nginx. The methods declare the desired objects, and Davit reconciles them. */
@Operator
class WebPages {

    @Desired
    fun html(page: WebPage): ConfigMap =
        ConfigMapBuilder().addToData("index.html", page.spec.html).build()

    @Desired
    fun server(page: WebPage, html: ConfigMap): Deployment =
        DeploymentBuilder().withNewSpec()
            // The Deployment selects its pods by label, and creates them from the template.
            .withNewSelector().withMatchLabels<String, String>(labels(page)).endSelector()
            .withNewTemplate()
                .withNewMetadata().withLabels<String, String>(labels(page)).endMetadata()
                .withNewSpec()
                    .addNewContainer().withName("nginx").withImage("nginx:1.29")
                        // Mounts the volume "html". Each additional volume needs its own mount path.
                        .addNewVolumeMount().withName("html").withMountPath("/usr/share/nginx/html").endVolumeMount()
                    .endContainer()
                    // The volume contains one file per ConfigMap key.
                    .addNewVolume().withName("html").withNewConfigMap().withName(name(html)).endConfigMap().endVolume()
                .endSpec()
            .endTemplate()
            .endSpec().build()

    @Desired
    fun service(page: WebPage): Service =
        ServiceBuilder().withNewSpec()
            // Routes traffic to the pods with these labels.
            .withSelector<String, String>(labels(page))
            .addNewPort().withPort(80).endPort()
            .endSpec().build()

    @Reported
    fun status(page: WebPage, service: Service): WebPage.Status =
        WebPage.Status("http://${name(service)}")
}
