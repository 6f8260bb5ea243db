package io.davit.kinds.table;

/** A path that can't be understood, or does not fit the object. Nobody is told why: the cell is empty. */
final class JsonPathException extends Exception {

    private static final long serialVersionUID = 1;

    JsonPathException(String message) {
        super(message, null, false, false);
    }
}
