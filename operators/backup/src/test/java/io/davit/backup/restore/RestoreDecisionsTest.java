package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.TestSpecs;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.FieldDiff;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreDecisionsTest {

    private static JsonNode json(String text) {
        return ObjectJson.parseNode(text);
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, Fail, CREATE",
        "true, true, Fail, KEEP",
        "true, true, Recreate, KEEP",
        "true, false, Skip, SKIP",
        "true, false, Update, UPDATE",
        "true, false, Recreate, RECREATE",
        "true, false, Fail, REFUSE"
    })
    void appliesConflictPolicyOnlyToDifferingObjects(
            boolean present, boolean equal, ConflictPolicy policy, Action action) {
        assertThat(RestorePlanner.chooseAction(present, equal, policy)).isEqualTo(action);
    }

    @Test
    void restoresBackupResourcesOnlyInAFullRestore() {
        ObjectPath backup = new ObjectPath("davit.io", "v1", "backups", "shop", "nightly");

        assertThat(filterForNamespaces(null).includes(backup)).isTrue();
        assertThat(filterForNamespaces(List.of("shop")).includes(backup)).isFalse();
        assertThat(filterForNamespaces(List.of("shop")).includes(new ObjectPath("", "v1", "secrets", "shop", "login")))
                .isTrue();
    }

    private static RestoreFilter filterForNamespaces(@Nullable List<String> namespaces) {
        return RestoreFilter.of(TestSpecs.restoreSpec(
                "nightly", null, null, namespaces, null, null, null, null, ConflictPolicy.Skip, null, null, false));
    }

    @Test
    void neverRecreatesObjectsWhoseDeletionCascades() {
        RestoreFilter restoreFilter = RestoreFilter.of(TestSpecs.restoreSpec(
                "nightly",
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                ConflictPolicy.Recreate,
                Map.of("secrets", ConflictPolicy.Fail),
                null,
                false));

        assertThat(restoreFilter.objectConflictPolicy("deployments.apps")).isEqualTo(ConflictPolicy.Recreate);
        assertThat(restoreFilter.objectConflictPolicy("secrets")).isEqualTo(ConflictPolicy.Fail);
        for (String holder : List.of(
                "namespaces",
                "persistentvolumeclaims",
                "customresourcedefinitions.apiextensions.k8s.io",
                "serviceaccounts",
                "clusterrolebindings.rbac.authorization.k8s.io")) {
            assertThat(restoreFilter.objectConflictPolicy(holder)).isEqualTo(ConflictPolicy.Update);
        }
    }

    @Test
    void onlyAnExplicitPolicyOverwritesData() {
        RestoreFilter restoreFilter = RestoreFilter.of(TestSpecs.restoreSpec(
                "nightly",
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                ConflictPolicy.Recreate,
                Map.of("commands", ConflictPolicy.Update),
                null,
                false));

        assertThat(restoreFilter.dataConflictPolicy(new DataPath(DataPath.VOLUMES_KIND, "shop", "data")))
                .isEqualTo(ConflictPolicy.Skip);
        assertThat(restoreFilter.dataConflictPolicy(new DataPath(DataPath.COMMANDS_KIND, "shop", "data")))
                .isEqualTo(ConflictPolicy.Update);
    }

    @Test
    void filtersPvcDataByLabelSelector() {
        LabelSelector web = new LabelSelector(List.of(), Map.of("app", "web"));
        RestoreFilter restoreFilter = RestoreFilter.of(TestSpecs.restoreSpec(
                "nightly", null, null, null, null, web, null, null, ConflictPolicy.Skip, null, null, false));
        Set<String> restored = Set.of("persistentvolumeclaims/shop/files");

        assertThat(restoreFilter.includes(new DataPath(DataPath.VOLUMES_KIND, "shop", "files"), restored))
                .isTrue();
        assertThat(restoreFilter.includes(new DataPath(DataPath.VOLUMES_KIND, "shop", "others"), restored))
                .isFalse();
        assertThat(restoreFilter.includes(new DataPath(DataPath.COMMANDS_KIND, "shop", "files"), restored))
                .isFalse();
    }

    @Test
    void diffsShowFieldsAndValuesButRedactSecrets() {
        JsonNode backup = json("{\"spec\":{\"replicas\":3,\"names\":[\"a\",\"b\"]},\"same\":1.0}");
        JsonNode existing = json("{\"spec\":{\"replicas\":2,\"names\":[\"a\",\"c\"],\"more\":{}},\"same\":1}");

        assertThat(FieldDiff.diff(backup, existing, false))
                .containsExactly(
                        "spec.more (0 fields, was nothing)", "spec.names[1] (c, was b)", "spec.replicas (2, was 3)");
        assertThat(FieldDiff.diff(backup, existing, true))
                .containsExactly("spec.more", "spec.names[1]", "spec.replicas");
    }

    @Test
    void skipsFinishedWorkloads() {
        assertThat(FinishedObjects.skipReason("pods", json("{\"status\":{\"phase\":\"Succeeded\"}}")))
                .contains("finished");
        assertThat(FinishedObjects.skipReason("pods", json("{\"status\":{\"phase\":\"Running\"}}")))
                .isEmpty();
        assertThat(FinishedObjects.skipReason(
                        "pods", json("{\"metadata\":{\"ownerReferences\":[{\"kind\":\"Job\"}]}}")))
                .contains("Job");
        assertThat(FinishedObjects.skipReason(
                        "jobs.batch",
                        json("{\"status\":{\"conditions\":[{\"type\":\"Complete\",\"status\":\"True\"}]}}")))
                .contains("finished");
        assertThat(FinishedObjects.skipReason(
                        "secrets", json("{\"metadata\":{\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"}}")))
                .contains("deleted");
    }

    /** Whatever a cluster sets in an object, it never counts as a difference. */
    @Test
    void serverPopulatedFieldsDoNotConflict() {
        Random random = new Random(42);
        for (int i = 0; i < 100; i++) {
            ObjectNode service = randomService(random);
            ObjectNode again = randomService(random);
            for (ObjectNode each : List.of(service, again)) {
                ServerPopulatedFields.removeCommonFields(each);
                ServerPopulatedFields.removeResourceSpecific("services", each);
                each.remove(ServerPopulatedFields.STATUS_FIELD);
            }
            assertThat(FieldDiff.diff(service, again, false)).isEmpty();
        }
    }

    private static ObjectNode randomService(Random random) {
        ObjectNode service = (ObjectNode) json("""
                {"metadata":{"name":"web","labels":{"app":"web"}},"spec":{"type":"NodePort","ports":[{"port":80}]}}""");
        ObjectNode metadata = service.withObject("/metadata");
        for (String field : List.of("uid", "resourceVersion", "creationTimestamp", "generation")) {
            if (random.nextBoolean()) {
                metadata.put(field, random.nextInt());
            }
        }
        if (random.nextBoolean()) {
            service.withObject("/spec").put("clusterIP", "10.0.0." + random.nextInt(255));
            ((ObjectNode) service.path("spec").path("ports").get(0)).put("nodePort", 30_000 + random.nextInt(99));
        }
        if (random.nextBoolean()) {
            service.withObject("/status").put("loadBalancer", random.nextInt());
            metadata.putArray("finalizers").add("foregroundDeletion");
        }
        return service;
    }

    @Test
    void restoresOnlyPreProvisionedVolumeSnapshots() {
        String snapshots = "volumesnapshots.snapshot.storage.k8s.io";

        assertThat(FinishedObjects.skipReason(
                        snapshots, json("{\"spec\":{\"source\":{\"persistentVolumeClaimName\":\"a\"}}}")))
                .contains("new snapshot");
        assertThat(FinishedObjects.skipReason(
                        snapshots, json("{\"spec\":{\"source\":{\"volumeSnapshotContentName\":\"a\"}}}")))
                .isEmpty();
    }

    @Test
    void removesGitOpsTrackingMetadataOnNamespaceMapping() {
        ObjectNode object = (ObjectNode) json("""
                {"metadata": {"annotations": {"argocd.argoproj.io/tracking-id": "shop:/Service:shop/web"}, "labels": {
                  "kustomize.toolkit.fluxcd.io/namespace": "flux-system", "kustomize.toolkit.fluxcd.io/name": "apps",
                  "helm.toolkit.fluxcd.io/namespace": "shop", "app.kubernetes.io/instance": "shop"}}}""");

        new NamespaceMapping(Map.of("shop", "copy")).apply("services", object);

        assertThat(object).isEqualTo(json("""
                {"metadata": {"labels": {"helm.toolkit.fluxcd.io/namespace": "copy", "app.kubernetes.io/instance": "shop"}}}"""));
    }
}
