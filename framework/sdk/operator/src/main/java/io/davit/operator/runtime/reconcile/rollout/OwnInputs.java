package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.reconcile.related.RelatedObjects;
import io.davit.operator.runtime.reconcile.step.ArgumentDigest;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.sharding.LocalShards;
import io.davit.operator.runtime.sharding.Shards;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Digests of the methods' inputs, apart from the spec. What follows from a change that concerns one resource alone is not
 * paced.
 *
 * @param owner what its owner can change: its metadata, and the objects that no other resource references
 * @param shared the other referenced objects, by method
 * @param system what the operator has observed, and what it has decided from that, by method
 */
record OwnInputs(Map<String, Long> owner, Map<String, Long> shared, Map<String, Long> system) {

    /** Reads the inputs from the results that a reconciliation has so far. */
    record Reader(OperatorPlan plan, ApiClient api, RelatedObjects related, LocalShards shards) {

        OwnInputs read(HasMetadata resource, StepScope scope) {
            OwnInputs inputs = new OwnInputs(new HashMap<>(), new HashMap<>(), new HashMap<>());
            inputs.owner.put(resource.getMetadata().getUid(), digestOfMetadata(resource));
            for (Step step : plan.steps()) {
                StepResult result = scope.resultOf(step.name());
                if (step.role() == Role.RELATED && result instanceof StepResult.Objects found) {
                    addRelated(step, found.objects(), inputs);
                } else if (result instanceof StepResult.Value value
                        && value.value() != null
                        && (step.role() == Role.OBSERVED || plan.actsOnObservation(step))) {
                    inputs.system.put(step.name(), ArgumentDigest.compute(value.value()));
                }
            }
            return inputs;
        }

        private void addRelated(Step step, List<? extends HasMetadata> objects, OwnInputs inputs) {
            // A replica knows only the references of its own shards.
            boolean knowsAllReferences = shards.activeShardCount() == Shards.SHARD_COUNT;
            List<HasMetadata> shared = new ArrayList<>();
            for (HasMetadata object : objects) {
                if (knowsAllReferences && !related.isShared(step, object)) {
                    inputs.owner.put(object.getMetadata().getUid(), digestOfVersions(List.of(object)));
                } else {
                    shared.add(object);
                }
            }
            inputs.shared.put(step.name(), digestOfVersions(shared));
        }

        private long digestOfVersions(List<HasMetadata> objects) {
            return Digest.compute(api.valueTree(objects.stream()
                    .map(each -> each.getMetadata().getResourceVersion())
                    .toList()));
        }

        private long digestOfMetadata(HasMetadata resource) {
            Map<String, String> labels = new HashMap<>(
                    Objects.requireNonNullElse(resource.getMetadata().getLabels(), Map.of()));
            labels.remove(Participant.ORDER_LABEL);
            Map<String, String> annotations = StateAnnotation.annotationsWithoutState(resource.getMetadata());
            annotations.remove(Request.ANNOTATION);
            return Digest.compute(api.valueTree(List.of(labels, annotations)));
        }
    }

    /** Which of a resource's own inputs have changed. */
    record Changes(boolean owner, boolean system) {

        static final Changes NONE = new Changes(false, false);

        boolean concern(OperatorPlan plan, Step step) {
            return owner || (system && plan.dependsOnObservation(step));
        }
    }

    /**
     * Adds what has changed since an earlier reconciliation to the changes before it. Once a shared object has changed,
     * nothing counts as the owner's any longer, because the two causes cannot be told apart.
     */
    Changes since(OwnInputs earlier, Changes before) {
        boolean byOwner = before.owner() || !earlier.owner.entrySet().containsAll(owner.entrySet());
        return new Changes(
                byOwner && !differ(earlier.shared, shared), before.system() || differ(earlier.system, system));
    }

    /** Keeps the last result of a method that has none now. */
    OwnInputs after(OwnInputs earlier) {
        return new OwnInputs(Map.copyOf(owner), merge(earlier.shared, shared), merge(earlier.system, system));
    }

    /** A method's first result is no change. */
    private static boolean differ(Map<String, Long> earlier, Map<String, Long> later) {
        return later.entrySet().stream()
                .anyMatch(each ->
                        !earlier.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
    }

    private static Map<String, Long> merge(Map<String, Long> earlier, Map<String, Long> later) {
        Map<String, Long> all = new HashMap<>(earlier);
        all.putAll(later);
        return Map.copyOf(all);
    }
}
