package io.davit.storage.etcd.connection;

import io.davit.storage.StoreException;

/** Thrown when a response exceeds the size that the caller accepts. */
public final class ResponseTooLargeException extends StoreException {

    private static final long serialVersionUID = 1;

    ResponseTooLargeException(Throwable cause) {
        super("etcd's response is too large", cause);
    }
}
