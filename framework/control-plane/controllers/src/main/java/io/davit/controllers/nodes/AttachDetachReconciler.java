package io.davit.controllers.nodes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Reconciler;
import io.davit.operator.controller.Controller.Result;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.AttachedVolume;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reconciles the VolumeAttachments and {@code status.volumesAttached} of one node at a time. */
final class AttachDetachReconciler implements Reconciler {

    /** Set by kubelets. Davit's own nodes have no CSI support and lack it. */
    private static final String CONTROLLER_MANAGED_ANNOTATION =
            "volumes.kubernetes.io/controller-managed-attach-detach";

    private static final String VOLUME_INDEX = "PersistentVolume";
    private static final String EVENT_SOURCE = "attachdetach-controller";
    private static final String FAILED_ATTACH_VOLUME_REASON = "FailedAttachVolume";
    private static final Duration MAX_WAIT_FOR_UNMOUNT = Duration.ofMinutes(6);

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final PodVolumes podVolumes;
    private final Cache<Node> nodes;
    private final Cache<CSIDriver> drivers;
    private final Cache<VolumeAttachment> attachmentsByNode;
    private final Cache<VolumeAttachment> attachmentsByVolume;

    /** Since when each mounted volume has had no pod, by node and unique name. */
    private final Map<String, Map<String, Instant>> detachRequestedTimes = new ConcurrentHashMap<>();

    AttachDetachReconciler(Cluster cluster) {
        this.cluster = cluster;
        controllerClient = new ControllerClient(cluster.api());
        podVolumes = new PodVolumes(cluster);
        nodes = cluster.watch(Node.class);
        drivers = cluster.watchAll(
                CSIDriver.class, any -> nodes.all().stream().map(Key::of).toList());
        attachmentsByNode =
                cluster.indexed(VolumeAttachment.class, PodReadinessMarker.NODE_INDEX, each -> List.of(nodeName(each)));
        attachmentsByVolume = cluster.indexed(VolumeAttachment.class, VOLUME_INDEX, each -> List.of(volumeName(each)));
        cluster.watchAll(VolumeAttachment.class, this::affectedNodes);
    }

    /** Its own node, and those that may be waiting for the volume. */
    private List<Key> affectedNodes(VolumeAttachment attachment) {
        return Stream.concat(
                        Stream.of(new Key(null, nodeName(attachment))),
                        podVolumes.findVolume(volumeName(attachment)).stream()
                                .flatMap(each -> podVolumes.nodesUsing(each).stream()))
                .toList();
    }

    @Override
    public Result reconcile(Key key) {
        Optional<Node> node = nodes.get(key);
        Map<String, List<Pod>> used = podVolumes.podsByVolume(key.name());
        List<VolumeAttachment> unused = attachmentsByNode.find(PodReadinessMarker.NODE_INDEX, key.name()).stream()
                .filter(each -> !each.isMarkedForDeletion() && !used.containsKey(volumeName(each)))
                .toList();
        Map<String, Instant> since = new HashMap<>();
        List<VolumeAttachment> detachable = node.map(NodeTaints::isOutOfService).orElse(true)
                ? unused
                : unused.stream()
                        .filter(each -> canDetach(node.orElseThrow(), each, since))
                        .toList();
        detachRequestedTimes.compute(key.name(), (name, before) -> since.isEmpty() ? null : since);
        Optional<Node> managed = node.filter(AttachDetachReconciler::isManaged);
        // First, so that the kubelet does not mount a volume that is about to be detached.
        managed.ifPresent(existing -> updateStatus(existing, used, detachable));
        detachable.forEach(controllerClient::delete);
        managed.ifPresent(existing -> used.forEach((volume, pods) -> findAttachableVolume(volume, pods)
                .ifPresent(persistentVolume -> attach(key.name(), persistentVolume, pods))));
        return since.values().stream()
                .map(start -> Duration.between(cluster.now(), start.plus(MAX_WAIT_FOR_UNMOUNT)))
                .filter(Duration::isPositive)
                .min(Comparator.naturalOrder())
                .map(Result::requeueAfter)
                .orElse(Result.done());
    }

    /**
     * Returns whether an attachment without pods is unmounted, or has timed out on a node that is not ready.
     *
     * @param since receives the time since which a mounted volume has been unused
     */
    private boolean canDetach(Node node, VolumeAttachment attachment, Map<String, Instant> since) {
        String nodeName = node.getMetadata().getName();
        Optional<String> name = podVolumes
                .findVolume(volumeName(attachment))
                .flatMap(CsiVolume::of)
                .filter(csi -> csi.attachmentName(nodeName)
                        .equals(attachment.getMetadata().getName()))
                .map(CsiVolume::uniqueName);
        if (!isManaged(node) || name.isEmpty()) {
            return false; // another client created it
        }
        if (!statusOf(node).getVolumesInUse().contains(name.get())) {
            return true;
        }
        Instant start = detachRequestedTimes.getOrDefault(nodeName, Map.of()).getOrDefault(name.get(), cluster.now());
        since.put(name.get(), start);
        return !ZoneHealth.isReady(node).orElse(false) && !cluster.now().isBefore(start.plus(MAX_WAIT_FOR_UNMOUNT));
    }

