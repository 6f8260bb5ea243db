package io.davit.etcdfile;

/**
 * Thrown if the requested data cannot be read because the snapshot is corrupt. The message is that of the {@link
 * #finding}.
 */
public final class DamagedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Finding.Kind kind;

    DamagedException(Finding.Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    DamagedException(Finding.Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Finding finding() {
        return new Finding(kind, String.valueOf(getMessage()));
    }
}
