package io.davit.admission.manifest;

/** Signals unreadable or invalid manifests. */
public final class UnreadableManifestException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;

    /**
     * @param reason a phrase that follows the file name, such as {@code is not valid YAML: …}
     */
    public UnreadableManifestException(String file, String reason) {
        super(file + " " + reason);
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }
}
