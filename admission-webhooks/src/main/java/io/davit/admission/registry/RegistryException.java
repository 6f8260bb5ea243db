package io.davit.admission.registry;

/** Thrown if a registry cannot be read. The message is shown to the client, so it has no credentials or response body. */
public final class RegistryException extends Exception {

    private static final long serialVersionUID = 1;

    public RegistryException(String message) {
        super(message, null, false, false);
    }
}
