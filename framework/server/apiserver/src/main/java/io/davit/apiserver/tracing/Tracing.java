package io.davit.apiserver.tracing;

import io.davit.apiserver.request.RequestInfo;
import io.davit.rbac.User;
import org.springframework.http.HttpHeaders;

/**
 * Creates trace spans for requests.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/system-traces/">Traces For Kubernetes System
 *     Components</a>
 */
public interface Tracing extends AutoCloseable {

    /** The no-op implementation, which loads no tracing library. */
    Tracing NONE = new Tracing() {
        @Override
        public Span startSpan(String method, RequestInfo info, HttpHeaders headers, User user) {
            return Span.NONE;
        }

        @Override
        public void close() {
            // nothing to close
        }
    };

    static Tracing start(TracingSettings settings) {
        return new OpenTelemetryTracing(settings);
    }

    /**
     * Starts the span of a request, continuing the trace in its headers.
     *
     * @param user the client, whose sampling decision is honored only for administrators
     */
    Span startSpan(String method, RequestInfo info, HttpHeaders headers, User user);

    /** Flushes pending spans. */
    @Override
    void close();
}
