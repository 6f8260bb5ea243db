package io.davit.scheduler.configuration;

/** An invalid scheduler configuration. The one-line message names the field. */
public final class ConfigurationException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ConfigurationException(String message) {
        super(message);
    }
}
