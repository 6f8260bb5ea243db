package io.davit.scheduler.explanation;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.type.CollectionType;
import io.davit.model.internal.TextTable;
import io.davit.model.quantity.Quantity;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.Listers;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.ObjectLister;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.cluster.SchedulerCache;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.decision.Decision;
import io.davit.scheduler.decision.SchedulerRandom;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.plugin.FilterRunner;
import io.davit.scheduler.plugin.nodes.NodeFilters;
import io.davit.scheduler.predicates.PodRequests;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSchedulingGate;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongBinaryOperator;

/** Explains, for each node, whether a pod could be scheduled on it now and how it scores. Read-only. */
public final class SchedulingExplanation {

    private static final long MEBIBYTE = 1 << 20;

    private final Pod pod;
    private final PodInfo podInfo;
    private final ClusterSnapshot snapshot;
    private final Profile profile;
    private final FilterRunner filterRunner;

    /** Reads from an API server. */
    @FunctionalInterface
    public interface ApiReader {

        /** Returns the JSON response for a path. */
        InputStream read(String path);
    }

    /** Lists all objects of a kind. */
    interface ObjectSource {
        <T extends HasMetadata> List<T> list(Class<T> kind);
    }

    private record ApiObjectSource(ApiReader server) implements ObjectSource {

        private static final ObjectMapper JSON_MAPPER = new KubernetesJson().mapper();

