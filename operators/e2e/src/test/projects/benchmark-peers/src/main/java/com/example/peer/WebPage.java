package com.example.peer;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The resource of {@code davit new}, and its three dependents. */
@Group("example.com")
@Version("v1")
public class WebPage extends CustomResource<WebPage.Spec, WebPage.Status> implements Namespaced {
    static final String PART = "webpages.example.com/part";

    /** Only the CRD of the fleet benchmark has an image and replicas. */
    public record Spec(String html, String image, Integer replicas) {}

    /** The CRD's default is a status with an observedGeneration of -1. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Status(String url, Integer readyReplicas, Long observedGeneration, List<Condition> conditions) {}

    ConfigMap html() {
        return new ConfigMapBuilder().withMetadata(part("html")).addToData("index.html", getSpec().html()).build();
    }

    Deployment server() {
        return new DeploymentBuilder().withMetadata(part("server")).withNewSpec().withReplicas(getSpec().replicas())
                .withNewSelector().withMatchLabels(labels()).endSelector()
                .withNewTemplate().withNewMetadata().withLabels(labels()).endMetadata().withNewSpec()
                .addNewContainer().withName("nginx").withImage(Objects.requireNonNullElse(getSpec().image(), "nginx:1.29"))
                .addNewVolumeMount().withName("html").withMountPath("/usr/share/nginx/html").endVolumeMount().endContainer()
                .addNewVolume().withName("html").withNewConfigMap().withName(getMetadata().getName()).endConfigMap().endVolume()
                .endSpec().endTemplate().endSpec().build();
    }

    Service service() {
        return new ServiceBuilder().withMetadata(part("service"))
                .withNewSpec().withSelector(labels()).addNewPort().withPort(80).withProtocol("TCP").endPort().endSpec().build();
    }

    WebPage statusPatch() {
        WebPage patch = new WebPage();
        patch.setMetadata(new ObjectMetaBuilder().withName(getMetadata().getName()).withNamespace(getMetadata().getNamespace()).build());
        patch.setStatus(new Status("http://" + getMetadata().getName(), null, null, null));
        return patch;
    }

    /** The status that a Davit operator writes. */
    WebPage statusPatchWithConditions() {
        WebPage patch = statusPatch();
        patch.setStatus(new Status(patch.getStatus().url(), null, getMetadata().getGeneration(),
                List.of(condition("Ready", "False"), condition("Reconciling", "True"))));
        return patch;
    }

    boolean hasCurrentStatus() {
        return getMetadata().getGeneration().equals(getStatus().observedGeneration());
    }

    /** The benchmark's clusters run no controllers, so no Deployment becomes ready. */
    private Condition condition(String type, String status) {
        ObjectMeta metadata = getMetadata();
        String message = "server: Deployment default/" + metadata.getName() + ": its controller has not observed the latest generation";
        return new Condition(metadata.getCreationTimestamp(), message, metadata.getGeneration(), "Progressing", status, type);
    }

    private Map<String, String> labels() {
        return Map.of("webpages.example.com/name", getMetadata().getName());
    }

    private ObjectMeta part(String part) {
        return new ObjectMetaBuilder().withName(getMetadata().getName()).withNamespace(getMetadata().getNamespace())
                .withLabels(labels()).addToLabels(PART, part).build();
    }
}
