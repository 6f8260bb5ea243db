package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.locations.AccessChecker;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.PodPlacement;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAffinityBuilder;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a data mover the scheduling constraints of the workload whose volume it fills. As the first consumer of the PVC,
 * it decides in which zone, or on which node, that workload must run.
 *
 * <p>An init container in the workload would be exact, but would change the restored objects, and need a webhook.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode">Volume binding mode</a>
 */
final class DataMoverPlacement {

    private final ClusterClient api;
    private final ExecPods execPods;
    private final AccessChecker accessChecker;
    private final VolumeConsumers volumeConsumers;

    /** A pod that does not exist yet, and whose volumes have been restored on a node. */
    private record PlacedPod(Map<String, String> labels, Set<String> pvcNames, Map<String, String> nodeLabels) {}

    DataMoverPlacement(
            ClusterClient api, ExecPods execPods, AccessChecker accessChecker, VolumeConsumers volumeConsumers) {
        this.api = api;
        this.execPods = execPods;
        this.accessChecker = accessChecker;
        this.volumeConsumers = volumeConsumers;
    }

    Set<String> findPvcsMountedWith(DataPath volume) {
        return volumeConsumers
                .findConsumer(volume.namespace(), volume.name())
                .map(workload -> PvcReferences.findPvcsMountedWith(workload, volume.name()))
                .orElse(Set.of(volume.name()));
    }

    void applyConstraints(PodSpec moverSpec, DataPath volume, PersistentVolumeClaim pvc) {
        JsonNode workload =
                volumeConsumers.findConsumer(volume.namespace(), volume.name()).orElse(null);
        if (workload == null) {
            return;
        }
        PodSpec spec = podTemplate(workload).getSpec();
        PodPlacement.copyTolerations(moverSpec, spec);

        PodPlacement.addNodeSelector(moverSpec, spec.getNodeSelector());
        Affinity affinity = PodPlacement.ensureAffinity(spec);
        PodPlacement.addNodeAffinity(moverSpec, affinity.getNodeAffinity());
        if (VolumeBinding.isBound(pvc)) {
            return;
        }
        Set<String> mountedPvcs = PvcReferences.findPvcsMountedWith(workload, volume.name());
        Set<PlacedPod> placedPods = new HashSet<>();
        for (PersistentVolumeClaim other : api.list(
                        PersistentVolumeClaim.class, pvc.getMetadata().getNamespace())
                .toList()) {
            String name = other.getMetadata().getName();
            if (!mountedPvcs.contains(name)) {
                if (affinity.getPodAntiAffinity() != null
                        || affinity.getPodAffinity() != null
                        || !spec.getTopologySpreadConstraints().isEmpty()) {
                    findPlacedPod(volume.namespace(), other).ifPresent(placedPods::add);
                }
            } else if (!name.equals(volume.name()) && isSchedulable(other)) {
                // The scheduler considers every volume of a pod, also one that no container mounts.
                moverSpec
                        .getVolumes()
                        .add(new VolumeBuilder()
                                .withName("sibling-" + moverSpec.getVolumes().size())
                                .withNewPersistentVolumeClaim(name, false)
                                .build());
            }
        }
        Optional.ofNullable(affinity.getPodAntiAffinity())
                .ifPresent(terms -> addAntiAffinity(moverSpec, terms, placedPods));
        Optional.ofNullable(affinity.getPodAffinity()).ifPresent(terms -> addAffinity(moverSpec, terms, placedPods));
        spec.getTopologySpreadConstraints()
                .forEach(each -> addSpreadPreference(
                        moverSpec,
                        each.getTopologyKey(),
                        countPodsByTopologyDomain(placedPods, each.getLabelSelector(), each.getTopologyKey())));
    }

    /** Returns false for a PVC that would keep the data mover pending. */
    private boolean isSchedulable(PersistentVolumeClaim pvc) {
        if (pvc.isMarkedForDeletion()) {
            return false;
        }
        if (VolumeBinding.isBound(pvc)) {
            return !pvc.getSpec().getAccessModes().contains("ReadWriteOncePod")
                    || execPods.findPodUsingPvc(
                                    pvc.getMetadata().getNamespace(),
                                    pvc.getMetadata().getName())
                            .isEmpty();
        }
        boolean lacksSnapshot = pvc.getSpec().getDataSource() != null
                && pvc.getMetadata().getAnnotations().containsKey(ServerPopulatedFields.AWAITS_FILES_ANNOTATION);
        return pvc.getSpec().getVolumeName() == null && !lacksSnapshot;
    }

