package io.davit.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;

/** A cluster with the backup chart's default values and an S3 server. Each application is a namespace with PVCs, and a Backup of the same name. */
record VolumeCluster(Node node, S3Server objectStore) {

    /** The warning of a transfer that could not use restic. */
    static final String FALLBACK_WARNING = "all files were sent through the API server";

    static VolumeCluster start(Node node) throws IOException, InterruptedException {
        node.start(System.getProperty("kubernetes.newest"));
        node.importImage("davit-backup");
        node.run(
                "kubectl create clusterrolebinding backup --clusterrole=cluster-admin --serviceaccount=davit:davit-backup");
        node.run("helm install davit-backup charts/backup --namespace davit --create-namespace --wait");
        return new VolumeCluster(node, S3Server.start(node));
    }

    /** @param volumes the source's field of that name */
    void createApplication(String name, String volumes) throws IOException, InterruptedException {
        node.apply("""
                {apiVersion: v1, kind: Namespace, metadata: {name: %1$s}}
                ---
                apiVersion: davit.io/v1
                kind: Backup
                metadata: {name: %1$s}
                spec:
                  locationRef: {name: offsite}
                  sources: [{namespaces: [%1$s], resources: [persistentvolumeclaims], volumes: %2$s}]
                """.formatted(name, volumes));
    }

    /** Creates a bound PVC, and returns its directory. */
    Path createPvc(String namespace, String name) throws IOException, InterruptedException {
        Path directory = reserveVolume(namespace, name);
        node.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {namespace: %s, name: %s}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(namespace, name));
        node.run("kubectl wait --namespace %s pvc/%s --for jsonpath={.status.phase}=Bound --timeout 2m"
                .formatted(namespace, name));
        return directory;
    }

    /** Creates the volume of a future PVC, and returns its directory. */
    Path reserveVolume(String namespace, String pvcName) throws IOException, InterruptedException {
        Path directory = node.provisionVolume(namespace + "-" + pvcName);
        node.run("kubectl patch pv %1$s-%2$s --patch 'spec: {claimRef: {namespace: %1$s, name: %2$s}}'"
                .formatted(namespace, pvcName));
        return directory;
    }

    /** Returns the status of a run, which must be complete and verified. */
    JsonNode backUp(String application, String run) throws IOException, InterruptedException {
        JsonNode status =
                runToCompletion("BackupRun", application + "-" + run, "backupRef: {name: %s}".formatted(application));
        assertThat(status.path("progress").asString()).as("%s", status).isEqualTo("verified");
        return status;
    }

    /** Returns the final status of a Restore into another namespace. */
    JsonNode restore(String application, String target) throws IOException, InterruptedException {
        return runToCompletion(
                "Restore",
                target,
                "backup: %1$s, locationRef: {name: offsite}, namespaceMapping: {%1$s: %2$s}"
                        .formatted(application, target));
    }

    private JsonNode runToCompletion(String kind, String name, String spec) throws IOException, InterruptedException {
        node.apply("{apiVersion: davit.io/v1, kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(kind, name, spec));
        node.run("""
                for attempt in $(seq 25); do
                  ! kubectl wait %1$s --for jsonpath={.status.completionTime} --timeout 20s || exit 0
                  [ -z "$(kubectl get %1$s -o jsonpath={.status.failure})" ] || break
                done
                kubectl get %1$s -o yaml; exit 1
                """.formatted(kind + "/" + name));
        return node.get(kind + "/" + name).path("status");
    }

    /** Returns how many bytes a server on the node has read from sockets and files. */
    long bytesRead(String program) throws IOException, InterruptedException {
        return Long.parseLong(node.run("sed -n 's/^rchar: //p' /proc/$(cat /run/%s.pid)/io".formatted(program))
                .strip());
    }

    void assertSameFiles(Path original, Path copy) throws IOException, InterruptedException {
        node.run("diff --recursive --brief %s %s".formatted(Terminal.quote(original), Terminal.quote(copy)));
    }
}
