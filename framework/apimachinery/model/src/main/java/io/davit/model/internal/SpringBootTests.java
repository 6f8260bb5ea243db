package io.davit.model.internal;

import java.util.Set;

/**
 * Tells the properties that a {@code @SpringBootTest} sets itself from the application's. Configuration files and
 * environment variables may name a production cluster or store, which a test must not use by accident.
 */
public final class SpringBootTests {

    /** The property that Spring Boot sets to {@code true} in such a test. */
    public static final String MARKER_PROPERTY =
            "org.springframework.boot.test.context.SpringBootTestContextBootstrapper";

    private static final Set<String> OWN_PROPERTY_SOURCES = Set.of(
            "Inlined Test Properties", // @SpringBootTest(properties)
            "commandLineArgs", // @SpringBootTest(args)
            "Dynamic Test Properties", // @DynamicPropertySource
            "test", // TestPropertyValues
            "davit-test"); // @OperatorTest

    private SpringBootTests() {}

    /** Returns whether the property source with this name, in a test, holds only what the test has set. */
    public static boolean isOwnPropertySource(String name) {
        return OWN_PROPERTY_SOURCES.contains(name);
    }
}
