package io.davit.admission.manifest;

/** Signals unreadable or invalid manifests. */
public final class UnreadableManifestException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String file;
    private final String why;

    /**
     * @param why a phrase that follows the file name, such as {@code is not valid YAML: …}
     */
    public UnreadableManifestException(String file, String why) {
        super(file + " " + why);
        this.file = file;
        this.why = why;
    }

    public String file() {
        return file;
    }

    public String why() {
        return why;
    }
}
