package io.davit.operator.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The same edits on kube-apiserver, without controllers. */
@Tag("e2e")
class ConflictingFieldsOnKubernetesTest extends ConflictingFieldsTests {

    private static final String CONTROL_PLANE_SCRIPT = "../../../operators/e2e/src/test/sh/control-plane";

    @TempDir
    static Path directory;

    private static KubernetesClient client;

    ConflictingFieldsOnKubernetesTest() {
        super(new TestNamespace(client));
    }

    @BeforeAll
    static void startKubernetes() throws Exception {
        run(CONTROL_PLANE_SCRIPT, "up", directory.toString(), "--bare");
        client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(Files.readString(directory.resolve("kubeconfig"))))
                .withKubernetesSerialization(new KubernetesJson().serialization())
                .build();
        CrdGenerator.of(List.of(Site.class)).forEach(crd -> TestServer.installCrd(client, crd));
    }

    @AfterAll
    static void stopKubernetes() throws Exception {
        run(CONTROL_PLANE_SCRIPT, "down", directory.toString());
        client.close();
    }

    private static void run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = String.join("\n", process.inputReader().lines().toList());
        assertThat(process.waitFor()).as(output).isZero();
    }
}
