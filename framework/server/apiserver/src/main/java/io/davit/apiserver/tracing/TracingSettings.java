package io.davit.apiserver.tracing;

/**
 * Who is told of requests, and of how many.
 *
 * @param endpoint host and port of a collector that speaks OTLP over gRPC
 * @param perMillion how many of a million requests are told of that belong to no trace yet
 */
public record TracingSettings(String endpoint, int perMillion) {}
