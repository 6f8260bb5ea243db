package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.migration.StorageClassMapping;
import io.davit.repository.crypto.Spool;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.HttpURLConnection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The PVs and StorageClasses from which PVCs can get a volume.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding">Binding</a>
 */
final class VolumeSupply {

    static final String CLASSES_RESOURCE = "storageclasses.storage.k8s.io";

    private static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";

    /** Gives a static provisioner a minute to publish a PV. */
    private static final int MAX_POLLS = 30;

    private static final int POLL_MILLIS = 2_000;

    private final Map<String, JsonNode> pvs = new LinkedHashMap<>();
    private final Map<String, JsonNode> classes = new HashMap<>();
    private final Advice advice;

    private VolumeSupply(Advice advice) {
        this.advice = advice;
    }

    static VolumeSupply of(ClusterObjectClient cluster, Advice advice) {
        VolumeSupply supply = new VolumeSupply(advice);
        try (Spool spool = new Spool()) {
            for (ObjectPath kind :
                    List.of(new ObjectPath("", "v1", VolumeBinding.PVS_RESOURCE, null, ""), classPath(""))) {
                cluster.list(
                        kind,
                        spool,
                        (path, json) -> supply.add(
                                path, ObjectJson.withoutServerMetadata(ObjectJson.read(path.toString(), json))));
            }
        }
        return supply;
    }

    /** Fails for a PVC that cannot be bound, with the cause, before a data mover waits for it. */
    static void awaitBindable(ClusterObjectClient cluster, DataPath volume, Advice advice, Consumer<String> steps)
            throws IOException {
        ObjectPath pvc = new ObjectPath("", "v1", VolumeBinding.PVCS_RESOURCE, volume.namespace(), volume.name());
        for (int polls = 0; ; polls++) {
            Optional<String> obstacle = findLiveObstacle(cluster, pvc, advice);
            if (obstacle.isEmpty()) {
                return;
            }
            if (polls == MAX_POLLS) {
                throw new IOException(obstacle.get());
            }
            steps.accept("waiting for %s: %s".formatted(volume, obstacle.get()));
            ClusterObjectClient.sleep(POLL_MILLIS);
        }
    }

    private static Optional<String> findLiveObstacle(ClusterObjectClient cluster, ObjectPath path, Advice advice) {
        try {
            return cluster.get(path)
                    .filter(pvc -> !isBound(pvc) && !awaitsProvisioner(cluster, pvc))
                    .flatMap(pvc -> of(cluster, advice).reserveOrExplain(path, pvc));
        } catch (KubernetesClientException e) {
            // A CLI user may have permissions in only one namespace.
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Spares the usual PVC a list of all PVs. */
    private static boolean awaitsProvisioner(ClusterObjectClient cluster, JsonNode pvc) {
        String name = StorageClassMapping.storageClassOf(pvc);
        return !pvc.path("spec").has("volumeName")
                && !name.isEmpty()
                && cluster.get(classPath(name)).filter(VolumeSupply::provisions).isPresent();
    }

    /** Adds a PV or a StorageClass. */
    void add(ObjectPath path, JsonNode object) {
        (path.resource().equals(CLASSES_RESOURCE) ? classes : pvs).put(path.name(), object);
    }

    boolean hasProvisioner(String name) {
        return name.equals(NO_PROVISIONER)
                || classes.values().stream()
                        .anyMatch(each -> each.path("provisioner").asText().equals(name));
    }

    /** Sets a volume aside for the PVC, or returns why there is none. */
    Optional<String> reserveOrExplain(ObjectPath path, JsonNode pvc) {
        if (isBound(pvc)) {
            return Optional.empty();
        }
        String wanted = pvc.at("/spec/volumeName").asText();
        String className = classOf(pvc);
        if (wanted.isEmpty() && classes.containsKey(className) && provisions(classes.get(className))) {
            return Optional.empty();
        }
        Optional<String> match = pvs.entrySet().stream()
                .filter(pv -> wanted.isEmpty()
                        ? fits(pv.getValue(), path, pvc)
                        : pv.getKey().equals(wanted)
                                && (VolumeBinding.isUnclaimed(pv.getValue())
                                        || VolumeBinding.refersTo(path, pv.getValue())))
                .min(Comparator.comparing((Map.Entry<String, JsonNode> pv) -> VolumeBinding.isUnclaimed(pv.getValue()))
                        .thenComparing(pv -> capacity(pv.getValue())))
                .map(Map.Entry::getKey);
        match.ifPresent(pvs::remove);
        return match.isPresent()
                ? Optional.empty()
                : Optional.of("its PVC cannot be bound, because %s, or replace the StorageClass '%s' with %s"
                        .formatted(
                                describeLack(wanted, className),
                                className,
                                advice.nameOf(Advice.Setting.STORAGE_CLASS_MAPPING)));
    }

    private String describeLack(String wantedPv, String className) {
        if (!wantedPv.isEmpty()) {
            return "PV %s is not available: provide it".formatted(wantedPv);
        }
        return className.isEmpty() || classes.containsKey(className)
                ? "no PV fits it and nothing provisions one: create a PV"
                : "its StorageClass does not exist: create it";
    }

    private boolean fits(JsonNode pv, ObjectPath path, JsonNode pvc) {
        return (VolumeBinding.refersTo(path, pv) && !VolumeBinding.isReleased(pv))
                || (VolumeBinding.isUnclaimed(pv)
                        && StorageClassMapping.storageClassOf(pv).equals(classOf(pvc))
                        && capacity(pv).compareTo(VolumeBinding.storageBytes(pvc.at("/spec/resources/requests"))) >= 0
                        && pv.at("/spec/accessModes")
                                .valueStream()
                                .toList()
                                .containsAll(pvc.at("/spec/accessModes")
                                        .valueStream()
                                        .toList()));
    }

    /** A PVC that does not mention a class gets the default one. */
    private String classOf(JsonNode pvc) {
        String named = StorageClassMapping.storageClassOf(pvc);
        return !named.isEmpty() || pvc.path("spec").has("storageClassName")
                ? named
                : classes.entrySet().stream()
                        .filter(each -> each.getValue()
                                .at("/metadata/annotations")
                                .path("storageclass.kubernetes.io/is-default-class")
                                .asBoolean())
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse("");
    }

    private static boolean isBound(JsonNode pvc) {
        return pvc.at("/status/phase").asText().equals("Bound");
    }

    private static boolean provisions(JsonNode storageClass) {
        return !storageClass.path("provisioner").asText().equals(NO_PROVISIONER);
    }

    private static BigDecimal capacity(JsonNode pv) {
        return VolumeBinding.storageBytes(pv.at("/spec/capacity"));
    }

    private static ObjectPath classPath(String name) {
        return new ObjectPath("storage.k8s.io", "v1", "storageclasses", null, name);
    }
}
