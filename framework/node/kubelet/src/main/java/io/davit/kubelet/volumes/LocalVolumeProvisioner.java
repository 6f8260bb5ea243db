package io.davit.kubelet.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.kubelet.fields.SupportedFields;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalVolumeSource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinityBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the {@code local} StorageClass, which is the default if there is no other, and provisions and expands its volumes. */
public final class LocalVolumeProvisioner implements Controller {

    /** The annotation in which a real node publishes the directory that holds its volumes. */
    public static final String DIRECTORY_ANNOTATION = "davit.io/volume-directory";

    /** The provisioner of volumes that are directories on real nodes. */
    public static final String LOCAL_PATH_PROVISIONER = "davit.io/local-path";

    private static final String STORAGE_CLASS_NAME = "local";
    private static final String PROVISIONER_ANNOTATION = "volume.kubernetes.io/storage-provisioner";
    private static final String SELECTED_NODE_ANNOTATION = "volume.kubernetes.io/selected-node";
    private static final String PROVISIONED_BY_ANNOTATION = "pv.kubernetes.io/provisioned-by";
    private static final String DEFAULT_CLASS_ANNOTATION = "storageclass.kubernetes.io/is-default-class";
    private static final String STORAGE_RESOURCE = "storage";
    private static final Key STORAGE_CLASS_KEY = new Key(null, STORAGE_CLASS_NAME);

