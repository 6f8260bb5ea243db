package io.davit.generator.build;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Detects whether an application serves Spring Boot's health and Prometheus endpoints. */
final class WebServerDetector {

    private static final String ACTUATOR_CLASS =
            "org/springframework/boot/actuate/endpoint/web/WebEndpointResponse.class";

    private static final String PROMETHEUS_CLASS = "io/micrometer/prometheusmetrics/PrometheusMeterRegistry.class";

    private WebServerDetector() {}

    static boolean hasPrometheus(ClassLoader loader) {
        return loader.getResource(PROMETHEUS_CLASS) != null;
    }

    /** @param roots the directories of the application's configuration files */
    static boolean isPresent(ClassLoader loader, List<Path> roots) {
        return loader.getResource(ACTUATOR_CLASS) != null && (hasWebFramework(loader) || hasManagementServer(roots));
    }

    private static boolean hasManagementServer(List<Path> roots) {
        try {
            return Boolean.parseBoolean(new ApplicationProperties(roots).get("davit.management-server.enabled", ""));
        } catch (IllegalArgumentException e) {
            return false; // reported when the chart is generated
        }
    }

    private static boolean hasWebFramework(ClassLoader loader) {
        return Stream.of("servlet/DispatcherServlet", "reactive/DispatcherHandler")
                .anyMatch(handler -> loader.getResource("org/springframework/web/" + handler + ".class") != null);
    }
}
