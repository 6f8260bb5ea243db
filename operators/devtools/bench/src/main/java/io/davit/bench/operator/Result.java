package io.davit.bench.operator;

/**
 * The results for one operator implementation.
 *
 * @param perSecond resources reconciled per second, from operator startup with all resources present
 * @param medianLatency the median time from a resource update to its dependent's update, in milliseconds
 * @param bytesPerObject the live heap per watched object
 */
record Result(double perSecond, double medianLatency, double bytesPerObject) {}
