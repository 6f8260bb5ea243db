package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.explain.ResourceReport.TargetObjects;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Describes the objects of a resource in its targets, for {@code davit explain}. */
public record TargetInventory(Placements placements) {

    public List<TargetObjects> describe(HasMetadata resource) {
        try {
            return placements.of(resource).values().stream()
                    .distinct()
                    .map(placement -> describe(placement, resource))
                    .toList();
        } catch (Stalled invalidAnnotation) {
            return List.of(); // the resource's conditions report it
        }
    }

    private TargetObjects describe(Placement placement, HasMetadata resource) {
        TargetSession session;
        try {
            session = placements.sessionAt(placement, resource);
        } catch (Waiting | Stalled e) {
            return new TargetObjects(placement.target(), CredentialRedactor.redact(Causes.describe(e)), Map.of());
        }
        Map<String, String> states = new LinkedHashMap<>();
        for (HasMetadata object : session.objects().pruner().dependentsOf(Key.of(resource))) {
            states.put(
                    Kind.describe(object),
                    session.metadata().isTrusted(object, resource)
                            ? stateOf(object)
                            : "it belongs to another resource");
        }
        session.objects()
                .related()
                .referencesOf(Key.of(resource))
                .forEach(each -> states.put(
                        "%s %s (related)"
                                .formatted(
                                        each.kind(),
                                        new Key(each.namespace(), Objects.requireNonNullElse(each.name(), "*"))),
                        each.labelSelector()));
        return new TargetObjects(placement.target(), "", states);
    }

    private static String stateOf(HasMetadata object) {
        return object.isMarkedForDeletion()
                ? "its deletion is in progress"
                : Readiness.notReadyReason(object)
                        .map(CredentialRedactor::redact)
                        .orElse(Step.isWorkload(object.getClass()) ? "ready" : "exists");
    }
}
