package io.davit.operator.plan;

/** The source of a method's argument. */
public sealed interface Input {

    /** The resource itself. */
    record Resource() implements Input {}

    /** The time of the reconciliation. */
    record Time() implements Input {}

    /** The callback for intermediate results. The method runs in the background. */
    record Progress() implements Input {}

    /** The identity of an external resource. */
    record ExternalIdentityInput() implements Input {}

    /** The cluster in which the resource is stored. */
    record HomeClusterInput() implements Input {}

    /** The state of the task with this name. */
    record TaskStateInput(String stepName) implements Input {}

    /** The result of another method, or why it has none. */
    record OutcomeInput(Result result) implements Input {}

    /** The problems of the reconciliation, which are known only after all other methods have run. */
    record ProblemsInput() implements Input {}

    /** The Event recorder. */
    record EventRecorderInput() implements Input {}

    /** The member that is disrupted or joins. */
    record MemberInput(Class<?> type) implements Input {}

    /** The disruption that a guard decides on. */
    record DisruptionInput() implements Input {}

    /** The live objects of a {@code @Desired} method, which need not have run. */
    record Live(String stepName, Shape.Cardinality cardinality) implements Input {}

    /** The admission request. */
    record AdmissionInput() implements Input {}

    /**
     * The result of another method.
     *
     * @param stepName that method's name
     * @param cardinality the cardinality of the parameter
     * @param requiresReady whether the result must be ready first
     */
    record Result(String stepName, Shape.Cardinality cardinality, boolean requiresReady) implements Input {}

    /**
     * The method's own previous result.
     *
     * @param cardinality {@code OPTIONAL} or {@code LIST}
     */
    record Previous(Shape.Cardinality cardinality) implements Input {}
}
