package io.davit.operator.plan;

/** What a method is given for a parameter. */
public sealed interface Input {

    /** The resource itself. */
    record Resource() implements Input {}

    /** The time of the reconcile. */
    record Time() implements Input {}

    /** Takes what the method has come to so far; it runs in the background. */
    record Progress() implements Input {}

    /** The request that wants to write the resource. */
    record Asked() implements Input {}

    /**
     * What another method gave.
     *
     * @param step the method's name
     * @param many how the parameter takes it
     * @param ready whether it must be ready first
     */
    record Result(String step, Shape.Many many, boolean ready) implements Input {}

    /**
     * What the method itself gave before.
     *
     * @param many {@code OPTIONAL} or {@code LIST}
     */
    record Previous(Shape.Many many) implements Input {}
}
