package io.davit.app.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import org.slf4j.Logger;

/**
 * Configures logging to stderr: one-line warnings by default, and everything including stack traces with {@code -v}.
 *
 * <p>Logback loads this class as a service. Configuring in code instead of XML saves a quarter of a second at startup.
 */
public final class Logging extends ContextAwareBase implements Configurator {

    private static final String VERBOSITY_PROPERTY = "davit.verbosity";

    /** Sets the log level from the number of {@code -v} flags. Must be called before anything logs. */
    public static void setVerbosity(int verbosity) {
        System.setProperty(VERBOSITY_PROPERTY, String.valueOf(verbosity));
        // Otherwise Spring Boot reconfigures Logback and prints a banner to stdout.
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
    }

    public static boolean isVerbose() {
        return Integer.getInteger(VERBOSITY_PROPERTY, 0) > 0;
    }

    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(loggers);
        encoder.setPattern(
                isVerbose()
                        ? "%d{HH:mm:ss.SSS} %-5level %logger{0} [%thread]: %msg %kvp%n"
                        : "%d{HH:mm:ss} %-5level %logger{0}: %msg %kvp%replace( %ex{0}){'\\s+', ' '}%n%nopex");
        encoder.start();
        ConsoleAppender<ILoggingEvent> stderr = new ConsoleAppender<>();
        stderr.setContext(loggers);
        stderr.setTarget("System.err");
        stderr.setEncoder(encoder);
        stderr.start();
        ch.qos.logback.classic.Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(stderr);
        root.setLevel(Integer.getInteger(VERBOSITY_PROPERTY, 0) > 1 ? Level.INFO : Level.WARN);
        if (!isVerbose()) {
            // Startup failures are reported in one line, not as Spring Boot's failure analysis.
            loggers.getLogger("org.springframework.boot").setLevel(Level.OFF);
            // The webhook's caller already reports the failure in one line.
            loggers.getLogger("reactor.netty.http.client.HttpClientConnect").setLevel(Level.OFF);
        }
        // The Azure SDK logs failed requests, whose URL may contain a SAS token. The caller reports them.
        loggers.getLogger("com.azure").setLevel(Level.OFF);
        loggers.getLogger("com.microsoft.aad").setLevel(Level.OFF);
        // It logs the broken pipe of a program that fails before it has read its input.
        loggers.getLogger("org.zeroturnaround.exec").setLevel(Level.OFF);
        loggers.getLogger("io.davit").setLevel(logLevelFor(Integer.getInteger(VERBOSITY_PROPERTY, 0)));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static Level logLevelFor(int verbosity) {
        return switch (verbosity) {
            case 0 -> Level.WARN;
            case 1 -> Level.INFO;
            default -> Level.DEBUG;
        };
    }
}