    /** The scheduler avoids the pods that exist. Node affinity avoids those that will be restored. */
    private static void addAntiAffinity(PodSpec moverSpec, PodAntiAffinity terms, Set<PlacedPod> placedPods) {
        for (PodAffinityTerm term : terms.getRequiredDuringSchedulingIgnoredDuringExecution()) {
            Set<String> used = countPodsByTopologyDomain(placedPods, term.getLabelSelector(), term.getTopologyKey())
                    .keySet();
            if (!used.isEmpty()) {
                PodPlacement.addRequiredTerms(
                        moverSpec, List.of(PodPlacement.nodeSelectorTerm(term.getTopologyKey(), "NotIn", used)));
            }
        }
        terms.getPreferredDuringSchedulingIgnoredDuringExecution().stream()
                .map(WeightedPodAffinityTerm::getPodAffinityTerm)
                .forEach(term -> addSpreadPreference(
                        moverSpec,
                        term.getTopologyKey(),
                        countPodsByTopologyDomain(placedPods, term.getLabelSelector(), term.getTopologyKey())));
        PodPlacement.ensureAffinity(moverSpec).setPodAntiAffinity(terms);
    }

    /** Only prefers the pods that the workload requires, because they may not have been restored yet. */
    private static void addAffinity(PodSpec moverSpec, PodAffinity terms, Set<PlacedPod> placedPods) {
        PodAffinityBuilder preferred = new PodAffinityBuilder();
        for (PodAffinityTerm term : terms.getRequiredDuringSchedulingIgnoredDuringExecution()) {
            preferred.addToPreferredDuringSchedulingIgnoredDuringExecution(
                    new WeightedPodAffinityTerm(term, PodPlacement.MAX_WEIGHT));
            Set<String> used = countPodsByTopologyDomain(placedPods, term.getLabelSelector(), term.getTopologyKey())
                    .keySet();
            if (!used.isEmpty()) {
                PodPlacement.addRequiredTerms(
                        moverSpec, List.of(PodPlacement.nodeSelectorTerm(term.getTopologyKey(), "In", used)));
            }
        }
        PodPlacement.ensureAffinity(moverSpec).setPodAffinity(preferred.build());
    }

    /** Prefers the domains without a peer, and then those with the fewest. */
    private static void addSpreadPreference(PodSpec moverSpec, String key, Map<String, Long> podCountsByDomain) {
        for (long count : new TreeSet<>(podCountsByDomain.values())) {
            PodPlacement.addPreferredTerm(
                    moverSpec,
                    PodPlacement.nodeSelectorTerm(
                            key,
                            "NotIn",
                            podCountsByDomain.entrySet().stream()
                                    .filter(each -> each.getValue() >= count)
                                    .map(Map.Entry::getKey)
                                    .toList()));
        }
    }

    /** Counts the selected peers in each domain of a topology key. */
    private static Map<String, Long> countPodsByTopologyDomain(
            Set<PlacedPod> placedPods, @Nullable LabelSelector selector, String key) {
        return placedPods.stream()
                .filter(peer -> selector != null && LabelSelectors.matches(selector, peer.labels()))
                .flatMap(peer -> Stream.ofNullable(peer.nodeLabels().get(key)))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    private Optional<PlacedPod> findPlacedPod(String backedUpNamespace, PersistentVolumeClaim pvc) {
        String name = pvc.getMetadata().getName();
        // A pod that is running may have moved since, and the scheduler knows where it is.
        return Optional.ofNullable(
                        pvc.getMetadata().getAnnotations().get(ServerPopulatedFields.RESTORED_ON_NODE_ANNOTATION))
                .filter(_ -> execPods.findPodUsingPvc(pvc.getMetadata().getNamespace(), name)
                        .filter(pod -> !ExecPods.isHelperPod(pod))
                        .isEmpty())
                .flatMap(node -> volumeConsumers
                        .findConsumer(backedUpNamespace, name)
                        .map(workload -> new PlacedPod(
                                podTemplate(workload).getMetadata().getLabels(),
                                PvcReferences.findPvcsMountedWith(workload, name),
                                getNodeLabels(node))));
    }

    /** A CLI user may have permissions in only one namespace. */
    private Map<String, String> getNodeLabels(String node) {
        boolean allowed = accessChecker.isAllowed(new ResourceAttributesBuilder()
                .withVerb("get")
                .withGroup("")
                .withResource("nodes")
                .build());
        return allowed
                ? api.get(Node.class, null, node)
                        .map(each -> each.getMetadata().getLabels())
                        .orElse(Map.of())
                : Map.of("kubernetes.io/hostname", node);
    }

    private PodTemplateSpec podTemplate(JsonNode workload) {
        ObjectNode pod = Stream.of("/spec/jobTemplate/spec/template", "/spec/template")
                .map(workload::at)
                .filter(JsonNode::isObject)
                .findFirst()
                .orElse(workload)
                .deepCopy();
        // They refer to labels that the data mover does not have.
        for (String field : List.of("matchLabelKeys", "mismatchLabelKeys")) {
            pod.findParents(field).forEach(term -> ((ObjectNode) term).remove(field));
        }
        return new PodTemplateSpec(
                api.fromTree(pod.withObject("/metadata"), ObjectMeta.class),
                api.fromTree(pod.path("spec"), PodSpec.class));
    }
}
