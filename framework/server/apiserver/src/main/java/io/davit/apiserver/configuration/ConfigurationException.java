package io.davit.apiserver.configuration;

import io.davit.model.error.Cause;
import java.util.List;
import java.util.stream.Collectors;

/** Thrown when a configuration file is invalid. The message lists each invalid field, on one line. */
public final class ConfigurationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ConfigurationException(String message) {
        super(message);
    }

    /**
     * @param causes all errors
     */
    public static ConfigurationException of(List<Cause> causes) {
        return new ConfigurationException(causes.stream()
                .map(each -> each.field() + ": " + each.message().strip().replaceAll("\\s*\\n\\s*", " "))
                .collect(Collectors.joining("; ")));
    }
}