        @Override
        public <T extends HasMetadata> List<T> list(Class<T> kind) {
            try (InputStream response = server.read(Kind.of(kind).path(null))) {
                CollectionType list = JSON_MAPPER.getTypeFactory().constructCollectionType(List.class, kind);
                return JSON_MAPPER.convertValue(JSON_MAPPER.readTree(response).path("items"), list);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private SchedulingExplanation(Pod pod, ClusterSnapshot snapshot, Profile profile) {
        this.pod = pod;
        this.podInfo = asUnscheduled(pod);
        this.snapshot = snapshot;
        this.profile = profile;
        this.filterRunner = FilterRunner.of(podInfo, snapshot, profile.filters());
    }

    /** Returns the pod as if it were unscheduled. */
    private static PodInfo asUnscheduled(Pod pod) {
        return PodInfo.of(
                new PodBuilder(pod).editSpec().withNodeName(null).endSpec().build());
    }

    /**
     * Returns the explanation, or empty if the pod does not exist.
     *
     * @param configuration the scheduler's configuration; its first profile is used if none matches the pod
     */
    public static Optional<String> explain(
            String namespace, String name, SchedulerConfiguration configuration, ApiReader server) {
        ObjectSource source = new ApiObjectSource(server);
        return source.list(Pod.class).stream()
                .filter(pod -> Key.of(pod).equals(new Key(namespace, name)))
                .findFirst()
                .map(pod -> explain(pod, configuration, source));
    }

    static String explain(Pod pod, SchedulerConfiguration configuration, ObjectSource source) {
        List<Profile> profiles = Profile.fromConfiguration(configuration);
        return explain(
                pod,
                profiles.stream()
                        .filter(each ->
                                each.schedulerName().equals(pod.getSpec().getSchedulerName()))
                        .findFirst()
                        .orElse(profiles.getFirst()),
                source);
    }

    private static String explain(Pod pod, Profile profile, ObjectSource source) {
        SchedulerCache schedulerCache = new SchedulerCache();
        source.list(Node.class).forEach(schedulerCache::put);
        source.list(Pod.class).forEach(schedulerCache::put);
        schedulerCache.removePod(pod.getMetadata().getUid());
        ClusterSnapshot cluster = schedulerCache.snapshot(Listers.from(new Listers.ListerFactory() {
            @Override
            public <T extends HasMetadata> ObjectLister<T> lister(Class<T> kind) {
                return ObjectLister.of(source.list(kind));
            }
        }));
        return new SchedulingExplanation(pod, cluster, profile).render();
    }

    private String render() {
        List<NodeInfo> fitting = new ArrayList<>();
        Map<NodeInfo, Map<String, List<Reason>>> rejected = new LinkedHashMap<>();
        String rejection = filterRunner.preFilterRejection().orElse("");
        for (NodeInfo node : snapshot.nodes()) {
            Map<String, List<Reason>> reasons = filterRunner.reasonsByPlugin(node);
            if (reasons.isEmpty()) {
                fitting.add(node);
            } else {
                rejected.put(node, reasons);
            }
        }
        StringBuilder text = new StringBuilder();
        text.append(Key.of(pod)).append(describeSchedulingState());
        text.append("It fits %d of %d nodes.%n"
                .formatted(fitting.size(), snapshot.nodes().size()));
        if (!rejection.isEmpty()) {
            return text.append("It cannot be scheduled on any node: ")
                    .append(rejection)
                    .append(".\n")
                    .toString();
        }
        if (!fitting.isEmpty()) {
            text.append('\n').append(new ScoreTable(podInfo, fitting, snapshot, profile.scorePlugins()));
        } else {
            text.append(describePreemption());
        }
        if (!rejected.isEmpty()) {
            text.append('\n').append(describeRejections(rejected));
        }
        return text.append('\n').append(describePassedFilters(rejected)).toString();
    }

    /** Describes the pod's current scheduling state. */
    private String describeSchedulingState() {
        String node = pod.getSpec().getNodeName();
        if (node != null && !node.isEmpty()) {
            return " is on " + node + ". This is how it would be scheduled now.\n";
        }
        if (!pod.getSpec().getSchedulingGates().isEmpty()) {
            return " is blocked by scheduling gates: "
                    + pod.getSpec().getSchedulingGates().stream()
                            .map(PodSchedulingGate::getName)
                            .collect(joining(", "))
                    + ".\n";
        }
        String scheduler = pod.getSpec().getSchedulerName();
        return profile.schedulerName().equals(scheduler)
                ? " is not scheduled yet.\n"
                : " is not scheduled yet. It uses the scheduler %s, which may decide differently from %s.%n"
                        .formatted(scheduler, profile.schedulerName());
    }

    private String describeRejections(Map<NodeInfo, Map<String, List<Reason>>> rejected) {
        TextTable table = new TextTable();
        table.add(List.of("NODE", "REJECTED BY", "BECAUSE"));
        rejected.forEach((node, reasons) -> {
            String name = node.name();
            for (Map.Entry<String, List<Reason>> each : reasons.entrySet()) {
                for (Reason reason : each.getValue()) {
                    table.add(List.of(name, each.getKey(), describeRejectionReason(reason, node)));
                    name = "";
                }
            }
        });
        return table.toString();
    }

    /** Adds the amounts to a lack of resources, which kube-scheduler's message omits. */
    private String describeRejectionReason(Reason reason, NodeInfo node) {
        for (Map.Entry<String, Long> request : podInfo.requests().entrySet()) {
            String resource = request.getKey();
            if (reason.message().equals(NodeFilters.insufficientMessage(resource))) {
                return "%s (requested %s, free %s of %s)"
                        .formatted(
                                reason.message(),
                                formatAmount(resource, request.getValue(), Math::ceilDiv),
                                formatAmount(resource, Math.max(0, node.freeAmount(resource)), Math::floorDiv),
                                formatAmount(resource, node.allocatable(resource), Math::floorDiv));
            }
        }
        return reason.message();
    }

    /** Formats an amount as a quantity, with bytes in whole mebibytes. */
    private static String formatAmount(String resource, long amount, LongBinaryOperator division) {
        if (resource.equals(PodRequests.CPU_RESOURCE)) {
            return amount % 1000 == 0 ? Long.toString(amount / 1000) : amount + "m";
        }
        boolean isBytes = resource.equals(PodRequests.MEMORY_RESOURCE)
                || resource.equals("ephemeral-storage")
                || resource.startsWith("hugepages-");
        return isBytes
                ? Quantity.ofBytes(MEBIBYTE)
                        .times(division.applyAsLong(amount, MEBIBYTE))
                        .toString()
                : Long.toString(amount);
    }

    /** Describes which pods could be preempted for this pod. */
    private String describePreemption() {
        return Decision.schedule(podInfo, snapshot, profile, new SchedulerRandom(0))
                        instanceof Decision.Preempting preempting
                ? "It would preempt %s on %s.%n"
                        .formatted(
                                preempting.victims().stream()
                                        .map(victim -> Key.of(victim.pod()).toString())
                                        .collect(joining(", ")),
                                preempting.node())
                : "";
    }

    private String describePassedFilters(Map<NodeInfo, Map<String, List<Reason>>> rejected) {
        Set<String> passed = profile.filters().stream()
                .map(FilterPlugin.NamedFilter::name)
                .collect(toCollection(LinkedHashSet::new));
        rejected.values().forEach(reasons -> passed.removeAll(reasons.keySet()));
        return "No node is rejected by " + String.join(", ", passed) + ".\n";
    }
}
