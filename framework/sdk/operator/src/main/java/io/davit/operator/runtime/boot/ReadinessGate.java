package io.davit.operator.runtime.boot;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.cluster.OperatorCluster;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Reports the application as ready once its informer caches have synced, so that a rolling update does not stop the old
 * replica before the new one can take over. Leadership is not required, because a standby would block the update
 * forever.
 *
 * <p>A Service routes only to ready pods, which makes two exceptions. With admission webhooks, an operator that cannot
 * start does not hold back the others, whose resources could otherwise not be written. An application that converts or
 * stores resources does not wait at all, because the caches may need it in order to sync.
 */
final class ReadinessGate implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

    private final ApplicationContext context;
    private final ObjectProvider<Operators> operators;
    private boolean closed;

    ReadinessGate(ApplicationContext context, ObjectProvider<Operators> operators) {
        this.context = context;
        this.operators = operators;
        // Listeners are called in the order of their creation. If that bean came second, it would record the gate's
        // answer first, and then overwrite it with the event that the gate has answered.
        context.getBeanProvider(ApplicationAvailability.class).getIfAvailable();
    }

    /** Spring Boot declares the application ready when its runners are done. */
    @Override
    public synchronized void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getSource() != this && event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            closed = !isReady();
            if (closed) {
                AvailabilityChangeEvent.publish(context, this, ReadinessState.REFUSING_TRAFFIC);
            }
        }
    }

    synchronized void onOperatorsProgress() {
        if (closed && isReady()) {
            closed = false;
            AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
        }
    }

    private boolean isReady() {
        Operators all = operators.getObject();
        if (all.isReady() || context.getBeanProvider(OwnServer.class).getIfAvailable() != null) {
            return true;
        }
        ServedWebhooks webhooks = context.getBeanProvider(ServedWebhooks.class).getIfAvailable();
        return switch (webhooks == null ? ServedWebhooks.Use.NONE : webhooks.use()) {
            case NONE -> false;
            case ADMISSION ->
                all.isActiveEverywhere() && all.clusters().stream().allMatch(OperatorCluster::isSettled);
            case CONVERSION -> true;
        };
    }
}
