package io.davit.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.discovery.Health;
import io.davit.app.server.RunningServer;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class UpCommandTest {

    private static final String POD_MANIFEST = """
            apiVersion: v1
            kind: Pod
            metadata: {name: web, namespace: default}
            spec: {containers: [{name: main, image: web}]}
            """;

    @TempDir
    Path data;

    @Test
    void createsDefaultObjectsBeforeReady() {
        try (RunningServer runningServer = startServer("--nodes=2");
                KubernetesClient client = client(runningServer)) {
            assertThat(runningServer.awaitReady()).isEmpty();

            assertThat(client.nodes().list().getItems()).hasSize(2);
            assertThat(client.resource(manifest("ServiceAccount", "default")).get())
                    .isNotNull();
            assertThat(client.resource(manifest("ConfigMap", "kube-root-ca.crt"))
                            .get())
                    .isNotNull();
            assertThat(client.storage().v1().storageClasses().list().getItems()).hasSize(1);
            assertThat(client.rbac().clusterRoles().withName("admin").get().getRules())
                    .anyMatch(rule -> rule.getResources().contains("pods")
                            && rule.getVerbs().contains("get"));
            assertThat(client.apiextensions()
                            .v1()
                            .customResourceDefinitions()
                            .withName("backups.davit.io")
                            .get())
                    .isNotNull();
            assertThat(runningServer.server().health().results())
                    .contains(new Health.Result("poststarthook/start-controllers", "readyz", true));
        }
    }

    @Tag("slow")
    @Test
    void serviceAccountAdmissionDoesNotDependOnControllers() {
        try (RunningServer runningServer = startServer("--controllers=", "--nodes=0", "--backup-dir=none");
                KubernetesClient client = client(runningServer)) {
            assertThat(runningServer.awaitReady()).isEmpty();
            assertThatThrownBy(() -> client.resource(POD_MANIFEST).create())
                    .hasMessageContaining("serviceaccount \"default\" not found");

            client.resource(manifest("ServiceAccount", "default")).create();

            assertThat(((Pod) client.resource(POD_MANIFEST).create()).getSpec().getVolumes())
                    .singleElement()
                    .matches(volume -> volume.getName().startsWith("kube-api-access-"));
        }
    }

    @Test
    void expandsLocalVolumeIfStorageClassAllowsExpansion() {
        try (RunningServer runningServer =
                        startServer("--controllers=persistentvolume-binder-controller", "--backup-dir=none");
                KubernetesClient client = client(runningServer)) {
            assertThat(runningServer.awaitReady()).isEmpty();
            client.storage()
                    .v1()
                    .storageClasses()
                    .withName("local")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"allowVolumeExpansion\": true}");
            for (String size : List.of("1Gi", "2Gi")) {
                client.resource(manifest("PersistentVolumeClaim", "data")
                                + "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}"
                                        .formatted(size))
                        .serverSideApply();
                PersistentVolumeClaim claim = client.persistentVolumeClaims()
                        .inNamespace("default")
                        .withName("data")
                        .waitUntilCondition(
                                it -> new Quantity(size)
                                        .equals(it.getStatus().getCapacity().get("storage")),
                                1,
                                TimeUnit.MINUTES);

                assertThat(client.persistentVolumes()
                                .withName(claim.getSpec().getVolumeName())
                                .get()
                                .getSpec()
                                .getCapacity())
                        .containsEntry("storage", new Quantity(size));
            }
        }
    }

    private RunningServer startServer(String... flags) {
        UpCommand up = new UpCommand();
        Stream<String> common = Stream.of("--in-memory", "--port=0", "--load-balancer-range=none", "--data=" + data);
        var _ = new CommandLine(up)
                .parseArgs(Stream.concat(common, Stream.of(flags)).toArray(String[]::new));
        return up.start().server();
    }

    private static KubernetesClient client(RunningServer runningServer) {
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(runningServer.kubeconfig().toFile()))
                .build();
    }

    private static String manifest(String kind, String name) {
        return "apiVersion: v1\nkind: %s\nmetadata: {name: %s, namespace: default}\n".formatted(kind, name);
    }
}
