package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The two fields of a held object that can change without the rest: a workload's size, and a Service's selector. */
final class LiveFields {

    private LiveFields() {}

    static @Nullable Integer replicasOf(HasMetadata object) {
        return switch (object) {
            case Deployment it when it.getSpec() != null -> it.getSpec().getReplicas();
            case StatefulSet it when it.getSpec() != null -> it.getSpec().getReplicas();
            default -> null;
        };
    }

    /**
     * Returns the entries of the desired selector that work with the pods as they are. That excludes a new key, and a value
     * that only the pods of a new template or of a Job have.
     *
     * @param complete whether all workloads exist, so that a label which none of them has is set by the system
     */
    static Map<String, String> usableSelector(
            ApiClient api, Service desired, Service live, Collection<HasMetadata> dependents, boolean complete) {
        Set<Map.Entry<String, String>> podLabels =
                podLabelsOf(api, dependents.stream().filter(each -> Step.isWorkload(each.getClass())));
        Set<Map.Entry<String, String>> serverLabels =
                podLabelsOf(api, dependents.stream().filter(Forecaster::runsServers));
        Map<String, String> usable = new TreeMap<>();
        live.getSpec().getSelector().forEach((key, current) -> {
            boolean setBySystem =
                    complete && podLabels.stream().map(Map.Entry::getKey).noneMatch(key::equals);
            if (desired.getSpec().getSelector().get(key) instanceof String value
                    && (value.equals(current) || setBySystem || serverLabels.contains(Map.entry(key, value)))) {
                usable.put(key, value);
            }
        });
        return usable;
    }

    private static Set<Map.Entry<String, String>> podLabelsOf(ApiClient api, Stream<HasMetadata> workloads) {
        Set<Map.Entry<String, String>> labels = new HashSet<>();
        workloads.forEach(each -> api.tree(each)
                .at(each instanceof Pod ? "/metadata/labels" : "/spec/template/metadata/labels")
                .forEachEntry((key, value) -> labels.add(Map.entry(key, value.asText()))));
        return labels;
    }
}
