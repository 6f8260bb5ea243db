package io.davit.apiserver.tracing;

import io.davit.apiserver.request.RequestInfo;
import io.davit.rbac.User;
import org.springframework.http.HttpHeaders;

/**
 * Makes requests parts of traces.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/system-traces/">Traces For Kubernetes System Components</a>
 */
public interface Tracing extends AutoCloseable {

    /** Nobody is told anything, and nothing of a library is loaded. */
    Tracing NONE = new Tracing() {
        @Override
        public Span begin(String method, RequestInfo info, HttpHeaders headers, User user) {
            return Span.NONE;
        }

        @Override
        public void close() {
            // there is nothing to end
        }
    };

    static Tracing start(TracingSettings settings) {
        return new OpenTelemetryTracing(settings);
    }

    /**
     * A request begins. It continues the trace that its headers name.
     *
     * @param user whose word on whether the trace is recorded counts if she is an administrator
     */
    Span begin(String method, RequestInfo info, HttpHeaders headers, User user);

    /** Tells what has not been told yet. */
    @Override
    void close();
}
