package io.davit.operator.runtime.boot;

import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Keeps Spring's web frameworks from logging a {@code NoProviderFoundException} at startup.
 *
 * <p>Operators depend on the Bean Validation API for the annotations that become CRD constraints. The API server enforces those, so having no provider is
 * normal. Where there is a provider, a failure to set it up is still logged.
 */
final class OptionalValidatorLogging implements EnvironmentPostProcessor {

    private static final String LOG_LEVEL_PROPERTY =
            "logging.level.org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean";

    private static final String PROVIDERS_FILE = "META-INF/services/jakarta.validation.spi.ValidationProvider";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        ClassLoader loader = application.getClassLoader();
        if (loader != null && loader.getResource(PROVIDERS_FILE) == null) {
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource("davitLogging", Map.of(LOG_LEVEL_PROPERTY, "warn")));
        }
    }
}
