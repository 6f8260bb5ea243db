package io.davit.operator.runtime.reconcile.step;

/** An {@link Error} from an operator's method, such as a {@code NoClassDefFoundError}. It fails the method as an exception does. */
public final class MethodError extends RuntimeException {

    private static final long serialVersionUID = 1;

    public MethodError(Error cause) {
        super(cause.toString(), cause);
    }
}
