package io.davit.pki;

/**
 * Thrown if a certificate, key or kubeconfig cannot be read, written or trusted. The message names the file and the
 * remedy in one line.
 */
public final class PkiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    PkiException(String message) {
        super(message);
    }

    PkiException(String message, Throwable cause) {
        super(message, cause);
    }
}
