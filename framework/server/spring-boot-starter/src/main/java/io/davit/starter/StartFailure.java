package io.davit.starter;

import io.davit.apiserver.audit.AuditException;
import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.UnusableFileException;
import io.davit.pki.PkiException;
import io.davit.storage.StoreException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.web.server.WebServerException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Thrown when the API server cannot start. Spring Boot prints the cause and the property to correct instead of a stack
 * trace.
 */
final class StartFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String suggestedAction;

    StartFailure(String description, String suggestedAction, @Nullable Throwable cause) {
        super(description, cause);
        this.suggestedAction = suggestedAction;
    }

    /** Creates a component, attributing a failure to the given property. */
    static <T> T createOrFail(String property, Supplier<T> factory) {
        try {
            return factory.get();
        } catch (UnusableFileException | PkiException | StoreException | AuditException | ConfigurationException e) {
            throw new StartFailure(
                    "The API server cannot start: " + e.getMessage() + ".",
                    "Correct " + property + ", or the file or setting that the message names.",
                    e);
        }
    }

    /** Starts the server, attributing a failure to the responsible property. */
    static <T> T createOrFail(DavitServerProperties properties, Supplier<T> server) {
        try {
            return createOrFail("the davit.server properties", () -> {
                try {
                    return server.get();
                } catch (BeanCreationException e) {
                    throw causeOf(e);
                }
            });
        } catch (RuntimeException e) {
            if (!isWebServerFailure(e)) {
                throw e;
            }
            throw new StartFailure(
                    "The API server cannot listen on " + properties.address() + ", port " + properties.port() + ": "
                            + rootCauseMessage(e) + ".",
                    "Stop the process that uses the port, or change davit.server.port or davit.server.address; port 0 picks a free one.",
                    e);
        }
    }

    /** The server creates its components in a Spring context of its own. */
    private static RuntimeException causeOf(RuntimeException failure) {
        return failure instanceof BeansException && failure.getCause() instanceof RuntimeException cause
                ? causeOf(cause)
                : failure;
    }

    private static boolean isWebServerFailure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof WebServerException) {
                return true;
            }
        }
        return false;
    }

    private static String rootCauseMessage(Throwable failure) {
        Throwable innermost = failure;
        while (innermost.getCause() != null) {
            innermost = innermost.getCause();
        }
        return innermost.getMessage() == null ? innermost.getClass().getSimpleName() : innermost.getMessage();
    }

    /**
     * Runs before Spring Boot's analyzers, one of which would attribute a port conflict to the application's web
     * server.
     */
    @Order(Ordered.HIGHEST_PRECEDENCE)
    static final class Analyzer implements FailureAnalyzer {

        @Override
        public @Nullable FailureAnalysis analyze(Throwable failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof StartFailure startFailure) {
                    return new FailureAnalysis(startFailure.getMessage(), startFailure.suggestedAction, startFailure);
                }
            }
            return null;
        }
    }
}
