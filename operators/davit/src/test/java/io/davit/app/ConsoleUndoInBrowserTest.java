package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Undoing a deletion in the console gives a working object, or says what cannot come back. */
class ConsoleUndoInBrowserTest extends ConsoleBrowserTestBase {

    private static final String SHOP = "/api/v1/namespaces/shop/";

    @Test
    void runsAJobAgain() {
        String path = "/apis/batch/v1/namespaces/shop/jobs/report";
        apply("""
                {apiVersion: batch/v1, kind: Job, metadata: {name: report, namespace: shop},
                 spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app, command: [sleep, 1d]}]}}}}
                """);

        assertThat(deleteAndReviewUndo("jobs.batch", path)).contains("a task such as a Job runs again");
        save();

        await(() -> get(path).at("/status/active").asInt(0) == 1);
        assertThat(get(path).findValuesAsString("controller-uid"))
                .containsOnly(get(path).at("/metadata/uid").asString());
    }

    @Test
    void bindsAClaimToItsRetainedVolume() {
        String path = createBoundClaim("kept", "Retain");

        assertThat(deleteAndReviewUndo("persistentvolumeclaims", path)).contains("kept is bound to the claim again");
        browser.checkAccessibility("undo-claim");
        save();

        awaitBound(path);
        assertThat(get(path).at("/spec/volumeName").asString()).isEqualTo("kept");
    }

    @Test
    void givesAClaimAnotherVolumeIfItsDataIsGone() {
        String path = createBoundClaim("lost", "Delete");

        assertThat(deleteAndReviewUndo("persistentvolumeclaims", path)).contains("lost and its data do not come back");
        save();

        createVolume("spare", "lost", "Retain");
        awaitBound(path);
        assertThat(get(path).at("/spec/volumeName").asString()).isEqualTo("spare");
    }

    @Test
    void tellsATenantThatItCannotSeeTheVolume(@TempDir Path directory) {
        String path = createBoundClaim("hidden", "Retain");

        signedInWith(createUser(directory, "tom", "edit"), () -> {
            assertThat(deleteAndReviewUndo("persistentvolumeclaims", path))
                    .contains("You cannot read the volume hidden");
            browser.click("dialog button", "Cancel");
        });
    }

    @Test
    void keepsFinalizersAndLivingOwnersAndNamesTheOthers() {
        String path = SHOP + "configmaps/child";
        apply(configMap("living", "{}"));
        apply(configMap("replaced", "{}"));
        long revision = apply(configMap("child", "{a: b}")
                .replace(
                        "metadata: {",
                        "metadata: {finalizers: [example.com/cleanup], ownerReferences: [%s, %s], "
                                .formatted(referenceTo("living"), referenceTo("replaced"))));
        patch(path, "{'metadata': {'finalizers': null}}");
        delete(path);
        delete(SHOP + "configmaps/replaced");
        apply(configMap("replaced", "{}"));

        assertThat(reviewRestore("configmaps/shop/child", revision))
                .contains("Its finalizers come back (example.com/cleanup)", "Its owner ConfigMap replaced was deleted")
                .doesNotContain("living");
        save();

        assertThat(get(path).at("/metadata/ownerReferences").findValuesAsString("name"))
                .containsExactly("living");
        assertThat(get(path).at("/metadata/finalizers/0").asString()).isEqualTo("example.com/cleanup");
    }

    @Test
    void restoresAServiceWhoseAddressIsTaken() {
        String service =
                "{apiVersion: v1, kind: Service, metadata: {name: %s, namespace: shop}, spec: {clusterIP: '%s', ports: [{port: 80}]}}";
        long revision = apply(service.formatted("first", ""));
        String address = get(SHOP + "services/first").at("/spec/clusterIP").asString();
        delete(SHOP + "services/first");
        apply(service.formatted("second", address));

        assertThat(reviewRestore("services/shop/first", revision)).contains("a new cluster IP");
        save();

        assertThat(get(SHOP + "services/first").at("/spec/clusterIP").asString())
                .isNotBlank()
                .isNotEqualTo(address);
    }

    @Test
    void schedulesAPodAgainWithoutTheRequirementsThatTheServerAdded() {
        String path = SHOP + "pods/spread";
        apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: spread, namespace: shop, labels: {app: spread, tier: web}},
                 spec: {terminationGracePeriodSeconds: 0, containers: [{name: app, image: app}],
                   affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
                     {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: spread}}, matchLabelKeys: [tier]}]}}}}
                """);
        await(() -> get(path).at("/status/phase").asString().equals("Running"));

        deleteAndReviewUndo("pods", path);
        save();

        await(() -> get(path).at("/status/phase").asString().equals("Running"));
    }

    /** Returns the notes of the review. */
    private static String deleteAndReviewUndo(String kind, String path) {
        JsonNode metadata = get(path).path("metadata");
        delete(path);
        return reviewRestore(
                kind + "/shop/" + metadata.path("name").asString(),
                Long.parseLong(metadata.path("resourceVersion").asString()));
    }

    private static String reviewRestore(String object, long revision) {
        browser.navigateTo("object/" + object + "?at=" + revision);
        browser.click(".heading button", "Restore this state");
        browser.awaitText("dialog", "accepted this in a dry run");
        return browser.innerText("dialog .notes");
    }

    private static String createBoundClaim(String name, String reclaimPolicy) {
        createVolume(name, name, reclaimPolicy);
        apply("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %1$s, namespace: shop},
                 spec: {storageClassName: %1$s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """.formatted(name));
        String path = SHOP + "persistentvolumeclaims/" + name;
        awaitBound(path);
        return path;
    }

    private static void createVolume(String name, String storageClass, String reclaimPolicy) {
        apply("""
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %1$s},
                 spec: {storageClassName: %2$s, persistentVolumeReclaimPolicy: %3$s, accessModes: [ReadWriteOnce],
                        capacity: {storage: 1Gi}, csi: {driver: disks.example.com, volumeHandle: %1$s}}}
                """.formatted(name, storageClass, reclaimPolicy));
    }

    private static void awaitBound(String claim) {
        await(() -> get(claim).at("/status/phase").asString().equals("Bound"));
    }

    private static String referenceTo(String configMap) {
        return "{apiVersion: v1, kind: ConfigMap, name: %s, uid: '%s'}"
                .formatted(
                        configMap,
                        get(SHOP + "configmaps/" + configMap)
                                .at("/metadata/uid")
                                .asString());
    }
}
