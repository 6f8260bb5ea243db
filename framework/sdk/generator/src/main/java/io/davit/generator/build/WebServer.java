package io.davit.generator.build;

import java.util.stream.Stream;

/** Detects whether an application serves Spring Boot's health and Prometheus endpoints. */
final class WebServer {

    private static final String ACTUATOR = "org/springframework/boot/actuate/endpoint/web/WebEndpointResponse.class";

    private static final String PROMETHEUS = "io/micrometer/prometheusmetrics/PrometheusMeterRegistry.class";

    private WebServer() {}

    static boolean servesMetrics(ClassLoader loader) {
        return isIn(loader) && loader.getResource(PROMETHEUS) != null;
    }

    static boolean isIn(ClassLoader loader) {
        return loader.getResource(ACTUATOR) != null
                && Stream.of("servlet/DispatcherServlet", "reactive/DispatcherHandler")
                        .anyMatch(
                                handler -> loader.getResource("org/springframework/web/" + handler + ".class") != null);
    }
}
