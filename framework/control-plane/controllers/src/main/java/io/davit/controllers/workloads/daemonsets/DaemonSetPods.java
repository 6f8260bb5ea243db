package io.davit.controllers.workloads.daemonsets;

import io.davit.controllers.workloads.PodControl;
import io.davit.controllers.workloads.PodStates;
import io.davit.controllers.workloads.revisions.ControllerHistory;
import io.davit.scheduler.predicates.NodeMatcher;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds a DaemonSet's pod for a node, and decides which nodes should run one. */
final class DaemonSetPods {

    private static final String GENERATION_LABEL = "pod-template-generation";
    private static final String TEMPLATE_GENERATION_ANNOTATION = "deprecated.daemonset.template.generation";
    private static final String TAINT_PREFIX = "node.kubernetes.io/";

    private DaemonSetPods() {}

    /** Returns whether the node should run a pod. */
    static boolean shouldRun(DaemonSet set, Node node) {
        return fitsNode(set, node, List.of(Taints.NO_SCHEDULE, Taints.NO_EXECUTE));
    }

    /** Returns whether an existing pod may continue to run on the node. */
    static boolean shouldContinueRunning(DaemonSet set, Node node) {
        return fitsNode(set, node, List.of(Taints.NO_EXECUTE));
    }

    private static boolean fitsNode(DaemonSet set, Node node, List<String> effects) {
        PodSpec spec = set.getSpec().getTemplate().getSpec();
        String name = spec.getNodeName();
        List<Taint> taints = node.getSpec() == null ? List.of() : node.getSpec().getTaints();
        return (name == null || name.isEmpty() || name.equals(node.getMetadata().getName()))
                && NodeMatcher.matchesSelectorAndAffinity(spec, node)
                && Taints.findUntolerated(taints, withDaemonTolerations(spec), effects)
                        .isEmpty();
    }

    /** Builds the pod, with a node affinity that lets the scheduler bind it only to this node. */
    static Pod build(DaemonSet set, String node, String revision) {
        PodSpec template = set.getSpec().getTemplate().getSpec();
        return new PodBuilder(PodControl.podFromTemplate(set, set.getSpec().getTemplate()))
                .editMetadata()
                .addToLabels(ControllerHistory.REVISION_HASH_LABEL, revision)
                .addToLabels(GENERATION_LABEL, templateGeneration(set))
                .endMetadata()
                .editSpec()
                .withAffinity(withNodeNameAffinity(template.getAffinity(), node))
                .withTolerations(withDaemonTolerations(template))
                .endSpec()
                .build();
    }

    static String revisionHash(Pod pod) {
        return pod.getMetadata().getLabels().getOrDefault(ControllerHistory.REVISION_HASH_LABEL, "");
    }

    /**
     * Whether the pod has the current template. As in Kubernetes, the template's generation proves that too, whichever controller has computed the hash. The
     * generation of a pod that is older than the DaemonSet is that of another one.
     */
    static boolean isUpdated(DaemonSet set, Pod pod, Set<String> currentHashes) {
        return currentHashes.contains(revisionHash(pod))
                || (templateGeneration(set).equals(pod.getMetadata().getLabels().get(GENERATION_LABEL))
                        && pod.getMetadata()
                                        .getCreationTimestamp()
                                        .compareTo(set.getMetadata().getCreationTimestamp())
                                >= 0);
    }

    private static String templateGeneration(DaemonSet set) {
        String generation = set.getMetadata().getAnnotations() == null
                ? null
                : set.getMetadata().getAnnotations().get(TEMPLATE_GENERATION_ANNOTATION);
        return Objects.requireNonNullElseGet(
                generation, () -> String.valueOf(set.getMetadata().getGeneration()));
    }

    private static Affinity withNodeNameAffinity(@Nullable Affinity affinity, String node) {
        return (affinity == null ? new AffinityBuilder() : new AffinityBuilder(affinity))
                .editOrNewNodeAffinity()
                .withNewRequiredDuringSchedulingIgnoredDuringExecution()
                .addNewNodeSelectorTerm()
                .addNewMatchField()
                .withKey("metadata.name")
                .withOperator("In")
                .withValues(node)
                .endMatchField()
                .endNodeSelectorTerm()
                .endRequiredDuringSchedulingIgnoredDuringExecution()
                .endNodeAffinity()
                .build();
    }

    /** Returns the node that a pod is bound to or targets. */
    static String targetNode(Pod pod) {
        if (PodStates.isScheduled(pod)) {
            return pod.getSpec().getNodeName();
        }
        return NodeMatcher.requiredTerms(pod.getSpec()).orElse(List.of()).stream()
                .flatMap(term -> term.getMatchFields().stream())
                .flatMap(field -> field.getValues().stream())
                .findFirst()
                .orElse("");
    }

    private static List<Toleration> withDaemonTolerations(PodSpec template) {
        List<Toleration> all = new ArrayList<>(template.getTolerations());
        addToleration(all, "not-ready", Taints.NO_EXECUTE);
        addToleration(all, "unreachable", Taints.NO_EXECUTE);
        addToleration(all, "disk-pressure", Taints.NO_SCHEDULE);
        addToleration(all, "memory-pressure", Taints.NO_SCHEDULE);
        addToleration(all, "pid-pressure", Taints.NO_SCHEDULE);
        addToleration(all, "unschedulable", Taints.NO_SCHEDULE);
        if (Boolean.TRUE.equals(template.getHostNetwork())) {
            addToleration(all, "network-unavailable", Taints.NO_SCHEDULE);
        }
        return all;
    }

    private static void addToleration(List<Toleration> all, String taint, String effect) {
        Toleration toleration = new Toleration(effect, TAINT_PREFIX + taint, "Exists", null, null);
        if (!all.contains(toleration)) {
            all.add(toleration);
        }
    }
}
