package io.davit.assembly;

import io.davit.apiserver.DavitServer;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.jspecify.annotations.Nullable;

/**
 * The meter registry for in-process controllers and operators. There is only one, because the server's metrics endpoint
 * exposes it.
 */
final class SharedMeterRegistry {

    private @Nullable MeterRegistry registry;

    synchronized MeterRegistry registryFor(DavitServer server) {
        if (registry == null) {
            registry = new PrometheusMeterRegistry(
                    PrometheusConfig.DEFAULT, server.metrics().registry(), Clock.SYSTEM);
        }
        return registry;
    }
}
