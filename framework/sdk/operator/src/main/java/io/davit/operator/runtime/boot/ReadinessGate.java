package io.davit.operator.runtime.boot;

import io.davit.operator.runtime.Operators;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Reports the application as ready once its informer caches have synced, so that a rolling update does not stop the old
 * replica before the new one can take over. Leadership is not required, because a standby would block the update
 * forever.
 */
final class ReadinessGate implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

    private final ApplicationContext context;
    private final ObjectProvider<Operators> operators;
    private boolean applicationReady;

    ReadinessGate(ApplicationContext context, ObjectProvider<Operators> operators) {
        this.context = context;
        this.operators = operators;
    }

    /** Spring Boot declares the application ready when its runners are done. */
    @Override
    public synchronized void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getSource() != this && event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            applicationReady = true;
            if (!operators.getObject().isReady()) {
                AvailabilityChangeEvent.publish(context, this, ReadinessState.REFUSING_TRAFFIC);
            }
        }
    }

    synchronized void onOperatorsStarted() {
        if (applicationReady) {
            AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
        }
    }
}
