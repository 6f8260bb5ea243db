package io.davit.e2e.standalone;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.e2e.Checkout;
import io.davit.e2e.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the project of {@code davit new --standalone}, and uses its jar with kubectl. */
@Tag("e2e")
class StandaloneProjectIT {

    @TempDir
    Path temp;

    @Test
    @Tag("main-job")
    void theJarIsTheWholeProduct() throws Exception {
        ShopProject project = ShopProject.create(temp);
        Path jar = project.build("shop", "");
        try (ShopProcess shop = new ShopProcess(temp.resolve("run"), "")) {
            Terminal terminal = shop.terminal();
            shop.start(jar);
            shop.apply(Files.readString(project.file("src/test/resources/orders.yaml")));
            shop.awaitReady("database/orders");

            assertThat(terminal.run(Checkout.DAVIT_COMMAND + " explain database/orders"))
                    .contains("in replica 127.0.0.1:", "called Databases.url");
            assertThat(terminal.run(ShopProcess.JAVA + quote(jar) + " --davit.operator.preview; echo exit $?"))
                    .contains("Database default/orders", "exit 4");

            shop.kill();
            shop.start(jar);

            assertThat(terminal.run("! kubectl patch database orders --type merge -p '{\"spec\": {\"gigabytes\": 1}}'"))
                    .contains("a database cannot shrink");
            assertThat(terminal.run("kubectl get configmap orders -o jsonpath={.data.url}"))
                    .endsWith("/default_orders");
            terminal.run("kubectl delete database orders --cascade=foreground --timeout=1m");
            assertThat(terminal.run("kubectl get configmaps -o name")).doesNotContain("orders");
            shop.close();
            assertThat(shop.log()).contains("Dropping default_orders").doesNotContain(" WARN ", " ERROR ");
        }
    }

    @Test
    void theTrainingRunStartsTheServerAndStoresNothing() throws Exception {
        ShopProject project = ShopProject.create(temp);
        Path jar = project.build("shop", "-DskipTests");

        String log = project.terminal()
                .run("JDK_JAVA_OPTIONS=-Dspring.context.exit=onRefresh " + ShopProcess.JAVA + quote(jar));

        assertThat(log)
                .contains("The Kubernetes API is at", "operator runtime classes for the AOT cache")
                .doesNotContain(" WARN ", " ERROR ");
        assertThat(project.file("data")).doesNotExist();
    }

    @Test
    void onePropertyMakesTheJarUseACluster() throws Exception {
        ShopProject project = ShopProject.create(temp);
        Path jar = project.build("shop", "-DskipTests");
        String controlPlane = Checkout.scriptPath("control-plane") + " %s " + quote(temp.resolve("cluster"));
        try (ShopProcess shop = new ShopProcess(temp.resolve("run"), "--davit.standalone.enabled=false")) {
            Terminal terminal = shop.terminal();
            terminal.run("export KUBECONFIG="
                    + terminal.run(controlPlane.formatted("up") + " --bare").strip());
            terminal.run("kubectl apply -f " + quote(project.file("target/classes/META-INF/fabric8")));
            shop.start(jar);

            shop.apply(Files.readString(project.file("src/test/resources/orders.yaml")));

            shop.awaitReady("database/orders");
            assertThat(temp.resolve("run/data")).doesNotExist();
            assertThat(project.terminal().run("helm template target/davit/chart --set standalone.enabled=false"))
                    .containsPattern("name: DAVIT_STANDALONE_ENABLED\\s+value: \"false\"");
        } finally {
            project.terminal().run(controlPlane.formatted("down"));
        }
    }

    @Test
    void runsTheBundledOperatorsThatItDependsOn() throws Exception {
        ShopProject project = ShopProject.create(temp);
        for (String operator : List.of("davit-backup", "davit-etcd-snapshot", "davit-hpa")) {
            project.addDependency("io.davit", operator);
        }
        project.editClass(
                "Database",
                "int gigabytes",
                "int gigabytes, @io.fabric8.kubernetes.model.annotation.SpecReplicas Integer replicas");
        project.editClass(
                "Database",
                "String url",
                "String url, @io.fabric8.kubernetes.model.annotation.StatusReplicas Integer replicas");
        project.editClass("Databases", "Status(url)", "Status(url, database.getSpec().replicas())");
        Path jar = project.build("shop", "");
        try (ShopProcess shop = new ShopProcess(temp.resolve("run"), "")) {
            Terminal terminal = shop.terminal();
            shop.start(jar);
            terminal.run("kubectl create namespace team");
            shop.apply("""
                    apiVersion: example.com/v1
                    kind: Database
                    metadata: {name: orders, namespace: team}
                    spec: {gigabytes: 7, replicas: 1}
                    ---
                    apiVersion: davit.io/v1
                    kind: Autoscaler
                    metadata: {name: orders, namespace: team}
                    spec:
                      scaleTargetRef: {apiVersion: example.com/v1, kind: Database, name: orders}
                      maxReplicas: 5
                      schedules: [{start: "0 0 * * *", end: "0 12 * * *", replicas: 3}, {start: "0 12 * * *", end: "0 0 * * *", replicas: 3}]
                    ---
                    apiVersion: davit.io/v1
                    kind: Backup
                    metadata: {name: team}
                    spec: {source: team}
                    ---
                    apiVersion: davit.io/v1
                    kind: EtcdSnapshotSchedule
                    metadata: {name: store}
                    spec: {schedule: "* * * * *"}
                    """);
            terminal.run("kubectl wait -n team database/orders --for=jsonpath={.status.replicas}=3 --timeout=1m");
            Await.atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() ->
                            !terminal.run("kubectl get etcdsnapshots -o name").isBlank());
            shop.awaitReady("etcdsnapshots --selector '!none'");

            terminal.run(Checkout.DAVIT_COMMAND + " backup now team");
            terminal.run("kubectl delete namespace team --timeout=1m");
            terminal.run(
                    "kubectl create clusterrolebinding restore --clusterrole=cluster-admin --serviceaccount=davit-system:application");
            shop.apply("apiVersion: davit.io/v1\nkind: Restore\nmetadata: {name: team}\nspec: {backup: team}");
            shop.awaitReady("restore/team");
            shop.awaitReady("-n team database/orders");

            shop.close();
            assertThat(shop.log()).doesNotContain(" ERROR ", "forbidden", "Could not");
            terminal.run(Checkout.DAVIT_COMMAND
                    + " etcd restore --data-dir data --location data/backups/own --key-file data/backup.key");
            shop.start(jar);
            assertThat(terminal.run("kubectl get -n team database/orders -o jsonpath={.spec.gigabytes}"))
                    .isEqualTo("7");
        }
    }
}
