package org.example.gateway;

import static io.davit.operator.Resources.name;
import static java.util.stream.Collectors.toSet;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BiPredicate;

/** What both reconcilers do by hand. */
final class Reconcilers {
    private Reconcilers() {}

    /** Watches a kind, and reconciles the primary resources in an object's namespace that the predicate selects. */
    static <S extends HasMetadata, P extends HasMetadata> InformerEventSource<S, P> watch(
            Class<S> kind, EventSourceContext<P> context, BiPredicate<P, S> concerns) {
        var configuration = InformerEventSourceConfiguration.from(kind, context.getPrimaryResourceClass())
                .withSecondaryToPrimaryMapper(object -> context.getPrimaryCache()
                        .list(object.getMetadata().getNamespace(), primary -> concerns.test(primary, object))
                        .map(ResourceID::fromResource)
                        .collect(toSet()))
                .withNamespacesInheritedFromController()
                .build();
        return new InformerEventSource<>(configuration, context);
    }

    static <S extends HasMetadata, P extends HasMetadata> List<S> list(Class<S> kind, P primary, Context<P> context) {
        var source = (InformerEventSource<S, P>) context.eventSourceRetriever().getEventSourceFor(kind);
        return source.list(primary.getMetadata().getNamespace()).toList();
    }

    static GatewayCondition stamp(GatewayCondition condition, HasMetadata resource, List<GatewayCondition> stored) {
        Instant since = stored.stream()
                .filter(it -> it.type() == condition.type() && it.status().equals(condition.status()))
                .map(GatewayCondition::lastTransitionTime)
                .findFirst()
                .orElseGet(() -> Instant.now().truncatedTo(ChronoUnit.SECONDS));
        Long generation = resource.getMetadata().getGeneration();
        return new GatewayCondition(
                condition.type(), condition.status(), condition.reason(), condition.message(), generation, since);
    }

    static <S, P extends CustomResource<?, S>> UpdateControl<P> patchStatus(P resource, P patch, S status) {
        patch.getMetadata().setName(name(resource));
        patch.getMetadata().setNamespace(resource.getMetadata().getNamespace());
        patch.setStatus(status);
        return status.equals(resource.getStatus()) ? UpdateControl.noUpdate() : UpdateControl.patchStatus(patch);
    }
}
