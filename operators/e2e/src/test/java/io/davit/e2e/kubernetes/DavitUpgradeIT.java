package io.davit.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Terminal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** An author builds an operator of the last release with this Davit, and upgrades its Helm release on real Kubernetes. */
@Tag("e2e")
class DavitUpgradeIT {
    private static final String OPERATOR = "src/main/java/com/example/webpages/WebPages.java";
    private static final String VALUES = "javaOptions: -XX:MaxRAMPercentage=50 -XX:TieredStopAtLevel=1";
    private static final String METHODS = """
            @io.davit.operator.Task(attempts = 1)
            void seed(WebPage page) { System.out.println("Seeded " + name(page)); }

            @Desired
            io.fabric8.kubernetes.api.model.Secret login(WebPage page, java.util.Optional<io.fabric8.kubernetes.api.model.Secret> login) {
                return login.orElseGet(() -> new io.fabric8.kubernetes.api.model.SecretBuilder()
                        .addToStringData("password", java.util.UUID.randomUUID().toString()).build());
            }

            @io.davit.operator.Cleanup
            void drop(WebPage page) { System.out.println("Dropped " + name(page)); }
            """;

    private Node node;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path cluster) throws Exception {
        node = new Node(cluster);
        node.start(System.getProperty("kubernetes.newest"));
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
    }

    @Test
    void restartsNoPodAndDeletesNoObject(@TempDir Path before, @TempDir Path after) throws Exception {
        WebPagesProject released = WebPagesProject.create(Checkout.newProjectTerminalOfLastRelease(before));
        released.terminal().run("rm -r src/test");
        released.edit(
                OPERATOR,
                "@Operator\\s+class WebPages \\{",
                "@Operator(selector = \"region=eu\") class WebPages {" + METHODS);
        released.buildFor(node);
        released.install(node, VALUES);
        node.run("kubectl create namespace shop");
        node.apply(
                "{apiVersion: example.com/v1, kind: WebPage, metadata: {name: hello, namespace: shop, labels: {region: eu}}, spec: {html: Ahoy}}");
        node.awaitCondition("webpage/hello --namespace shop", "Ready");
        assertThat(operatorLog()).contains("Seeded hello");
        List<String> objects = objects();
        assertThat(objects).anyMatch(line -> line.startsWith("Pod")).anyMatch(line -> line.startsWith("Secret"));

        Terminal terminal = Checkout.newProjectTerminal(after);
        terminal.run("cd " + released.directory());
        terminal.run("rm -r target");
        WebPagesProject current = new WebPagesProject(terminal);
        current.edit("pom.xml", "(?m)^  <version>.*", "  <version>2.0.0</version>");
        current.buildFor(node);
        current.install(node, VALUES);

        Node.eventually(() -> assertThat(node.run("kubectl get webpage hello --namespace shop -o yaml"))
                .contains("/finished-tasks"));
        assertThat(objects()).isEqualTo(objects);

        relabel("EU", "NotManaged");
        relabel("eu", "Reconciled");
        assertThat(objects()).isEqualTo(objects);
        assertThat(operatorLog()).doesNotContain("Seeded", "Dropped");
        assertThat(new IncidentCollector(node).forbiddenRequests()).isEmpty();
    }

    private void relabel(String region, String reason) throws Exception {
        node.run("kubectl label webpage hello --namespace shop --overwrite region=" + region);
        node.run(
                "kubectl wait webpage/hello --namespace shop --timeout 2m --for jsonpath='{.status.conditions[?(@.type==\"Ready\")].reason}'="
                        + reason);
    }

    /** Returns the resource and its objects, with what would change if one were recreated, changed or restarted. */
    private List<String> objects() throws Exception {
        return node.run(
                        "kubectl get webpages,configmaps,secrets,services,deployments,pods --namespace shop --no-headers -o custom-columns="
                                + "':.kind,:.metadata.uid,:.metadata.generation,:.status.containerStatuses[*].containerID'")
                .lines()
                .toList();
    }

    private String operatorLog() throws Exception {
        return node.run("kubectl logs deployment/web-pages --namespace operators");
    }
}
