package io.davit.operator;

/**
 * The disruption that a {@link BeforeDisruption} method decides on.
 *
 * @param isRemoval whether the member leaves the system, for a scale-down or to be replaced with empty volumes, instead
 *     of being restarted
 * @param othersEligible whether another member could undergo the same disruption now. It is false for the highest
 *     ordinal in the scale-down of a StatefulSet.
 */
public record Disruption(boolean isRemoval, boolean othersEligible) {}
