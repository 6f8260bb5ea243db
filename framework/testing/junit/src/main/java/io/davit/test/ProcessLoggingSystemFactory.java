package io.davit.test;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.logging.LoggingSystemFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.ClassUtils;

/**
 * Keeps a {@link PreparedProcess} from configuring or resetting the JVM's logging system, which is not thread-safe. The
 * process logs with the configuration of the test class's context.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ProcessLoggingSystemFactory implements LoggingSystemFactory {

    @Override
    public @Nullable LoggingSystem getLoggingSystem(ClassLoader classLoader) {
        // This also runs for DavitExtension, whose users need not have spring-test.
        boolean explored = ClassUtils.isPresent("org.springframework.test.context.TestContext", classLoader)
                && PreparedProcess.current() != null;
        return explored ? new NoOpLoggingSystem() : null;
    }

    private static final class NoOpLoggingSystem extends LoggingSystem {

        @Override
        public void beforeInitialize() {}

        @Override
        public void setLogLevel(@Nullable String loggerName, @Nullable LogLevel level) {}

        @Override
        public List<LoggerConfiguration> getLoggerConfigurations() {
            return List.of();
        }

        @Override
        public @Nullable LoggerConfiguration getLoggerConfiguration(String loggerName) {
            return null;
        }
    }
}
