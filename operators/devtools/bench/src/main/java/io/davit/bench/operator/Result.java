package io.davit.bench.operator;

/**
 * The results for one operator implementation.
 *
 * @param reconcilesPerSecond resources reconciled per second, from operator startup with all resources present
 * @param medianLatencyMillis the median time from a resource update to its dependent's update, in milliseconds
 * @param bytesPerObject the live heap per watched object
 */
record Result(double reconcilesPerSecond, double medianLatencyMillis, double bytesPerObject) {}
