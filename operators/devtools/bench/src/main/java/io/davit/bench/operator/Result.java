package io.davit.bench.operator;

/**
 * What was measured of one contestant.
 *
 * @param perSecond resources made ready per second, from the start of the operator with all of them there
 * @param reaction the median time from a changed resource to its changed dependent, in milliseconds
 * @param bytesPerObject live heap for each object that is watched
 */
record Result(double perSecond, double reaction, double bytesPerObject) {}
