package io.davit.operator.runtime.boot;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/**
 * Adds the current reconciliation to Spring Boot's default Logback patterns, as in {@code [WebPage default/hello
 * 5f0c6e1b9a7d2c43]}. Other log lines do not change, and an application's own {@code logging.pattern.correlation} wins.
 */
final class ReconcileLogPattern implements EnvironmentPostProcessor {

    private static final String CONTEXT_PATTERN =
            "%replace([%X{kind} %replace(%X{namespace}/){'^/$', ''}%X{name} %X{reconcileID}] ){'^.* ] $', ''}";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (ClassUtils.isPresent("ch.qos.logback.classic.LoggerContext", application.getClassLoader())) {
            environment.getPropertySources().addLast(new PropertySource<>("davitLogPattern") {
                /** Resolved late, because the post-processor of Spring Boot's tracing support may run after this one. */
                @Override
                public @Nullable Object getProperty(String property) {
                    if (!property.equals("logging.pattern.correlation")) {
                        return null;
                    }
                    boolean traced =
                            environment.getProperty(LoggingSystem.EXPECT_CORRELATION_ID_PROPERTY, Boolean.class, false);
                    return (traced ? "%correlationId" : "") + CONTEXT_PATTERN;
                }
            });
        }
    }
}
