package io.davit.generator.build;

import java.util.Map;

/** The port and the paths at which an application serves Spring Boot Actuator's endpoints when its chart runs it. */
record ManagementEndpoints(String port, String healthPath, String prometheusPath) {

    private static final String PORT_PROPERTY = "management.server.port";
    private static final String DEFAULT_PORT = "8081";

    /** @throws IllegalArgumentException if a path is unknown at build time */
    static ManagementEndpoints of(ApplicationProperties properties) {
        String port = properties.get(PORT_PROPERTY, "");
        if (!port.matches("[1-9][0-9]*")) {
            properties.set(PORT_PROPERTY, ""); // server.port may refer to it
            port = properties.get("server.port", "").equals(DEFAULT_PORT) ? "8082" : DEFAULT_PORT;
        }
        properties.set(PORT_PROPERTY, port); // as the chart does
        String root = properties.get("server.port", "8080").equals(port)
                ? readPathProperty(properties, "server.servlet.context-path", "")
                        + readPathProperty(properties, "spring.mvc.servlet.path", "")
                        + readPathProperty(properties, "spring.webflux.base-path", "")
                : readPathProperty(properties, "management.server.base-path", "");
        String base = root + readPathProperty(properties, "management.endpoints.web.base-path", "actuator");
        return new ManagementEndpoints(
                port,
                base + readPathProperty(properties, "management.endpoints.web.path-mapping.health", "health"),
                base + readPathProperty(properties, "management.endpoints.web.path-mapping.prometheus", "prometheus"));
    }

    private static String readPathProperty(ApplicationProperties properties, String name, String fallback) {
        String value = properties.get(name, fallback);
        if (!value.matches("[-\\w./~]*")) {
            throw new IllegalArgumentException(
                    "%s is '%s'; use a plain path, or a placeholder with a default".formatted(name, value));
        }
        return ("/" + value).replaceAll("/+", "/").replaceFirst("/$", "");
    }

    /** Replaces Spring Boot's defaults in a generated chart. The paths are not values, because they belong to the image. */
    void applyTo(Map<String, String> chart) {
        chart.replaceAll((file, text) -> file.startsWith("files/")
                ? text
                : text.replace("/actuator/health", healthPath)
                        .replace("/actuator/prometheus", prometheusPath)
                        .replace("managementPort: " + DEFAULT_PORT, "managementPort: " + port));
    }
}
