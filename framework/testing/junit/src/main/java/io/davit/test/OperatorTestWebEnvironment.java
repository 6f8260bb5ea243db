package io.davit.test;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Skips the mock WebFlux environment in an {@link OperatorTest}, because most operators have WebFlux only for their
 * probes. It stays if the application uses Spring Security, whose beans need it, or sets {@code
 * spring.main.web-application-type}.
 */
final class OperatorTestWebEnvironment implements EnvironmentPostProcessor {

    static final String MARKER_PROPERTY = "io.davit.test.OperatorTest";

    private static final String SPRING_SECURITY_CLASS =
            "org.springframework.security.config.web.server.ServerHttpSecurity";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (environment.containsProperty(MARKER_PROPERTY)
                && application.getWebApplicationType() == WebApplicationType.REACTIVE
                && !ClassUtils.isPresent(SPRING_SECURITY_CLASS, application.getClassLoader())) {
            application.setWebApplicationType(WebApplicationType.NONE);
        }
    }
}
