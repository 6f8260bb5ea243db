package io.davit.apiserver.metrics;

import io.davit.apiserver.tracing.Span;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;

/** Measures one request, from when it was read until its answer has ended. */
public final class Measurement {

    private final long began;
    private @Nullable RequestMeters meters;
    private long size;
    private Span span = Span.NONE;

    public Measurement() {
        this(System.nanoTime(), null);
    }

    private Measurement(long began, @Nullable RequestMeters meters) {
        this.began = began;
        this.meters = meters;
    }

    /** The request counts as one of these. Before it is known what a request is about, it counts for nothing. */
    public void begin(RequestMeters alike) {
        meters = alike;
        alike.begin();
    }

    /** The request is a part of a trace. */
    public void trace(Span its) {
        span = its;
    }

    public Span span() {
        return span;
    }

    /** The answer has so many bytes. */
    public void size(long bytes) {
        size = bytes;
    }

    /** What lasts longer than the answer, as a WebSocket does: whoever takes it over ends it. */
    public Measurement takeOver() {
        Measurement rest = new Measurement(began, meters);
        rest.span = span;
        meters = null;
        span = Span.NONE;
        return rest;
    }

    /** @param code null when the client went before there was one */
    public void end(@Nullable HttpStatusCode code) {
        span.end(code == null ? 0 : code.value());
        span = Span.NONE;
        RequestMeters alike = meters;
        if (alike != null) {
            meters = null;
            alike.end(code, System.nanoTime() - began, size);
        }
    }
}
