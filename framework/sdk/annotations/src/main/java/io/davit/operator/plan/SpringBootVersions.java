package io.davit.operator.plan;

import java.util.List;
import java.util.function.Consumer;

/** Checks an application's Spring Boot version, before an unsupported one causes linkage errors. */
public final class SpringBootVersions {

    private static final List<String> SUPPORTED_MINOR_VERSIONS = List.of("4.0", "4.1", "4.2");

    private SpringBootVersions() {}

    /**
     * Checks the Spring Boot on the class path, if there is one.
     *
     * @param warnings receives a message if it is a later minor version
     * @throws IllegalArgumentException if it is another major version
     */
    public static void check(Consumer<String> warnings) {
        try {
            Object version = Class.forName("org.springframework.boot.SpringBootVersion")
                    .getMethod("getVersion")
                    .invoke(null);
            check(String.valueOf(version), warnings);
        } catch (ReflectiveOperationException e) {
            // The generator and the JUnit extension also work without Spring Boot.
        }
    }

    static void check(String version, Consumer<String> warnings) {
        String message = "Davit supports Spring Boot %s, but this application uses %s"
                .formatted(String.join(", ", SUPPORTED_MINOR_VERSIONS), version);
        if (!version.startsWith("4.")) {
            throw new IllegalArgumentException(message + "; change to a supported version");
        }
        if (SUPPORTED_MINOR_VERSIONS.stream().noneMatch(minor -> version.startsWith(minor + "."))) {
            warnings.accept(message + ", which is untested");
        }
    }
}
