package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static io.davit.e2e.kubernetes.Node.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged chart of all operators on the newest tested Kubernetes, with enough data to fill an operator's heap if it were not streamed. */
class UmbrellaChartIT extends BundledOperatorsContract {

    private static final String CHART = Checkout.artifactPath("davit-operators", "tgz");

    @Override
    String kubernetesVersion() {
        return System.getProperty("kubernetes.newest");
    }

    @Override
    void install() throws IOException, InterruptedException {
        node.run(Guide.readPage("install.md")
                .commandContaining("helm install davit charts/operators")
                .replace("charts/operators", CHART));
    }

    @Override
    void configurePolicies(String values) throws IOException, InterruptedException {
        node.run("helm upgrade davit %s --namespace davit --reuse-values --wait --values %s"
                .formatted(CHART, node.writeTempFile("admission-webhooks:\n" + values.indent(2))));
    }

    @Override
    String backupServiceAccount() {
        return "davit:davit-backup";
    }

    @Override
    int volumeMegabytes() {
        return 200;
    }

    /** Runs before the operators get any work. The kubelet samples every 10 to 20 seconds. */
    @Test
    @Order(1)
    void reportsTheMemoryOfTheIdleOperators() throws Exception {
        String report = await().pollDelay(Duration.ofSeconds(20))
                .atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .until(() -> PodMemory.report(node, "davit"), lines -> !lines.contains("working set 0 MiB"));

        System.out.print(report);
        Files.writeString(Path.of("target/bundled-memory.txt"), report);
        assertThat(report).contains("backup", "etcd-snapshot", "hpa", "admission-webhooks");
    }

    /** These are also 150 MB of changes for the etcd operator to record. */
    @Test
    @Order(40)
    void backsUp150MegabytesOfSecrets() throws Exception {
        node.run("kubectl create namespace releases");
        Random random = new Random(1);
        for (int batch = 0; batch < 10; batch++) {
            String secrets = IntStream.range(batch * 100, (batch + 1) * 100)
                    .mapToObj(number -> secretManifest(number, random))
                    .collect(Collectors.joining("\n"));
            node.run("kubectl create --validate=false --namespace releases -f " + node.writeTempFile(secrets));
        }
        node.apply(Guide.readPage("backup.md")
                .yamlContaining("kind: Backup\n")
                .replace("nightly", "releases")
                .replace("source: shop", "source: releases"));

        runBackup("releases");

        node.run("kubectl delete namespace releases");
    }

    private static String secretManifest(int number, Random random) {
        byte[] release = new byte[150_000];
        random.nextBytes(release);
        return """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "release-%d"}, "data": {"release": "%s"}}""".formatted(number, Base64.getEncoder().encodeToString(release));
    }

    /** With this PATH, the container runtime does not find {@code sh}, as in a distroless image. */
    @Test
    @Order(45)
    void warnsWhenBackupCommandContainerHasNoShell() throws Exception {
        node.run("""
                kubectl create namespace distroless
                kubectl --namespace distroless create rolebinding davit-edit --clusterrole=edit --serviceaccount=%s
                kubectl --namespace distroless create deployment app --image nginx:1.29 --replicas 0 -- /bin/sleep 3600
                kubectl --namespace distroless set env deployment/app PATH=/none
                kubectl --namespace distroless scale deployment/app --replicas 1
                kubectl --namespace distroless rollout status deployment/app --timeout 3m
                """.formatted(backupServiceAccount()));
        node.apply(withOffsiteLocation("""
                apiVersion: davit.io/v1
                kind: Backup
                metadata: {name: distroless}
                spec:
                  sources:
                  - command:
                      name: greeting
                      namespace: distroless
                      podSelector: {matchLabels: {app: app}}
                      dump: [/bin/echo, hello]
                      restore: [/bin/tee, /dev/shm/dump]
                """));

        runBackup("distroless");
        node.apply(withOffsiteLocation("""
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: distroless}
                spec:
                  backup: distroless
                  conflictPolicies: {commands: Update}
                """));
        node.awaitCondition("restore/distroless", "Ready");

        assertThat(node.get("backuprun/distroless-1").at("/status/warnings").toString())
                .contains("has no sh, so the output may be truncated");
        assertThat(node.get("restore/distroless").at("/status/warnings").toString())
                .contains("has no sh, so the input may be truncated");
        assertThat(node.run("kubectl --namespace distroless exec deployment/app -- /bin/cat /dev/shm/dump"))
                .isEqualToIgnoringWhitespace("hello");
        node.run("kubectl delete namespace distroless --wait=false");
    }

