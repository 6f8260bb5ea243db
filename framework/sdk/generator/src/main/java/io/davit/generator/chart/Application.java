package io.davit.generator.chart;

/**
 * The application that a chart installs.
 *
 * @param name such as {@code web-pages}; the chart name is derived from it
 * @param version the application version, also used as the image tag
 * @param description one sentence, or empty
 * @param image the image without a tag, such as {@code ghcr.io/example/web-pages}
 * @param servesProbes whether it serves Spring Boot's health endpoints
 * @param servesMetrics whether it serves Spring Boot's Prometheus endpoint
 * @param kubeVersion the minimum Kubernetes version for its own code and templates
 * @param memory the default memory request and limit of its container
 */
public record Application(
        String name,
        String version,
        String description,
        String image,
        boolean servesProbes,
        boolean servesMetrics,
        KubeVersion kubeVersion,
        Memory memory) {

    /** A container's memory request and limit, as quantities. */
    public record Memory(String request, String limit) {
        public static final Memory OPERATOR = new Memory("256Mi", "512Mi");

        /** The pod also holds an API server, its caches and perhaps its store. */
        public static final Memory STANDALONE = new Memory("512Mi", "1Gi");
    }

    /**
     * Creates an application that serves both probes and metrics or neither, and needs no newer Kubernetes than its
     * CRDs do.
     */
    public Application(String name, String version, String description, String image, boolean hasActuator) {
        this(
                name,
                version,
                description,
                image,
                hasActuator,
                hasActuator,
                KubeVersion.OLDEST_SUPPORTED,
                Memory.OPERATOR);
    }

    Application withMinKubeVersion(KubeVersion required) {
        return new Application(
                name, version, description, image, servesProbes, servesMetrics, kubeVersion.max(required), memory);
    }
}
