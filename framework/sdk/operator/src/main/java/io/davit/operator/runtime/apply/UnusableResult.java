package io.davit.operator.runtime.apply;

/** A method returned something that cannot be meant. The message names the method and the remedy. */
public final class UnusableResult extends RuntimeException {

    private static final long serialVersionUID = 1;

    public UnusableResult(String message) {
        super(message);
    }
}
