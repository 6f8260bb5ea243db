package io.davit.backup.recovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.restore.Advice;
import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.Restore;
import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.locations.Disruptions;
import io.davit.locations.command.ExecPods;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.StandardStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Has the cluster's backup operator carry out Restores, which continue if this process ends. */
public final class OperatorRestoreRunner implements RestoreRunner {

    private static final String RECOVERY_LABEL = "davit.io/recovery";
    private static final int QUIET_POLLS = 10;
    private static final int MAX_UNOBSERVED_POLLS = 240;

    private final ClusterClient api;
    private final Deployment operator;
    private final ObjectMeta metadata;
    private final LocationAccess access;
    private final Consumer<String> notices;

    /**
     * @param metadata the namespace and name of the objects that are created
     * @param notices receives the causes for which a Restore waits
     */
    public OperatorRestoreRunner(
            ClusterClient api,
            Deployment operator,
            ObjectMeta metadata,
            LocationAccess access,
            Consumer<String> notices) {
        this.api = api;
        this.operator = operator;
        this.metadata = metadata;
        this.access = access;
        this.notices = notices;
    }

    /**
     * Returns the Deployments of the backup chart. Anybody can copy its labels, so one counts only if an administrator has
     * already let it read all Secrets.
     */
    public static List<Deployment> findOperators(KubernetesClient client) {
        List<Deployment> labeled;
        try {
            labeled = client.apps()
                    .deployments()
                    .inAnyNamespace()
                    .withLabelIn("app.kubernetes.io/name", "backup", "davit-backup")
                    .list()
                    .getItems();
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) {
                throw e;
            }
            return List.of(); // A standalone application serves no Deployments.
        }
        return labeled.stream()
                .filter(each -> each.getSpec().getTemplate().getSpec().getContainers().stream()
                        .flatMap(container -> container.getEnv().stream())
                        .anyMatch(variable -> variable.getName().startsWith("DAVIT_BACKUP_")))
                .filter(each -> readsAllSecrets(client, each))
                .toList();
    }

    private static boolean readsAllSecrets(KubernetesClient client, Deployment operator) {
        return client.authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser("system:serviceaccount:%s:%s"
                                .formatted(operator.getMetadata().getNamespace(), serviceAccountOf(operator)))
                        .withNewResourceAttributes()
                        .withVerb("list")
                        .withGroup("")
                        .withResource("secrets")
                        .endResourceAttributes()
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed();
    }

    public static String serviceAccountOf(Deployment operator) {
        return Objects.requireNonNullElse(
                operator.getSpec().getTemplate().getSpec().getServiceAccountName(), "default");
    }

    @Override
    public Restore.Status run(RestoreSpecBuilder spec, Consumer<Restore.Status> listener) {
        setUp();
        return await(api.create(newRestore(spec)), listener);
    }

    private Restore newRestore(RestoreSpecBuilder spec) {
        Restore restore = new Restore();
        restore.setMetadata(new ObjectMetaBuilder()
                .withNamespace(metadata.getNamespace())
                .withGenerateName(metadata.getName() + "-")
                .addToLabels(RECOVERY_LABEL, metadata.getName())
                .build());
        restore.setSpec(
                spec.location(new LocalObjectReference(metadata.getName())).build());
        Advice.RECOVER_COMMAND.requestFor(restore);
        return restore;
    }

    @Override
    public void requirePermissions(RestoreSpecBuilder spec) {
        String remedy = "; --no-operator does not need it";
        supportingObjects().forEach(object -> DryRuns.apply(api, object, remedy));
        Restore restore = newRestore(spec);
        restore.setMetadata(metadata);
        if (!knowsStages(Objects.requireNonNull(restore.getSpec().stages()))) {
            throw new BackupException(
                    "OperatorTooOld",
                    "%s is from an earlier release, which starts clients before their dumps: upgrade it and its CRDs, or add --no-operator"
                            .formatted(Resources.describe(operator)));
        }
        DryRuns.apply(api, restore, remedy);
    }

    private boolean knowsStages(Restore.Stages stages) {
        String newestField = stages.prerequisites() == null ? "stopAfter" : "prerequisites";
        return api.read("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/restores.davit.io", ObjectNode.class)
                .path("spec")
                .findPath("stages")
                .path("properties")
                .has(stages.coveredVolumes() == null ? newestField : "coveredVolumes");
    }

    @Override
    public List<String> leftovers() {
        Stream<String> running = restores()
                .filter(restore -> !isFinished(restore.getStatus()))
                .map(restore -> "Still running %s, in the operator; delete it to cancel it"
                        .formatted(Resources.describe(restore)));
        Stream<String> granted = api.get(ClusterRoleBinding.class, null, metadata.getName()).stream()
                .map(_ -> "Still granted cluster-admin and the key, by the ClusterRoleBinding and the Secret %s/%s"
                        .formatted(metadata.getNamespace(), metadata.getName()));
        return Stream.concat(running, granted).toList();
    }

    private Stream<Restore> restores() {
        return api.list(Restore.class, metadata.getNamespace())
                .filter(restore -> metadata.getName()
                        .equals(restore.getMetadata().getLabels().get(RECOVERY_LABEL)));
    }

    private static boolean isFinished(Restore.@Nullable Status status) {
        return status != null && (status.completionTime() != null || status.failure() != null);
    }

    @Override
    public void awaitEarlierRestores(Consumer<Restore.Status> listener) {
        for (Restore restore : restores().toList()) {
            notices.accept("Continuing with " + Resources.describe(restore));
            setUp();
            await(restore, listener);
        }
    }

    @Override
    public void cleanUp() {
        api.get(ClusterRoleBinding.class, null, metadata.getName()).ifPresent(api::delete);
        api.get(BackupLocation.class, metadata.getNamespace(), metadata.getName())
                .ifPresent(api::delete);
        api.get(Secret.class, metadata.getNamespace(), metadata.getName()).ifPresent(api::delete);
    }

    private void setUp() {
        supportingObjects().forEach(object -> api.apply(object, Recovery.FIELD_MANAGER));
    }

    private List<HasMetadata> supportingObjects() {
        BackupLocation location = new BackupLocation();
        location.setMetadata(metadata);
        location.setSpec(access.spec());
        return List.of(
                new SecretBuilder()
                        .withMetadata(metadata)
                        .withData(access.secretData())
                        .build(),
                location,
                new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName(metadata.getName())
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", AccessChecker.CLUSTER_ADMIN_ROLE)
                        .addNewSubject(
                                "",
                                "ServiceAccount",
                                serviceAccountOf(operator),
                                operator.getMetadata().getNamespace())
                        .build());
    }

    /** Deletes the Restore once the listener has its result. */
    private Restore.Status await(Restore created, Consumer<Restore.Status> listener) {
        Set<String> reported = new HashSet<>();
        for (int polls = 0; ; polls++) {
            Restore restore = Disruptions.retry(() -> api.get(
                            Restore.class,
                            metadata.getNamespace(),
                            created.getMetadata().getName()))
                    .orElseThrow(() -> new BackupException("Missing", Resources.describe(created) + " was deleted"));
            Restore.Status status = restore.getStatus();
            if (status != null) {
                listener.accept(status);
                if (isFinished(status)) {
                    api.delete(restore);
                    return status;
                }
            } else if (polls == QUIET_POLLS) {
                notices.accept("waiting for %s to begin %s"
                        .formatted(Resources.describe(operator), Resources.describe(restore)));
            } else if (polls >= MAX_UNOBSERVED_POLLS) {
                api.delete(restore);
                cleanUp();
                throw new BackupException(
                        "NoOperator",
                        "%s does not respond: check that it is running and watches namespace %s"
                                .formatted(Resources.describe(operator), metadata.getNamespace()));
            }
            StandardStatus.of(restore).conditions().stream()
                    .filter(each -> each.getType().equals("Ready")
                            && each.getStatus().equals("False")
                            && !"Progressing".equals(each.getReason()))
                    .map(each -> "Waiting: " + each.getMessage())
                    .filter(reported::add)
                    .forEach(notices);
            ExecPods.sleepPollInterval();
        }
    }
}
