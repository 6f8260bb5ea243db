package io.davit.backup.application;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.locations.command.PodContainer;
import io.davit.locations.command.RunningCommand;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The pods, PVCs and Backup of a test's namespace, in which the operator has the role that the guide prescribes. */
record Workload(TestCluster cluster, KubernetesClient client) {

    void grantRole(String role) {
        cluster.apply("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: davit-%1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %1$s}
                subjects: [{kind: Group, apiGroup: rbac.authorization.k8s.io, name: 'system:serviceaccounts:default'}]
                """.formatted(role));
    }

    /** Starts a pod with the label {@code app: shop} that mounts a new PVC of the same name at {@code /data}. */
    void createPvcAndStartPod(String name, String pvcMetadata, String pvcSpec) {
        cluster.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s, %s}
                spec: {resources: {requests: {storage: 1Mi}}, %s}
                """.formatted(name, pvcMetadata, pvcSpec));
        startPodWithPvc(name);
    }

    void startPodWithPvc(String name) {
        cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %1$s, labels: {app: shop}}
                spec:
                  terminationGracePeriodSeconds: 0
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %1$s}}]
                  containers: [{name: app, image: app, volumeMounts: [{name: data, mountPath: /data}]}]
                """.formatted(name));
        awaitPod(name);
    }

    void awaitPod(String name) {
        client.pods().inNamespace(cluster.namespace()).withName(name).waitUntilReady(1, TimeUnit.MINUTES);
    }

    String exec(String pod, String script) {
        return exec(pod, "app", script);
    }

    String exec(String pod, String containerName, String script) {
        PodContainer container = new PodContainer(cluster.namespace(), pod, containerName);
        try (RunningCommand running = RunningCommand.start(client, container, List.of("sh", "-c", script), false)) {
            return new String(running.output().readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Backup createBackup(String name, String spec) {
        return cluster.apply("""
                apiVersion: davit.io/v1
                kind: Backup
                metadata: {name: %s}
                spec: {%s}
                """.formatted(name, spec));
    }

    /** Creates a Backup and a BackupRun with this name. */
    BackupRun backUp(String name, String spec) {
        createBackup(name, spec);
        return cluster.apply("""
                apiVersion: davit.io/v1
                kind: BackupRun
                metadata: {name: %1$s}
                spec: {backupRef: {name: %1$s}}
                """.formatted(name));
    }

    BackupRun.Status awaitFinished(BackupRun run) {
        return client.resource(run)
                .waitUntilCondition(
                        each -> each.getStatus() != null
                                && (each.getStatus().completionTime() != null
                                        || each.getStatus().failure() != null),
                        2,
                        TimeUnit.MINUTES)
                .getStatus();
    }
}
