package io.davit.scheduler.autoscaler;

import io.davit.scheduler.Scheduler;
import io.davit.scheduler.cluster.Listers;
import io.davit.scheduler.cluster.ObjectLister;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Groups of nodes, of which some nodes are there, with pods on them. */
final class NodeGroupFixture {

    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    final List<NodeGroup> groups = new ArrayList<>();
    final List<Node> nodes = new ArrayList<>();
    final List<Pod> pods = new ArrayList<>();
    final List<PodDisruptionBudget> budgets = new ArrayList<>();
    private int podCount;

    /**
     * Adds a group.
     *
     * @param groupSpec such as {@code worker 1-5 cpu 4}: from one to five nodes with four cores each
     * @param existing how many there are
     */
    NodeGroupFixture addGroup(String groupSpec, int existing) {
        String[] parts = groupSpec.split("[ -]");
        List<Node> all = IntStream.rangeClosed(1, Integer.parseInt(parts[2]))
                .mapToObj(number -> SERIALIZATION.unmarshal("""
                        apiVersion: v1
                        kind: Node
                        metadata: {name: %1$s%2$d, labels: {kubernetes.io/hostname: %1$s%2$d, group: %1$s}}
                        spec: {}
                        status: {allocatable: {cpu: "%3$s", memory: 16Gi, pods: "110"}}
                        """.formatted(parts[0], number, parts[4]), Node.class))
                .toList();
        groups.add(new NodeGroup(parts[0], Integer.parseInt(parts[1]), all));
        nodes.addAll(all.subList(0, existing));
        return this;
    }

    /**
     * Adds a pod to a node.
     *
     * @param yamlOverrides of its YAML that replaces what a pod of a ReplicaSet usually has, such as {@code spec: {priority: -20}}
     */
    NodeGroupFixture addPod(String node, String cpu, String yamlOverrides) {
        pods.add(new PodBuilder(pendingPod(cpu, yamlOverrides))
                .editSpec()
                .withNodeName(node)
                .endSpec()
                .build());
        return this;
    }

    /** A pod without a node. */
    Pod pendingPod(String cpu, String yamlOverrides) {
        String name = "p" + ++podCount;
        Pod defaultValue = SERIALIZATION.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata:
                  labels: {app: web}
                  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: r, controller: true}]
                spec: {containers: [{name: c, image: i, resources: {requests: {cpu: "%s"}}}]}
                """.formatted(cpu), Pod.class);
        Pod desired = yamlOverrides.isEmpty()
                ? defaultValue
                : SERIALIZATION.unmarshal("--- {apiVersion: v1, kind: Pod, " + yamlOverrides + "}", Pod.class);
        ObjectMeta metadata = desired.getMetadata() == null ? defaultValue.getMetadata() : desired.getMetadata();
        PodSpec spec = desired.getSpec() == null ? defaultValue.getSpec() : desired.getSpec();
        spec.setContainers(defaultValue.getSpec().getContainers());
        metadata.setName(name);
        metadata.setUid(name);
        metadata.setNamespace(Objects.requireNonNullElse(metadata.getNamespace(), "default"));
        return new PodBuilder(desired).withMetadata(metadata).withSpec(spec).build();
    }

    NodeGroupFixture annotateNode(String node, String key, String value) {
        nodes.replaceAll(each -> each.getMetadata().getName().equals(node)
                ? new NodeBuilder(each)
                        .editMetadata()
                        .addToAnnotations(key, value)
                        .endMetadata()
                        .build()
                : each);
        return this;
    }

    NodeGroupFixture addDisruptionBudget(int allowed) {
        budgets.add(SERIALIZATION.unmarshal("""
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: web, namespace: default}
                spec: {selector: {matchLabels: {app: web}}}
                status: {disruptionsAllowed: %d}
                """.formatted(allowed), PodDisruptionBudget.class));
        return this;
    }

    SchedulingSimulation newSimulation() {
        return new SchedulingSimulation(
                nodes,
                pods,
                Listers.from(new Listers.ListerFactory() {
                    @Override
                    public <T extends HasMetadata> ObjectLister<T> lister(Class<T> kind) {
                        return ObjectLister.of(List.of());
                    }
                }),
                Profile.defaults(Scheduler.DEFAULT_SCHEDULER_NAME).filters());
    }

    ScaleUpPlan planScaleUp(List<Pod> waiting) {
        Set<String> existing =
                nodes.stream().map(node -> node.getMetadata().getName()).collect(Collectors.toSet());
        return ScaleUpPlan.compute(waiting, existing, groups, this::newSimulation);
    }

    /** What is idle, or why a node is kept. */
    String describeScaleDown(String node) {
        UnneededNodes unneededNodes = UnneededNodes.compute(nodes, pods, groups, budgets, newSimulation());
        return Optional.ofNullable(unneededNodes.unremovableReasons().get(node))
                .orElse(unneededNodes.podsByUnneededNode().containsKey(node) ? "idle" : "of no group");
    }
}
