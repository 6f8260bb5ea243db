package io.davit.kinds.table;

/** Thrown if a path is invalid or does not fit the object. The message is never shown; the cell is left empty. */
final class JsonPathException extends Exception {

    private static final long serialVersionUID = 1;

    JsonPathException(String message) {
        super(message, null, false, false);
    }
}
