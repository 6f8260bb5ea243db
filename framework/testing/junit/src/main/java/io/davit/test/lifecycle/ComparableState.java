package io.davit.test.lifecycle;

import io.davit.operator.plan.OperatorPlan;
import io.davit.test.ending.ClusterObject;
import io.davit.test.ending.Item;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Extracts the part of a namespace that must not depend on how the resource came to have its spec. */
final class ComparableState {

    /** What the cluster assigns or counts. */
    private static final List<String> HISTORY = List.of(
            ".status",
            ".spec.clusterIP",
            ".spec.volumeName",
            ".metadata.annotations.deployment.kubernetes.io/revision",
            ".metadata.annotations.deprecated.daemonset.template.generation",
            ".spec.template.metadata.annotations.kubectl.kubernetes.io/restartedAt");

    /** In a target, it stands for the UID of an owner reference. */
    private static final String OWNER_DIGEST = "/target-owner-digest";

    private static final Pattern POD_FIELD =
            Pattern.compile("\\.spec\\.containers\\[\\d+]\\.(image|command|args|env).*");

    /** The conditions of tasks record the past, and so do the times and messages of all conditions. */
    private static final Pattern RESOURCE_FIELD = Pattern.compile("\\.spec(?!\\." + SimulatedTarget.SPEC_FIELD
            + "$).*|\\.status\\.(?!conditions).*|\\.status\\.conditions\\[.*(?<!Succeeded|Requested)]\\.status");

    private ComparableState() {}

    /** Returns the IDs of the workloads whose method leaves their size to an autoscaler. */
    static Set<String> findAutoscaled(NamespaceState state, OperatorPlan plan) {
        return state.all()
                .filter(it -> (it.is(Deployment.class) || it.is(StatefulSet.class))
                        && state.methodOf(it).isPresent()
                        && !it.isSizedBy(plan.name()))
                .map(StoredObject::id)
                .collect(Collectors.toSet());
    }

    /**
     * Omits stored data: the PVCs of StatefulSets, and objects with {@code keep = true}.
     *
     * @param autoscaled the workloads that keep an earlier size, so that only their first pod is compared
     */
    static List<Item> of(NamespaceState state, OperatorPlan plan, Set<String> autoscaled) {
        List<Item> items = new ArrayList<>();
        state.all(plan.resource())
                .forEach(resource -> items.add(item(resource, resource.name(), RESOURCE_FIELD.asMatchPredicate())));
        state.all()
                .filter(object -> !object.is(Pod.class)
                        && state.methodOf(object).isPresent()
                        && !state.isKept(object)
                        && state.isInPlace(object))
                .forEach(object -> items.add(item(
                        object,
                        object.name(),
                        path -> HISTORY.stream().noneMatch(path::startsWith)
                                && !path.endsWith(OWNER_DIGEST)
                                && !(path.equals(".spec.replicas") && autoscaled.contains(object.freshId())))));
        Map<String, Integer> counts = new HashMap<>();
        Set<String> represented = new HashSet<>();
        state.all(Pod.class)
                .filter(pod -> !pod.hasFinished() && state.isInPlace(pod))
                .filter(pod -> state.dependentOf(pod)
                        .map(StoredObject::freshId)
                        .filter(autoscaled::contains)
                        .map(represented::add)
                        .orElse(true))
                .forEach(pod -> state.originOf(pod).ifPresent(origin -> {
                    boolean named =
                            state.methodOf(pod).isPresent() || origin.kinds().contains(StatefulSet.class);
                    String name =
                            named ? pod.name() : origin.name() + "#" + counts.merge(origin.name(), 1, Integer::sum);
                    items.add(item(pod, name, POD_FIELD.asMatchPredicate()));
                }));
        return items;
    }

    private static Item item(StoredObject object, String name, Predicate<String> compared) {
        Item item = ClusterObject.of(name, object.json());
        Map<String, String> fields = new TreeMap<>(item.fields());
        fields.keySet().removeIf(compared.negate());
        return new Item(item.group(), name, fields, item.isSecret());
    }
}
