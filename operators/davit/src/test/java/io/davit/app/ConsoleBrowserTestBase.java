package io.davit.app;

import static io.davit.console.Browser.ESCAPE;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.OperatorClient;
import io.davit.await.Await;
import io.davit.console.Browser;
import io.davit.model.json.Json;
import io.davit.port.FreePort;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Gives each subclass a real {@code davit up} with the namespace {@code shop}, and its console in Chromium as the administrator. */
@Tag("e2e")
@SuppressWarnings("NullAway.Init")
abstract class ConsoleBrowserTestBase {

    static UpProcess serverProcess;
    static Browser browser;
    static Path kubeconfig;
    static OperatorClient operatorClient;
    static KubernetesClient kubernetesClient;

    private static int port;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        kubeconfig = data.resolve("kubeconfig");
        port = FreePort.next();
        startServer();
        browser = new Browser();
        serverProcess.awaitReady();
        operatorClient = new OperatorClient(ClientConfig.read(kubeconfig));
        kubernetesClient = operatorClient.kubernetesClient();
        apply("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
        kubernetesClient
                .serviceAccounts()
                .inNamespace("shop")
                .withName("default")
                .waitUntilCondition(account -> account != null, 2, TimeUnit.MINUTES);
    }

    /** Starts the server with the same data and port each time. */
    static void startServer() throws IOException {
        serverProcess = UpProcess.start(
                List.of("-Xmx500m", "-XX:+UseSerialGC"),
                Objects.requireNonNull(kubeconfig.getParent()),
                List.of("--port=" + port, "--keep-history=1h", "--load-balancer-range=none"));
    }

    @AfterAll
    static void stop() {
        try (Browser _ = browser;
                OperatorClient _ = operatorClient) {
            serverProcess.kill();
        }
    }

    @BeforeEach
    void signIn() {
        browser.resize(1360, 850, 1);
        if (!browser.executeScript(
                        "return location.href.startsWith(arguments[0]) && !!document.querySelector('.frame')",
                        serverProcess.consoleUrl())
                .asBoolean()) {
            browser.open(serverProcess.consoleUrl());
            browser.awaitText("h1", "");
            if (browser.innerText("h1").startsWith("Sign in")) {
                browser.submitSignInCode(requestSignInCode(kubeconfig));
            }
        }
        browser.press(ESCAPE);
    }

    @AfterEach
    void assertNoPageErrors() {
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** Runs steps as the user of another kubeconfig. */
    static void signedInWith(Path userKubeconfig, Runnable steps) {
        browser.navigateTo("overview");
        signOut();
        browser.submitSignInCode(requestSignInCode(userKubeconfig));
        try {
            steps.run();
        } finally {
            signOut();
        }
    }

    static void reviewAndSave() {
        browser.click("button", "Review changes");
        save();
    }

    static void save() {
        browser.click("dialog button", "Save");
        browser.awaitAbsent("dialog");
    }

    /** @param json a merge patch, with single quotes */
    static void patch(String path, String json) {
        kubernetesClient
                .resource(get(path).toString())
                .patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
    }

    /** Deletes an object and waits until it is gone. */
    static void delete(String path) {
        assertThat(get(path).at("/metadata/uid").isString())
                .as("%s exists", path)
                .isTrue();
        kubernetesClient.raw(path + "?propagationPolicy=Background", "DELETE", null);
        await(() -> get(path).path("code").asInt(0) == 404);
    }

    static void await(Callable<Boolean> condition) {
        Await.atMost(Duration.ofMinutes(1)).until(condition);
    }

    /** Installs a CRD without a schema in the group {@code example.com}, with a column for {@code spec.size}. */
    static void installCrd(String kind) {
        String plural = kind.toLowerCase(Locale.ROOT) + "s";
        apply("""
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %2$s.example.com},
                 spec: {group: example.com, scope: Namespaced, names: {kind: %1$s, plural: %2$s}, versions: [
                   {name: v1, served: true, storage: true,
                    additionalPrinterColumns: [{name: Size, type: string, jsonPath: .spec.size}],
                    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
                """.formatted(kind, plural));
        await(() -> get("/apis/example.com/v1").findValuesAsString("name").contains(plural));
    }

    static void clickAction(String action) {
        browser.click(".heading button", action);
        browser.click("dialog button", action);
        browser.awaitAbsent("dialog");
    }

    static void signOut() {
        browser.click("button.user", "");
        browser.click("dialog button", "Sign out");
        browser.awaitText("h1", "Sign in");
    }

    static String requestSignInCode(Path userKubeconfig) {
        return runDavit("console", "code", "--kubeconfig=" + userKubeconfig).strip();
    }

    static Path createUser(Path directory, String name, String role) {
        Path file = directory.resolve(name);
        runDavit(
                "kubeconfig",
                "--data=" + kubeconfig.getParent(),
                "--user=" + name,
                "--role=" + role,
                "--namespace=shop",
                "--out=" + file);
        return file;
    }

    static String runDavit(String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        assertThat(Davit.commandLine(arguments).setOut(out).setErr(out).execute(arguments))
                .as(output::toString)
                .isZero();
        return output.toString();
    }

    /** Returns the object's revision. */
    static long apply(String yaml) {
        return Long.parseLong(kubernetesClient
                .resource("---\n" + yaml)
                .fieldManager("setup")
                .forceConflicts()
                .serverSideApply()
                .getMetadata()
                .getResourceVersion());
    }

    static JsonNode get(String path) {
        try (RawApiClient api = new RawApiClient(ClientConfig.read(kubeconfig))) {
            return api.get(path).body();
        }
    }

    static Map<String, String> configMapData(String configMap) {
        return kubernetesClient
                .configMaps()
                .inNamespace("shop")
                .withName(configMap)
                .get()
                .getData();
    }

    static String configMap(String name, String data) {
        return "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: shop}, data: %s}"
                .formatted(name, data);
    }

    static String deployment(String name, int replicas, String image) {
        return """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s, namespace: shop},
                 spec: {replicas: %2$d, selector: {matchLabels: {app: %1$s}},
                        template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: app, image: %3$s}]}}}}
                """.formatted(name, replicas, Json.quote(image));
    }
}
