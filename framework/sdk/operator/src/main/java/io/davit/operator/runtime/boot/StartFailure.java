package io.davit.operator.runtime.boot;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** A startup failure of an operator application. Spring Boot prints its description instead of a stack trace. */
public final class StartFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String action;

    /** @param action what the user can do about it */
    public StartFailure(String description, String action) {
        super(description);
        this.action = action;
    }

    /** Found by Spring Boot through {@code META-INF/spring.factories}. */
    static final class Analyzer extends AbstractFailureAnalyzer<StartFailure> {

        @Override
        protected FailureAnalysis analyze(Throwable rootFailure, StartFailure cause) {
            return new FailureAnalysis(cause.getMessage(), cause.action, cause);
        }
    }
}
