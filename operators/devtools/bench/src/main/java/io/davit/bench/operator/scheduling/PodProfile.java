package io.davit.bench.operator.scheduling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Locale;
import java.util.Map;

/** The pod workloads, from easy to hard to schedule. */
enum PodProfile {
    PLAIN("with cpu and memory requests"),
    REPLICAS("of a ReplicaSet, default spreading"),
    SPREAD("spread across zones"),
    APART("with required anti-affinity");

    /** The number of pods per application. */
    private static final int PODS_PER_APPLICATION = 50;

    private final String title;

    PodProfile(String title) {
        this.title = title;
    }

    String title() {
        return "  " + title;
    }

    Pod createPod(int number) {
        String name = name().toLowerCase(Locale.ROOT) + "-" + number;
        String app = name().toLowerCase(Locale.ROOT) + "-" + number / PODS_PER_APPLICATION;
        PodBuilder pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .withUid(name)
                .withLabels(Map.of("app", app))
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("main")
                .withImage("main:1")
                .withNewResources()
                .withRequests(Map.of("cpu", new Quantity("100m"), "memory", new Quantity("128Mi")))
                .endResources()
                .endContainer()
                .endSpec();
        return switch (this) {
            case PLAIN -> pod.build();
            case REPLICAS ->
                pod.editMetadata()
                        .addNewOwnerReference()
                        .withApiVersion("apps/v1")
                        .withKind("ReplicaSet")
                        .withName(app)
                        .withUid(app)
                        .withController(true)
                        .endOwnerReference()
                        .endMetadata()
                        .build();
            case SPREAD ->
                pod.editSpec()
                        .addNewTopologySpreadConstraint()
                        .withMaxSkew(1)
                        .withTopologyKey("topology.kubernetes.io/zone")
                        .withWhenUnsatisfiable("DoNotSchedule")
                        .withNewLabelSelector()
                        .withMatchLabels(Map.of("app", app))
                        .endLabelSelector()
                        .endTopologySpreadConstraint()
                        .endSpec()
                        .build();
            case APART ->
                pod.editSpec()
                        .withNewAffinity()
                        .withNewPodAntiAffinity()
                        .addNewRequiredDuringSchedulingIgnoredDuringExecution()
                        .withTopologyKey("kubernetes.io/hostname")
                        .withNewLabelSelector()
                        .withMatchLabels(Map.of("app", app))
                        .endLabelSelector()
                        .endRequiredDuringSchedulingIgnoredDuringExecution()
                        .endPodAntiAffinity()
                        .endAffinity()
                        .endSpec()
                        .build();
        };
    }
}
