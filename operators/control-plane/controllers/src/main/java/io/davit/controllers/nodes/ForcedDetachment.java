package io.davit.controllers.nodes;

import io.davit.controllers.workloads.Pods;
import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detaches volumes from nodes that are gone or out of service, which will not let them go themselves, so that pods elsewhere can have them.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#storage-force-detach-on-timeout">Forced detachment</a>
 */
public final class ForcedDetachment implements Controller {

    @Override
    public String name() {
        return "persistentvolume-attach-detach-controller";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<VolumeAttachment> attachments = cluster.indexed(
                VolumeAttachment.class,
                PodsOfNode.INDEX,
                each -> List.of(each.getSpec().getNodeName()));
        cluster.watch(VolumeAttachment.class, Key::of);
        Watched<Pod> pods = cluster.indexed(Pod.class, PodsOfNode.INDEX, PodsOfNode::nodes);
        Watched<PersistentVolumeClaim> claims = cluster.watch(PersistentVolumeClaim.class, claim -> null);
        Watched<Node> nodes = cluster.watchAll(
                Node.class,
                node -> isLost(Optional.of(node)) ? on(node.getMetadata().getName(), attachments) : List.of());
        nodes.onChange(change -> {
            if (change.after() == null) {
                on(change.object().getMetadata().getName(), attachments).forEach(cluster::wake);
            }
        });
        pods.onChange(change -> {
            if (change.after() == null || Pods.hasEnded(change.after())) {
                PodsOfNode.nodes(change.object())
                        .forEach(node -> on(node, attachments).forEach(cluster::wake));
            }
        });
        Writer writer = new Writer(cluster.api());
        return Writer.retrying(key -> {
            attachments
                    .get(key)
                    .filter(each ->
                            isLost(nodes.get(new Key(null, each.getSpec().getNodeName()))))
                    .filter(each -> pods.find(PodsOfNode.INDEX, each.getSpec().getNodeName()).stream()
                            .filter(pod -> !Pods.hasEnded(pod))
                            .flatMap(pod -> volumes(pod, claims))
                            .noneMatch(volume ->
                                    volume.equals(each.getSpec().getSource().getPersistentVolumeName())))
                    .ifPresent(writer::delete);
            return Next.change();
        });
    }

    private static boolean isLost(Optional<Node> node) {
        return node.map(NodeTaints::isOutOfService).orElse(true);
    }

    private static List<Key> on(String node, Watched<VolumeAttachment> attachments) {
        return attachments.find(PodsOfNode.INDEX, node).stream().map(Key::of).toList();
    }

    /** The names of the volumes that a pod has. */
    private static Stream<String> volumes(Pod pod, Watched<PersistentVolumeClaim> claims) {
        String namespace = pod.getMetadata().getNamespace();
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Pods.claim(pod, volume).stream())
                .flatMap(name -> claims.get(new Key(namespace, name)).stream())
                .map(claim -> claim.getSpec().getVolumeName())
                .filter(Objects::nonNull);
    }
}
