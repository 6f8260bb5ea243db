package io.davit.apiserver.metrics;

import io.davit.apiserver.tracing.Span;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;

/** Measures one request, from parsing until the response completes. */
public final class RequestObservation {

    private final long startNanos;
    private @Nullable RequestMeters meters;
    private long responseSizeBytes;
    private Span span = Span.NONE;

    public RequestObservation() {
        this(System.nanoTime(), null);
    }

    private RequestObservation(long startNanos, @Nullable RequestMeters meters) {
        this.startNanos = startNanos;
        this.meters = meters;
    }

    /** Selects the meters for the request. A request is not counted until this is called. */
    public void begin(RequestMeters requestMeters) {
        meters = requestMeters;
        requestMeters.recordStart();
    }

    /** Attaches the request's trace span. */
    public void attachSpan(Span requestSpan) {
        span = requestSpan;
    }

    public Span span() {
        return span;
    }

    /** Records the response size. */
    public void recordResponseSize(long bytes) {
        responseSizeBytes = bytes;
    }

    /**
     * Transfers ownership for work that outlives the response, such as a WebSocket. The new owner must end the
     * measurement.
     */
    public RequestObservation detach() {
        RequestObservation detached = new RequestObservation(startNanos, meters);
        detached.span = span;
        meters = null;
        span = Span.NONE;
        return detached;
    }

    /**
     * @param code null if the client disconnected before a status was set
     */
    public void end(@Nullable HttpStatusCode code) {
        span.end(code == null ? 0 : code.value());
        span = Span.NONE;
        RequestMeters requestMeters = meters;
        if (requestMeters != null) {
            meters = null;
            requestMeters.recordFinish(code, System.nanoTime() - startNanos, responseSizeBytes);
        }
    }
}
