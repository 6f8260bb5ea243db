package io.davit.operator;

import java.util.List;
import java.util.Optional;

/**
 * The result of another method, or why it has none. A parameter of this type never makes its method wait.
 *
 * <p>The type argument is what the parameter would otherwise be, such as {@code Outcome<Secret>}, {@code
 * Outcome<List<Pod>>} or {@code Outcome<Done>}. With {@link Ready}, it is {@link Pending} until the objects are ready.
 * For a {@link Task}, it is a {@link Success} only once the current run has succeeded.
 *
 * <p>{@link Pending} and {@link Failure} say nothing about the result, so nothing that depends on them is pruned.
 */
public sealed interface Outcome<T> {

    /** The method has a result. */
    record Success<T>(T value) implements Outcome<T> {}

    /**
     * Objects that a {@link Related} method references do not exist.
     *
     * @param references those of the method's references for which there is no object
     * @param others for a list of references, the objects that do exist
     */
    record Missing<T>(List<Ref<?>> references, Optional<T> others) implements Outcome<T> {}

    /** The method is running, or it waits. The reason is a single CamelCase word. */
    record Pending<T>(String reason, String message) implements Outcome<T> {}

    /**
     * The method has failed, or one that it needs has.
     *
     * @param stalled whether something must change first; otherwise the method is retried
     */
    record Failure<T>(String reason, String message, boolean stalled) implements Outcome<T> {}
}
