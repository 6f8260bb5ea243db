package com.example.webpage;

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
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import java.util.Optional;

/** Serves the HTML of a WebPage with nginx, and at a host name if the page has one. */
@Operator
class WebPages {

    @Desired
    ConfigMap html(WebPage page) {
        return new ConfigMapBuilder().addToData("index.html", page.getSpec().html()).build();
    }

    @Desired
    Deployment server(WebPage page, ConfigMap html) {
        return new DeploymentBuilder().withNewSpec()
                .withNewSelector().withMatchLabels(labels(page)).endSelector()
                .withNewTemplate()
                    .withNewMetadata().withLabels(labels(page)).endMetadata()
                    .withNewSpec()
                        .addNewContainer().withName("nginx").withImage("nginx:1.29")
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

    @Desired
    Optional<Ingress> ingress(WebPage page, Service service) {
        String host = page.getSpec().host();
        if (host == null) {
            return Optional.empty();
        }
        return Optional.of(new IngressBuilder().withNewSpec()
                .addNewRule().withHost(host).withNewHttp()
                    .addNewPath().withPath("/").withPathType("Prefix").withNewBackend()
                        .withNewService().withName(name(service)).withNewPort().withNumber(80).endPort().endService()
                    .endBackend().endPath()
                .endHttp().endRule()
                .endSpec().build());
    }

    @Reported
    WebPage.Status status(WebPage page, Service service, Optional<Ingress> ingress) {
        String host = ingress.isPresent() ? page.getSpec().host() : name(service);
        return new WebPage.Status("http://" + host);
    }
}
