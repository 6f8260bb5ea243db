package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The console's views do not present what they cannot know as absent, empty or live. */
class ConsoleUnknownsInBrowserTest extends ConsoleBrowserTestBase {

    private static final String BY_USERS = "timeline?ns=shop&people=true";

    @Test
    void countsAServiceAccountAsAUserButNotAController() {
        apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: deployer, namespace: shop}}");
        apply("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: deployer, namespace: shop},
                 roleRef: {kind: ClusterRole, name: edit}, subjects: [{kind: ServiceAccount, name: deployer, namespace: shop}]}
                """);
        String token = kubernetesClient
                .serviceAccounts()
                .inNamespace("shop")
                .withName("deployer")
                .tokenRequest()
                .getStatus()
                .getToken();
        apply(deployment("api", 0, "api:1"));
        String path = "/apis/apps/v1/namespaces/shop/deployments/api";
        try (RawApiClient deployer =
                new RawApiClient(ClientConfig.read(kubeconfig).withToken(token))) {
            await(() -> {
                ObjectNode scale = deployer.get(path + "/scale").body();
                scale.putObject("spec").put("replicas", 1);
                return deployer.update(path + "/scale", scale).isOk();
            });
        }
        await(() -> get(path).at("/status/availableReplicas").asInt(0) == 1);

        browser.navigateTo("overview?ns=shop");

        browser.awaitText(".timeline li", "Changed Deployment shop/api by shop:deployer");
        browser.navigateTo(BY_USERS);
        browser.awaitText(".timeline li", "Created Deployment shop/api");
        assertThat(browser.innerText("main")).doesNotContain("ReplicaSet", "Pod shop/api");
    }

    @Test
    void followsLogsAndKeepsChangesAcrossARestart() throws IOException {
        apply(configMap("early", "{a: b}"));
        apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: talker, namespace: shop, annotations: {simulated.davit.io/log: hello}},
                 spec: {containers: [{name: app, image: app}]}}
                """);
        browser.navigateTo("object/pods/shop/talker/logs");
        browser.awaitText(".output", "hello");
        browser.executeScript("""
                const original = window.fetch;
                window.fetch = async (address, options) => {
                  const response = await original(address, options);
                  window.logReopened ||= address.includes('/log?') && response.ok;
                  return response;
                };
                """);

        serverProcess.stop();
        browser.awaitText(".moment", "Reconnecting");
        browser.awaitText(".bar + .problem", "");
        browser.executeScript("window.logReopened = false");
        startServer();
        serverProcess.awaitReady();

        browser.awaitExpression("window.logReopened");
        browser.awaitText(".moment", "Live");
        browser.awaitAbsent(".problem");
        browser.awaitText(".output", "hello");
        browser.navigateTo(BY_USERS);
        browser.awaitText(".timeline li", "Created ConfigMap shop/early by an unknown user with setup");
        browser.checkAccessibility("changes-after-restart");
    }

    @Test
    void loadsAViewThatIsFirstOpenedDuringAnOutage() {
        long revision = apply(configMap("patient", "{waits: long}"));
        browser.sendDevToolsCommand("Network.enable", Map.of());

        for (String view :
                List.of("object/configmaps/shop/patient?at=" + revision, "search?q=patient", "create/secrets")) {
            browser.open("about:blank");
            browser.open(serverProcess.consoleUrl() + "#/list/nodes");
            browser.awaitText(".table a", "");
            browser.sendDevToolsCommand("Network.setBlockedURLs", Map.of("urls", List.of("*")));
            browser.navigateTo(view);
            browser.awaitText(".problem", "The server cannot be reached");
            browser.sendDevToolsCommand("Network.setBlockedURLs", Map.of("urls", List.of()));

            browser.awaitText(".facts, .simple, textarea", "");
            browser.awaitAbsent(".problem");
        }
    }

    @Test
    void showsNoCountWhileATileLoads() {
        browser.navigateTo("timeline");
        browser.executeScript("""
                const original = window.fetch;
                const released = new Promise(resolve => (window.release = resolve));
                window.fetch = (address, options) => (address.includes('/nodes?') ? released : Promise.resolve()).then(() => original(address, options));
                """);

        browser.navigateTo("overview");
        browser.awaitText(".tile", "Nodes");
        assertThat(browser.innerText(".tile[href*=nodes] strong")).isEqualTo("…");

        browser.executeScript("release()");
        browser.awaitText(".tile", "Nodes1");
    }

    /** The script plays another tab, which answers only after the page has asked the server without a key. */
    @Test
    void aNewTabUsesAKeyThatArrivesLate() {
        String key = browser.executeScript(
                        "const key = sessionStorage.getItem('key'); sessionStorage.clear(); return key")
                .asString();
        JsonNode script = browser.sendDevToolsCommand(
                "Page.addScriptToEvaluateOnNewDocument", Map.of("source", """
                const original = window.fetch;
                window.fetch = async (address, options) => {
                  if (options?.headers?.['Davit-Console-Key'] === '') {
                    const [sender, receiver] = [0, 1].map(() => new BroadcastChannel('davit-console'));
                    await new Promise(resolve => { receiver.onmessage = resolve; sender.postMessage({ key: '%s' }); });
                  }
                  return original(address, options);
                };
                """.formatted(key)));

        browser.open("about:blank");
        browser.open(serverProcess.consoleUrl());

        browser.awaitText("button.user", "kubernetes-admin");
        browser.sendDevToolsCommand(
                "Page.removeScriptToEvaluateOnNewDocument",
                Map.of("identifier", script.path("identifier").asString()));
    }

    @Test
    void tellsATenantWhatItCannotSee(@TempDir Path directory) {
        apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: huge, namespace: shop},
                 spec: {containers: [{name: app, image: app, resources: {requests: {cpu: '900'}}}]}}
                """);
        apply("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: pod-reader},
                 rules: [{apiGroups: [''], resources: [pods], verbs: [get, list, watch]}]}
                """);
        apply("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: vera, namespace: shop},
                 roleRef: {kind: ClusterRole, name: pod-reader}, subjects: [{kind: User, name: vera}]}
                """);
        Path vera = directory.resolve("vera");
        runDavit("kubeconfig", "--data=" + kubeconfig.getParent(), "--user=vera", "--out=" + vera);

        signedInWith(vera, () -> {
            browser.navigateTo("object/pods/shop/huge");
            browser.awaitText(".card:has(.verdict)", "Insufficient cpu");
            browser.awaitText(".quiet", "The full explanation needs permissions");
            browser.awaitExpression("!document.querySelector('.cards').innerText.includes('Loading')");
            assertThat(browser.innerText("main")).doesNotContain("403", "forbidden");
            browser.checkAccessibility("tenant-scheduling");
            assertThat(browser.innerText(".tabs")).doesNotContain("Events");
            browser.navigateTo("object/pods/shop/huge/events");
            browser.awaitText(".problem", "cannot list resource \"events\"");
            assertThat(browser.innerText("main")).doesNotContain("No Events");
            browser.navigateTo("backups?ns=shop");
            browser.awaitText(".problem", "cannot list resource \"backupruns\"");
            assertThat(browser.innerText("main")).doesNotContain("There are no runs");
            browser.navigateTo("policies?ns=shop");
            browser.awaitText(".quiet", "A scan needs permission");
            browser.awaitExpression("!document.querySelector('.cards').innerText.includes('Loading')");
            browser.checkAccessibility("tenant-policies");
        });
    }
}
