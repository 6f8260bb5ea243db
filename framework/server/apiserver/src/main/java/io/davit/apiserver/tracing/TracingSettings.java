package io.davit.apiserver.tracing;

/**
 * The trace collector and the sampling rate.
 *
 * @param endpoint the host and port of an OTLP gRPC collector
 * @param perMillion the sampling rate per million, for requests that are not already part of a trace
 */
public record TracingSettings(String endpoint, int perMillion) {}
