package io.davit.starter;

import io.davit.apiserver.DavitServer;
import io.davit.registry.memory.ObjectMemory;
import io.davit.registry.metrics.Metric;
import io.davit.registry.metrics.Metrics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.util.Map;
import java.util.function.Supplier;

/** Adds the main metrics of the API server and its store to the application's registry, for any monitoring system. */
final class DavitServerMetrics implements MeterBinder {

    /** Maps the first digit of a status code to the outcome tag of Spring Boot's {@code http.server.requests}. */
    private static final Map<String, String> OUTCOME_BY_STATUS_CLASS =
            Map.of("2", "SUCCESS", "3", "REDIRECTION", "4", "CLIENT_ERROR", "5", "SERVER_ERROR");

    private final Supplier<DavitServer> server;

    /** @param server called for each measurement, because the server may depend on beans that need the registry */
    DavitServerMetrics(Supplier<DavitServer> server) {
        this.server = server;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        OUTCOME_BY_STATUS_CLASS.forEach((digit, outcome) -> FunctionCounter.builder(
                        "davit.server.requests", Metrics.REQUESTS, requests -> countByStatusClass(requests, digit))
                .description("Requests that the API server has completed")
                .tag("outcome", outcome)
                .register(registry));
        Gauge.builder("davit.server.requests.active", () -> sum(Metrics.INFLIGHT_REQUESTS.series()))
                .description("Requests that the API server is currently processing")
                .register(registry);
        Gauge.builder("davit.server.watches", () -> sum(Metrics.LONG_RUNNING_REQUESTS.series()))
                .description("Open long-running requests, such as watches")
                .register(registry);
        Gauge.builder("davit.server.object.memory", () -> memory().totalBytes())
                .description("Heap that the API server's cached objects take")
                .baseUnit("bytes")
                .register(registry);
        Gauge.builder(
                        "davit.server.object.memory.limit",
                        () -> memory().limits().total())
                .description("Heap that the API server's objects may take; 0 if there is no limit")
                .baseUnit("bytes")
                .register(registry);
        FunctionCounter.builder("davit.server.store.requests", Metrics.STORE_REQUESTS, DavitServerMetrics::count)
                .description("Requests that the API server has sent to its store")
                .register(registry);
        FunctionCounter.builder("davit.server.store.errors", Metrics.STORE_ERRORS, DavitServerMetrics::count)
                .description("Requests to the store that have failed")
                .register(registry);
        Gauge.builder(
                        "davit.server.store.connected",
                        () -> server.get().options().store().isDisconnected() ? 0 : 1)
                .description("Whether the API server is connected to its store")
                .register(registry);
    }

    private ObjectMemory memory() {
        return server.get().registry().catalog().memory();
    }

    private static double count(Metric<CounterDataPoint> counter) {
        return counter.series().values().stream()
                .mapToDouble(CounterDataPoint::get)
                .sum();
    }

    private static double countByStatusClass(Metric<CounterDataPoint> requests, String digit) {
        int code = requests.labelNames().indexOf("code");
        return requests.series().entrySet().stream()
                .filter(cell -> cell.getKey().get(code).startsWith(digit))
                .mapToDouble(cell -> cell.getValue().get())
                .sum();
    }

    private static double sum(Map<?, GaugeDataPoint> cells) {
        return cells.values().stream().mapToDouble(GaugeDataPoint::get).sum();
    }
}
