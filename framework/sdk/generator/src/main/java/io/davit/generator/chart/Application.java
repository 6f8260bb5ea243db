package io.davit.generator.chart;

/**
 * What a chart installs.
 *
 * @param name such as {@code web-pages}; the chart's name is made of it
 * @param version of the application, and the tag of its image
 * @param description one sentence, or empty
 * @param image without a tag, such as {@code ghcr.io/example/web-pages}
 * @param answersProbes whether it serves Spring Boot's health endpoints
 * @param servesMetrics whether it has Spring Boot's Prometheus endpoint
 * @param kubeVersion the oldest Kubernetes that its own code and templates support
 */
public record Application(
        String name,
        String version,
        String description,
        String image,
        boolean answersProbes,
        boolean servesMetrics,
        KubeVersion kubeVersion) {

    /** One that serves both probes and metrics or neither, and needs no newer Kubernetes than its CRDs do. */
    public Application(String name, String version, String description, String image, boolean hasActuator) {
        this(name, version, description, image, hasActuator, hasActuator, KubeVersion.OLDEST);
    }

    Application requiring(KubeVersion required) {
        return new Application(
                name, version, description, image, answersProbes, servesMetrics, kubeVersion.max(required));
    }
}
