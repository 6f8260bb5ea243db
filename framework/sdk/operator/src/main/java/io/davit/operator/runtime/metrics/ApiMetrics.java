package io.davit.operator.runtime.metrics;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.ByteBuffer;
import java.util.List;

/** Counts requests to the API server as client-go does: {@code rest_client_requests_total} by code, method and host. */
public final class ApiMetrics implements Interceptor {

    public static final String METRIC_NAME = "rest.client.requests";

    private final MeterRegistry meterRegistry;

    public ApiMetrics(MeterRegistry meterRegistry) {
        this.meterRegistry = meterRegistry;
    }

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        countRequest(request, String.valueOf(response.code()));
    }

    @Override
    public void afterConnectionFailure(HttpRequest request, Throwable failure) {
        countRequest(request, "<error>");
    }

    private void countRequest(HttpRequest request, String code) {
        Counter.builder(METRIC_NAME)
                .description("Requests to the API server, by code, method and host")
                .tag("code", code)
                .tag("method", request.method())
                .tag("host", request.uri().getAuthority())
                .register(meterRegistry)
                .increment();
    }
}
