package io.davit.app.server;

import io.davit.apiserver.DavitServer;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.jspecify.annotations.Nullable;

/** What controllers and operators in the server's process count. The server's own page shows it, so there can be only one registry. */
final class SharedMeters {

    private @Nullable MeterRegistry registry;

    synchronized MeterRegistry of(DavitServer server) {
        if (registry == null) {
            registry = new PrometheusMeterRegistry(
                    PrometheusConfig.DEFAULT, server.metrics().registry(), Clock.SYSTEM);
        }
        return registry;
    }
}