    @Test
    @Order(95)
    @Tag("main-job")
    void controlPlaneChartPersistsObjectsAcrossRestart() throws Exception {
        node.importImage("davit");
        node.provisionVolume("blue");
        node.run(Guide.readPage("install.md")
                        .commandContaining("helm install blue")
                        .replace("charts/control-plane", Checkout.artifactPath("davit-control-plane", "tgz"))
                + " --set persistence.size=1Gi --wait");
        String kubeconfig = node.writeTempFile("");
        node.run("kubectl --namespace clusters wait secret/blue-kubeconfig --for create");
        node.run("kubectl --namespace clusters wait secret/blue-kubeconfig --for jsonpath={.data.kubeconfig}");
        node.run("kubectl --namespace clusters get secret blue-kubeconfig -o jsonpath={.data.kubeconfig} | base64 -d >"
                + kubeconfig);
        String kubectl = "kubectl --kubeconfig %s --server https://%s --tls-server-name blue.clusters.svc "
                .formatted(
                        kubeconfig,
                        node.get("service/blue --namespace clusters")
                                .at("/spec/clusterIP")
                                .asString());
        eventually(() -> node.run(kubectl + "get namespace default"));
        node.run(kubectl + "create deployment web --image nginx");

        node.run("kubectl --namespace clusters delete pod blue-0");

        eventually(() -> node.run(kubectl + "scale deployment/web --replicas 3"));
        node.run(kubectl + "rollout status deployment/web --timeout 2m");
    }

    @Test
    @Order(100)
    @Tag("main-job")
    void runsTheOperatorOfANewProject(@TempDir Path temp) throws Exception {
        Terminal author = Checkout.newProjectTerminal(temp);
        author.run("./davit new ../web-pages");
        author.run("cd ../web-pages");
        // The project's default base image would have to be pulled.
        String base = Checkout.artifactPath("davit-base", "tar");
        author.run("./mvnw package -DskipTests"); // ProjectsIT runs the project's tests
        author.run("./mvnw davit:image -Ddavit.image=by-plugin -Ddavit.aot=false -Ddavit.baseImage=tar://" + base);
        author.run("buildah --root ../images --runroot ../run --storage-driver vfs build --isolation chroot"
                + " --build-arg BASE_IMAGE=docker-archive:" + base
                + " --tag docker-archive:target/image.tar:web-pages:0.1.0-SNAPSHOT .");
        for (String image : List.of("target/image.tar", "target/davit/image/*.tar")) {
            node.importArchive(quote(author.directory()) + "/" + image);
        }
        String inProject = "cd " + quote(author.directory()) + "\n";
        Guide guide = Guide.readPage("first-chart.md");

        node.run(inProject + guide.commandContaining("helm install"));
        node.run(inProject + guide.commandContaining("kubectl apply"));
        node.run(guide.commandContaining("kubectl wait"));

        assertThat(node.run(guide.commandContaining("kubectl exec"))).contains("<h1>Ahoy</h1>");
        assertThat(node.run("kubectl logs deployment/web-pages")).doesNotContain("[aot");

        node.run(inProject
                + "helm upgrade web-pages target/davit/chart --reuse-values --set image.repository=by-plugin --wait");
    }

    /** Last, because the other operators also notice a restart of the API server. */
    @Test
    @Order(110)
    @Tag("main-job")
    void restoresIdenticalBytesDespiteRestarts() throws Exception {
        int drills = Integer.getInteger("davit.drills", 1);
        int concurrency = Integer.getInteger("davit.drills.concurrency", 5);
        int seed = Integer.getInteger("davit.drills.seed", 1);
        node.run("kubectl create clusterrolebinding drills --clusterrole=cluster-admin --serviceaccount="
                + backupServiceAccount());

        for (int done = 0; done < drills; done += concurrency) {
            new RestoreDrill(node, objectStore, seed + done, Math.min(concurrency, drills - done)).run();
        }

        // Denied requests, lost Leases and logged errors are expected while the API server starts.
        assertThat(incidents.collect())
                .noneMatch(incident -> incident.contains("OOMKilled") || incident.contains("cannot run on"));
    }
}
