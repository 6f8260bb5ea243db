package io.davit.backup.drill;

import io.davit.crds.backup.Restore;
import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.locations.command.ExecPods;
import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One drill's use of a scratch namespace. Its NetworkPolicy is created first and deleted last, so it also keeps other
 * drills out, and marks what a crash has left behind. Only objects with the drill's label are ever deleted.
 */
public final class ScratchNamespace implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ScratchNamespace.class);
    private static final String GRANT_LABEL = "davit.io/drills";
    private static final String GRANT_VALUE = "allowed";

    /** Holds the UID of the Restore. */
    private static final String DRILL_LABEL = "davit.io/drill";

    private static final String POLICY_NAME = "davit-drill";
    private static final int MAX_DELETION_POLLS = 600;

    private final KubernetesClient client;
    private final String name;
    private final String restoreUid;

    private ScratchNamespace(KubernetesClient client, String name, String restoreUid) {
        this.client = client;
        this.name = name;
        this.restoreUid = restoreUid;
    }

    /** Takes the namespace, and deletes what an earlier attempt has left. */
    static ScratchNamespace acquire(KubernetesClient client, String name, String restoreUid) {
        Namespace namespace = client.namespaces().withName(name).get();
        if (namespace == null
                || !GRANT_VALUE.equals(namespace.getMetadata().getLabels().get(GRANT_LABEL))) {
            throw new BackupException(
                    "NotGranted",
                    "namespace %1$s is not set aside for drills: create it, and run kubectl label namespace %1$s %2$s=%3$s --field-manager=davit-admin"
                            .formatted(name, GRANT_LABEL, GRANT_VALUE));
        }
        AccessChecker access = new AccessChecker(client);
        if (!access.hasAllPermissions(name)) {
            throw access.forbiddenException("run drills in namespace " + name, AccessChecker.CLUSTER_ADMIN_ROLE, name);
        }
        ScratchNamespace scratch = new ScratchNamespace(client, name, restoreUid);
        scratch.createPolicy();
        scratch.deleteContents();
        return scratch;
    }

    /** Cleans up after the drills whose Restore has finished or was deleted. */
    public static void cleanUpAbandoned(KubernetesClient client, ClusterClient api, Predicate<Restore> isFinished) {
        for (NetworkPolicy policy : client.resources(NetworkPolicy.class)
                .inAnyNamespace()
                .withLabel(DRILL_LABEL)
                .list()
                .getItems()) {
            String uid = policy.getMetadata().getLabels().getOrDefault(DRILL_LABEL, "");
            ScratchNamespace scratch =
                    new ScratchNamespace(client, policy.getMetadata().getNamespace(), uid);
            try {
                if (api.list(Restore.class, null)
                                .filter(restore ->
                                        uid.equals(restore.getMetadata().getUid()))
                                .allMatch(isFinished)
                        && scratch.requestDeletion().isEmpty()) {
                    api.delete(policy);
                }
            } catch (KubernetesClientException e) {
                LOG.warn("Could not clean up the drill in namespace {}: {}", scratch.name, FailureCause.describe(e));
            }
        }
    }

    String name() {
        return name;
    }

    /** Returns the metadata of an object that is deleted with the drill. */
    ObjectMeta metadata(String objectName) {
        return new ObjectMetaBuilder()
                .withNamespace(name)
                .withName(objectName)
                .withLabels(labels())
                .build();
    }

    /** Returns the metadata of a pod that is under the drill's NetworkPolicy, and is deleted with the drill. */
    ObjectMeta isolate(ObjectMeta pod) {
        return pod.edit()
                .addToLabels(labels())
                // A sidecar would wait for the network, and bring a token.
                .addToLabels("sidecar.istio.io/inject", "false")
                .addToAnnotations("linkerd.io/inject", "disabled")
                .build();
    }

    Map<String, String> labels() {
        return Map.of(DRILL_LABEL, restoreUid);
    }

    private void createPolicy() {
        NetworkPolicy existing = client.resources(NetworkPolicy.class)
                .inNamespace(name)
                .withName(POLICY_NAME)
                .get();
        NetworkPolicy desired = new NetworkPolicyBuilder()
                .withMetadata(metadata(POLICY_NAME))
                .withSpec(NetworkProbe.policyFor(labels()))
                .build();
        if (existing == null) {
            client.resource(desired).create();
        } else if (restoreUid.equals(existing.getMetadata().getLabels().get(DRILL_LABEL))) {
            client.resource(desired).update();
        } else {
            throw new Waiting("InUse", "another drill holds NetworkPolicy %s/%s".formatted(name, POLICY_NAME));
        }
    }

    /** NetworkPolicies are additive, so the drill's denies nothing that another allows. */
    void requireIsolated(Map<String, String> podLabels) {
        for (NetworkPolicy policy :
                client.resources(NetworkPolicy.class).inNamespace(name).list().getItems()) {
            NetworkPolicySpec spec = policy.getSpec();
            if (!policy.getMetadata().getName().equals(POLICY_NAME)
                    && !(spec.getIngress().isEmpty() && spec.getEgress().isEmpty())
                    && (spec.getPodSelector() == null || LabelSelectors.matches(spec.getPodSelector(), podLabels))) {
                throw new BackupException(
                        "NotIsolated",
                        "NetworkPolicy %s/%s would allow traffic of the checks: exclude pods with the label %s from it"
                                .formatted(name, policy.getMetadata().getName(), DRILL_LABEL));
            }
        }
    }

    /** Returns the objects that still existed. */
    private List<HasMetadata> requestDeletion() {
        List<HasMetadata> found = new ArrayList<>();
        for (Class<? extends HasMetadata> kind :
                List.<Class<? extends HasMetadata>>of(Job.class, Pod.class, PersistentVolumeClaim.class)) {
            found.addAll(client.resources(kind)
                    .inNamespace(name)
                    .withLabels(labels())
                    .list()
                    .getItems());
        }
        found.stream()
                .filter(object -> !object.isMarkedForDeletion())
                .forEach(object -> client.resource(object).delete());
        return found;
    }

    private void deleteContents() {
        Set<String> volumes = new TreeSet<>();
        for (int polls = 0; ; polls++) {
            List<HasMetadata> left = requestDeletion();
            for (HasMetadata object : left) {
                if (object instanceof PersistentVolumeClaim pvc && pvc.getSpec().getVolumeName() != null) {
                    volumes.add(pvc.getSpec().getVolumeName());
                }
            }
            volumes.removeIf(
                    volume -> client.persistentVolumes().withName(volume).get() == null);
            if (left.isEmpty() && volumes.isEmpty()) {
                return;
            }
            if (polls == MAX_DELETION_POLLS) {
                throw new BackupException(
                        "CleanupFailed",
                        "the drill's %s is not being deleted: check its finalizers and its provisioner"
                                .formatted(
                                        left.isEmpty()
                                                ? "PV " + volumes.iterator().next()
                                                : Resources.describe(left.getFirst())));
            }
            ExecPods.sleepPollInterval();
        }
    }

    /** A canceled drill is left to {@link #cleanUpAbandoned}. */
    @Override
    public void close() {
        if (!Thread.currentThread().isInterrupted()) {
            deleteContents();
            client.resources(NetworkPolicy.class)
                    .inNamespace(name)
                    .withName(POLICY_NAME)
                    .delete();
        }
    }
}
