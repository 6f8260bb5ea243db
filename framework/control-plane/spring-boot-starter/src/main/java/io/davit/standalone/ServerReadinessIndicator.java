package io.davit.standalone;

import io.davit.apiserver.DavitServer;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;

/** Makes Actuator's readiness probe fail while the server's {@code /readyz} does. */
final class ServerReadinessIndicator extends ReadinessStateHealthIndicator {

    private final DavitServer server;

    ServerReadinessIndicator(ApplicationAvailability availability, DavitServer server) {
        super(availability);
        this.server = server;
    }

    @Override
    protected AvailabilityState getState(ApplicationAvailability availability) {
        // The checks would wait for a disconnected store.
        return !server.options().store().isDisconnected() && server.health().isReady()
                ? super.getState(availability)
                : ReadinessState.REFUSING_TRAFFIC;
    }
}
