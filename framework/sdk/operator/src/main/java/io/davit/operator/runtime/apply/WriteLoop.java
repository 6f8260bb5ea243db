package io.davit.operator.runtime.apply;

/** Somebody undoes every write of an object, or a method returns something else each time. Writing stops for a while. */
public final class WriteLoop extends RuntimeException {

    private static final long serialVersionUID = 1;

    WriteLoop(String message) {
        super(message);
    }
}