    /** Events expire after an hour, so the Warning is repeated. */
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);

    private final String provisionerName;

    /** Creates the provisioner for simulated nodes, whose volumes have no backing storage. */
    public LocalVolumeProvisioner() {
        this("simulated.davit.io/local");
    }

    private LocalVolumeProvisioner(String provisionerName) {
        this.provisionerName = provisionerName;
    }

    /** Returns the provisioner for real nodes, where a volume is a directory on the node of its first pod. */
    public static LocalVolumeProvisioner forRealNodes() {
        return new LocalVolumeProvisioner(LOCAL_PATH_PROVISIONER);
    }

    @Override
    public String name() {
        return "local-volumes";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<StorageClass> classes = cluster.cache(StorageClass.class);
        Cache<PersistentVolumeClaim> pvcs = cluster.watch(
                PersistentVolumeClaim.class, pvc -> isUnbound(pvc) || needsExpansion(pvc) ? Key.of(pvc) : null);
        cluster.watchAll(
                classes,
                any -> pvcs.all().stream()
                        .filter(LocalVolumeProvisioner::isUnbound)
                        .map(Key::of)
                        .toList());
        Cache<PersistentVolume> volumes =
                cluster.watch(PersistentVolume.class, volume -> shouldDelete(volume) ? Key.of(volume) : null);
        cluster.enqueue(STORAGE_CLASS_KEY);
        ControlPlaneCluster.of(cluster)
                .addStartupCheck(() ->
                        classes.size() > 0 ? Optional.empty() : Optional.of("StorageClass " + STORAGE_CLASS_NAME));
        return key -> {
            if (key.namespace() != null) {
                pvcs.get(key)
                        .filter(LocalVolumeProvisioner::needsExpansion)
                        .ifPresent(pvc -> expand(cluster, pvc, volumes));
                return pvcs.get(key)
                        .flatMap(pvc -> findClassToProvision(pvc, classes)
                                .map(storageClass -> provisionOrReject(cluster, pvc, storageClass)))
                        .orElse(Result.done());
            }
            if (key.equals(STORAGE_CLASS_KEY) && classes.all().isEmpty()) {
                createIfAbsent(cluster, buildStorageClass());
            } else {
                volumes.get(key)
                        .filter(this::shouldDelete)
                        .ifPresent(volume -> cluster.api().deleteUnchanged(volume, DeletionPropagation.BACKGROUND));
            }
            return Result.done();
        };
    }

    private static boolean isUnbound(PersistentVolumeClaim pvc) {
        String volume = pvc.getSpec().getVolumeName();
        return (volume == null || volume.isEmpty()) && pvc.getMetadata().getDeletionTimestamp() == null;
    }

    /** Returns the class of a PVC that is ready to be provisioned here. Some wait until their pod has a node. */
    private Optional<StorageClass> findClassToProvision(PersistentVolumeClaim pvc, Cache<StorageClass> classes) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(pvc.getMetadata().getAnnotations(), Map.of());
        boolean requested = provisionerName.equals(annotations.get(PROVISIONER_ANNOTATION))
                || annotations.containsKey(SELECTED_NODE_ANNOTATION);
        return Optional.ofNullable(pvc.getSpec().getStorageClassName())
                .filter(name -> requested && isUnbound(pvc))
                .flatMap(name -> classes.get(new Key(null, name)))
                .filter(storageClass -> provisionerName.equals(storageClass.getProvisioner()));
    }

    /** The simulated provisioner stands in for any storage driver, so it rejects nothing. */
    private Result provisionOrReject(Cluster cluster, PersistentVolumeClaim pvc, StorageClass storageClass) {
        List<String> unsupported = isForRealNodes() ? findUnsupportedFields(pvc, storageClass) : List.of();
        if (unsupported.isEmpty()) {
            provision(cluster, pvc, storageClass);
            return Result.done();
        }
        String message = "%s does not support %s. Use another StorageClass, or create the PersistentVolume yourself."
                .formatted(provisionerName, String.join(", ", unsupported));
        cluster.events().from(provisionerName).warning(pvc, "ProvisioningFailed", message);
        return Result.requeueAfter(WARNING_INTERVAL);
    }

    private static List<String> findUnsupportedFields(PersistentVolumeClaim pvc, StorageClass storageClass) {
        List<String> ofClass = new ArrayList<>(SupportedFields.findUnsupported("", storageClass));
        if ("Immediate".equals(storageClass.getVolumeBindingMode()) && selectedNode(pvc) == null) {
            ofClass.add("volumeBindingMode=Immediate");
        }
        List<String> all = new ArrayList<>(SupportedFields.findUnsupported("spec", pvc.getSpec()));
        ofClass.forEach(field ->
                all.add(field + " of StorageClass " + storageClass.getMetadata().getName()));
        return all;
    }

    private static @Nullable String selectedNode(PersistentVolumeClaim pvc) {
        return pvc.getMetadata().getAnnotations().get(SELECTED_NODE_ANNOTATION);
    }

    private boolean isForRealNodes() {
        return provisionerName.equals(LOCAL_PATH_PROVISIONER);
    }

    private static boolean needsExpansion(PersistentVolumeClaim pvc) {
        if (pvc.getStatus() == null || !"Bound".equals(pvc.getStatus().getPhase())) {
            return false;
        }
        Quantity capacity = pvc.getStatus().getCapacity().get(STORAGE_RESOURCE);
        Quantity requested = pvc.getSpec().getResources().getRequests().get(STORAGE_RESOURCE);
        return capacity != null && requested != null && requested.compareTo(capacity) > 0;
    }

    /** These volumes have no size limit, so only the recorded capacity changes. */
    private void expand(Cluster cluster, PersistentVolumeClaim pvc, Cache<PersistentVolume> volumes) {
        Quantity size = pvc.getSpec().getResources().getRequests().get(STORAGE_RESOURCE);
        if (size == null) {
            return;
        }
        Optional.ofNullable(pvc.getSpec().getVolumeName())
                .flatMap(name -> volumes.get(new Key(null, name)))
                .filter(this::isOwnVolume)
                .ifPresent(volume -> {
                    patchCapacity(cluster, volume, "", "spec", size);
                    patchCapacity(cluster, pvc, "/status", "status", size);
                    cluster.events()
                            .from(provisionerName)
                            .normal(pvc, "VolumeResizeSuccessful", "Resize volume succeeded");
                });
    }

    private static void patchCapacity(
            Cluster cluster, HasMetadata object, String subresource, String part, Quantity size) {
        ObjectMeta meta = object.getMetadata();
        cluster.api()
                .send(
                        "PATCH",
                        Kind.of(object).path(meta.getNamespace(), meta.getName()) + subresource,
                        "application/merge-patch+json",
                        Map.of(
                                "metadata",
                                Map.of("uid", meta.getUid()),
                                part,
                                Map.of("capacity", Map.of(STORAGE_RESOURCE, size))));
    }

    private boolean isOwnVolume(PersistentVolume volume) {
        return volume.getMetadata().getAnnotations() != null
                && provisionerName.equals(volume.getMetadata().getAnnotations().get(PROVISIONED_BY_ANNOTATION));
    }

    /** Returns whether the volume was provisioned here and its PVC is deleted. */
    private boolean shouldDelete(PersistentVolume volume) {
        return isOwnVolume(volume)
                && volume.getStatus() != null
                && "Released".equals(volume.getStatus().getPhase())
                && "Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())
                && volume.getMetadata().getDeletionTimestamp() == null;
    }

    private StorageClass buildStorageClass() {
        return new StorageClassBuilder()
                .withNewMetadata()
                .withName(STORAGE_CLASS_NAME)
                .addToAnnotations(DEFAULT_CLASS_ANNOTATION, "true")
                .endMetadata()
                .withProvisioner(provisionerName)
                .withReclaimPolicy("Delete")
                .withVolumeBindingMode(isForRealNodes() ? "WaitForFirstConsumer" : "Immediate")
                .build();
    }

    private void provision(Cluster cluster, PersistentVolumeClaim pvc, StorageClass storageClass) {
        String name = "pvc-" + pvc.getMetadata().getUid();
        PersistentVolume volume = new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToAnnotations(PROVISIONED_BY_ANNOTATION, provisionerName)
                .endMetadata()
                .withNewSpec()
                .withCapacity(pvc.getSpec().getResources().getRequests())
                .withAccessModes(pvc.getSpec().getAccessModes())
                .withVolumeMode(pvc.getSpec().getVolumeMode())
                .withStorageClassName(pvc.getSpec().getStorageClassName())
                .withPersistentVolumeReclaimPolicy(storageClass.getReclaimPolicy())
                .withNewHostPath("/var/lib/davit/volumes/" + name, "DirectoryOrCreate")
                .withNewClaimRef()
                .withApiVersion("v1")
                .withKind("PersistentVolumeClaim")
                .withNamespace(pvc.getMetadata().getNamespace())
                .withName(pvc.getMetadata().getName())
                .withUid(pvc.getMetadata().getUid())
                .endClaimRef()
                .endSpec()
                .build();
        if (isForRealNodes() && !bindToSelectedNode(cluster, pvc, volume)) {
            return;
        }
        if (createIfAbsent(cluster, volume)) {
            String message = "Successfully provisioned volume " + name;
            cluster.events().from(provisionerName).normal(pvc, "ProvisioningSucceeded", message);
        }
    }

    /** Pins the volume to the selected node. Returns false if no node is selected yet. */
    private static boolean bindToSelectedNode(Cluster cluster, PersistentVolumeClaim pvc, PersistentVolume volume) {
        String name = selectedNode(pvc);
        if (name == null) {
            return false;
        }
        ObjectMeta node = cluster.api()
                .get(Node.class, null, name)
                .orElseThrow(() -> new IllegalStateException("node " + name + " does not exist"))
                .getMetadata();
        String directory = node.getAnnotations().get(DIRECTORY_ANNOTATION);
        if (directory == null) {
            // A kubelet creates a host path but never deletes it, so the volume stays as the record of its data.
            volume.getSpec().setPersistentVolumeReclaimPolicy("Retain");
        } else {
            volume.getSpec().setHostPath(null);
            volume.getSpec()
                    .setLocal(new LocalVolumeSource(
                            null, directory + "/" + volume.getMetadata().getName()));
        }
        String hostname = node.getLabels().getOrDefault("kubernetes.io/hostname", name);
        volume.getSpec()
                .setNodeAffinity(new VolumeNodeAffinityBuilder()
                        .withNewRequired()
                        .addNewNodeSelectorTerm()
                        .addToMatchExpressions(
                                new NodeSelectorRequirement("kubernetes.io/hostname", "In", List.of(hostname)))
                        .endNodeSelectorTerm()
                        .endRequired()
                        .build());
        return true;
    }

    /** Creates the object. Returns false if it already exists. */
    private static boolean createIfAbsent(Cluster cluster, HasMetadata object) {
        String path = Kind.of(object).path(null, "-");
        try {
            cluster.api()
                    .send("POST", path.substring(0, path.length() - 2), "application/json", object, JsonNode.class);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == 409) {
                return false;
            }
            throw e;
        }
    }
}
