package io.davit.operator.runtime.boot;

import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.reconcile.startup.RunningOperator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Events} bean. With several clusters, an Event goes to the one whose operators reconcile the object.
 *
 * @param operators resolved on use, because the operators depend on the beans that record Events
 */
record ApplicationEvents(Supplier<Operators> operators, String component, UnaryOperator<Events> rateLimiter)
        implements Events {

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationEvents.class);

    ApplicationEvents(Supplier<Operators> operators, String component) {
        this(operators, component, UnaryOperator.identity());
    }

    @Override
    public void record(HasMetadata object, Type type, String reason, String message) {
        Operators running = operators.get();
        if (running.isEmpty()) {
            LOG.debug("Dropped the Event {}: no operators run", reason);
            return;
        }
        List<OperatorCluster> clusters = running.clusters();
        boolean single = clusters.size() == 1 && running.isActiveEverywhere();
        clusters.stream()
                .filter(cluster -> single || cluster.operators().stream().anyMatch(each -> watches(each, object)))
                .findFirst()
                .ifPresentOrElse(
                        cluster -> rateLimiter
                                .apply(cluster.eventRecorder().from(component))
                                .record(object, type, reason, message),
                        () -> LOG.warn(
                                "Dropped the Event {} for {} {}: no started cluster is known to have the object",
                                reason,
                                object.getKind(),
                                object.getMetadata().getName()));
    }

    @Override
    public Events from(String other) {
        return new ApplicationEvents(operators, other, rateLimiter);
    }

    @Override
    public Events rateLimitedBy(String key) {
        return new ApplicationEvents(operators, component, events -> events.rateLimitedBy(key));
    }

    private static boolean watches(RunningOperator operator, HasMetadata object) {
        return operator.resources()
                .get(Key.of(object))
                .filter(cached -> cached.getMetadata()
                        .getUid()
                        .equals(object.getMetadata().getUid()))
                .isPresent();
    }
}
