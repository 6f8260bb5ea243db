package io.davit.cel;

/** The minimum and maximum estimated cost of one evaluation. {@link Long#MAX_VALUE} means unbounded. */
public record CostEstimate(long min, long max) {}