    /** A driver without a CSIDriver object requires attaching. */
    private Optional<PersistentVolume> findAttachableVolume(String name, List<Pod> pods) {
        return podVolumes
                .findVolume(name)
                .filter(volume -> volume.getSpec().getCsi() != null)
                .filter(volume -> pods.stream().anyMatch(pod -> podVolumes.isBound(volume, pod)))
                .filter(volume -> drivers.get(
                                new Key(null, volume.getSpec().getCsi().getDriver()))
                        .map(driver -> driver.getSpec().getAttachRequired())
                        .orElse(true));
    }

    /** Synchronized, so that two nodes cannot both find a volume unattached if it forbids multi-attach. */
    private synchronized void attach(String node, PersistentVolume volume, List<Pod> pods) {
        String name = volume.getMetadata().getName();
        CsiVolume csi = CsiVolume.of(volume).orElseThrow();
        Key key = new Key(null, csi.attachmentName(node));
        Optional<VolumeAttachment> existing = attachmentsByVolume.get(key);
        if (existing.isPresent()) {
            existing.map(VolumeAttachment::getStatus)
                    .map(status -> status.getAttachError())
                    .ifPresent(error -> recordEvent(
                            pods,
                            Events.Type.WARNING,
                            FAILED_ATTACH_VOLUME_REASON,
                            "AttachVolume.Attach failed for volume \"%s\" : %s".formatted(name, error.getMessage())));
        } else if (isMultiAttachForbidden(volume)
                && attachmentsByVolume.find(VOLUME_INDEX, name).stream()
                        .anyMatch(other -> !nodeName(other).equals(node))) {
            recordEvent(
                    pods,
                    Events.Type.WARNING,
                    FAILED_ATTACH_VOLUME_REASON,
                    "Multi-Attach error for volume \"%s\" Volume is already exclusively attached to one node and can't be attached to another"
                            .formatted(name));
        } else {
            attachmentsByVolume.write(
                    key,
                    () -> controllerClient.create(new VolumeAttachmentBuilder()
                            .withNewMetadata()
                            .withName(key.name())
                            .endMetadata()
                            .withNewSpec()
                            .withAttacher(csi.driver())
                            .withNodeName(node)
                            .withNewSource()
                            .withPersistentVolumeName(name)
                            .endSource()
                            .endSpec()
                            .build()));
        }
    }

    /** The patch has a {@code resourceVersion} precondition, so it fails if {@code volumesInUse} has changed meanwhile. */
    private void updateStatus(Node node, Map<String, List<Pod>> used, List<VolumeAttachment> detachable) {
        String nodeName = node.getMetadata().getName();
        Set<String> attached = new HashSet<>();
        attachmentsByNode.find(PodReadinessMarker.NODE_INDEX, nodeName).stream()
                .filter(each -> each.getStatus() != null
                        && Boolean.TRUE.equals(each.getStatus().getAttached()))
                .filter(each -> !each.isMarkedForDeletion())
                .forEach(each -> attached.add(each.getMetadata().getName()));
        detachable.forEach(each -> attached.remove(each.getMetadata().getName()));
        List<AttachedVolume> before = statusOf(node).getVolumesAttached();
        List<AttachedVolume> after = new ArrayList<>(before);
        after.removeIf(entry -> CsiVolume.parse(entry.getName())
                .filter(csi -> !attached.contains(csi.attachmentName(nodeName)))
                .isPresent());
        Map<String, List<Pod>> added = new HashMap<>();
        used.forEach((name, pods) -> findAttachableVolume(name, pods)
                .flatMap(CsiVolume::of)
                .filter(csi -> attached.contains(csi.attachmentName(nodeName)))
                .filter(csi -> after.stream().noneMatch(entry -> entry.getName().equals(csi.uniqueName())))
                .ifPresent(csi -> {
                    after.add(new AttachedVolume("", csi.uniqueName()));
                    added.put(name, pods);
                }));
        if (after.equals(before)) {
            return;
        }
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").put("resourceVersion", node.getMetadata().getResourceVersion());
        patch.putObject("status").set("volumesAttached", cluster.api().toTree(after));
        String path = Kind.of(Node.class).path(null, nodeName) + "/status?fieldManager=kube-controller-manager";
        cluster.api().send("PATCH", path, "application/merge-patch+json", patch);
        added.forEach((name, pods) -> recordEvent(
                pods,
                Events.Type.NORMAL,
                "SuccessfulAttachVolume",
                "AttachVolume.Attach succeeded for volume \"%s\" ".formatted(name)));
    }

    private void recordEvent(List<Pod> pods, Events.Type type, String reason, String message) {
        pods.forEach(pod -> cluster.events().from(EVENT_SOURCE).record(pod, type, reason, message));
    }

    private static boolean isMultiAttachForbidden(PersistentVolume volume) {
        List<String> modes = volume.getSpec().getAccessModes();
        return !modes.contains("ReadWriteMany") && !modes.contains("ReadOnlyMany");
    }

    private static boolean isManaged(Node node) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return annotations != null && annotations.containsKey(CONTROLLER_MANAGED_ANNOTATION);
    }

    private static NodeStatus statusOf(Node node) {
        return Objects.requireNonNullElseGet(node.getStatus(), NodeStatus::new);
    }

    private static String nodeName(VolumeAttachment attachment) {
        return attachment.getSpec().getNodeName();
    }

    /** Empty for an inline volume. */
    private static String volumeName(VolumeAttachment attachment) {
        return Objects.requireNonNullElse(attachment.getSpec().getSource().getPersistentVolumeName(), "");
    }
}
