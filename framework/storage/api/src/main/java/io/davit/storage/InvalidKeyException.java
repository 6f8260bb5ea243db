package io.davit.storage;

/** Thrown if an engine cannot store a key, which is the client's mistake. Nothing was written. */
public final class InvalidKeyException extends StoreException {

    private static final long serialVersionUID = 1L;

    public InvalidKeyException(String message) {
        super(message);
    }
}
