package io.davit.scheduler.configuration;

/** What is wrong with a configuration, in one line that names the field. */
public final class ConfigurationException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ConfigurationException(String message) {
        super(message);
    }
}
