package io.davit.operator.runtime.apply;

/**
 * Thrown if another client reverts every write to an object, or a method returns a different result each time. Writes
 * are suspended for a while.
 */
public final class WriteLoopException extends RuntimeException {

    private static final long serialVersionUID = 1;

    WriteLoopException(String message) {
        super(message);
    }
}
