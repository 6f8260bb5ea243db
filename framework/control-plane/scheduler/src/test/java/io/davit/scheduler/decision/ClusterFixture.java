package io.davit.scheduler.decision;

import io.davit.scheduler.Scheduler;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.Listers;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.ObjectLister;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;

/** A cluster to decide about: nodes with 4 cpus and room for three pods, and pods in the namespace {@code default}. */
public final class ClusterFixture {

    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    public final List<NodeInfo> nodes = new ArrayList<>();
    private final List<HasMetadata> objects = new ArrayList<>();
    private int podCount;

    public ClusterFixture() {
        objects.add(new NamespaceBuilder()
                .withNewMetadata()
                .withName("default")
                .endMetadata()
                .build());
    }

    public NodeInfo addNode(String name, String spec, String labels) {
        Node node = SERIALIZATION.unmarshal("""
                apiVersion: v1
                kind: Node
                metadata: {name: %s, labels: {kubernetes.io/hostname: %s%s}}
                spec: {%s}
                status: {allocatable: {cpu: "4", memory: 8Gi, pods: "3"}}
                """.formatted(name, name, labels, spec), Node.class);
        NodeInfo state = new NodeInfo(node, List.of());
        nodes.add(state);
        return state;
    }

    public NodeInfo addNode(String name) {
        return addNode(name, "", "");
    }

    /** @param spec flow or block style; without containers it gets one */
    public PodInfo newPod(String labels, String spec) {
        podCount++;
        return PodInfo.of(SERIALIZATION.unmarshal(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: p%d, uid: u%d, namespace: default, labels: {%s}}
                spec:
                %s
                """.formatted(
                        podCount, podCount, labels, withDefaultContainer(spec).indent(2)),
                Pod.class));
    }

    private static String withDefaultContainer(String spec) {
        return spec.startsWith("containers") ? spec : "containers: [{name: c, image: i}]\n" + spec;
    }

    public static String containerWithCpuRequest(String amount) {
        return "containers: [{name: c, image: i, resources: {requests: {cpu: \"" + amount + "\"}}}]";
    }

    public <T extends HasMetadata> void add(Class<T> kind, String yaml) {
        add(SERIALIZATION.unmarshal(yaml, kind));
    }

    public void add(HasMetadata object) {
        objects.add(object);
    }

    public <T extends HasMetadata> List<T> list(Class<T> kind) {
        return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public ClusterSnapshot snapshot() {
        return ClusterSnapshot.of(nodes, Listers.from(new Listers.ListerFactory() {
            @Override
            public <T extends HasMetadata> ObjectLister<T> lister(Class<T> kind) {
                return ObjectLister.of(list(kind));
            }
        }));
    }

    public Decision schedule(PodInfo pod) {
        return Decision.schedule(
                pod, snapshot(), Profile.defaults(Scheduler.DEFAULT_SCHEDULER_NAME), new SchedulerRandom(1));
    }
}
