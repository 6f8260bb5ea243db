package io.davit.console.starter;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.console.Browser;
import io.davit.console.Console;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.Keyring;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** The console of a standalone application, in Chromium. */
@Tag("e2e")
@SuppressWarnings("NullAway.Init")
class StandaloneConsoleInBrowserTest {

    private static ConfigurableApplicationContext shop;
    private static DavitServer server;
    private static Keyring keyring;
    private static Browser browser;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        shop = Shop.start(directory);
        server = shop.getBean(DavitServer.class);
        keyring = server.options().keyring();
        browser = new Browser();
        try (KubernetesClient admin = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(server.kubeconfig().text()))
                .build()) {
            admin.resourceList("""
                    ---
                    {apiVersion: v1, kind: Namespace, metadata: {name: blue}}
                    ---
                    {apiVersion: v1, kind: Namespace, metadata: {name: red}}
                    ---
                    {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: orders, namespace: red},
                     rules: [{apiGroups: [example.com], resources: [databases], verbs: [get, list, watch, create, patch]},
                             {apiGroups: [''], resources: [events], verbs: [list, watch]}]}
                    ---
                    {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: orders, namespace: red},
                     roleRef: {kind: Role, name: orders}, subjects: [{kind: Group, name: red}]}
                    ---
                    {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: edit, namespace: blue},
                     roleRef: {kind: ClusterRole, name: edit}, subjects: [{kind: Group, name: 'app:ROLE_BLUE'}]}
                    ---
                    {apiVersion: example.com/v1, kind: Database, metadata: {name: payroll, namespace: blue}, spec: {size: 500}}
                    """).items().forEach(each -> admin.resource(each).create());
        }
    }

    @AfterAll
    static void stop() {
        browser.close();
        shop.close();
    }

    @AfterEach
    void signOut() {
        browser.click("button.user", "");
        browser.click("dialog button", "Sign out");
        browser.awaitText("h1", "Sign in");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void aTenantOrdersAResourceAndSeesWhyItIsNotReady() {
        signIn(keyring.client("rita", List.of("red")));
        browser.awaitText(".heading .note", "red");
        browser.click(".tile", "Databases");
        browser.click(".heading a", "Create");
        browser.pasteInEditor("name: ''", "name: orders");
        browser.saveScreenshot("standalone-create");
        browser.pasteInEditor("#size: ", "size: 200");
        browser.click("button", "Review changes");
        browser.click("dialog button", "Save");

        browser.awaitText("[aria-label=Conditions] tr", "no server has more than 100 GB free");
        assertThat(browser.innerText("main")).doesNotContain("forbidden");
        browser.saveScreenshot("standalone-resource");
        browser.click(".sidebar a", "Overview");
        browser.awaitText(".simple tr", "no server has more than 100 GB free");
        browser.awaitText(".timeline li", "Created Database red/orders by rita");
        assertThat(browser.innerText("main")).doesNotContain("payroll", "application", "Usage");
        browser.saveScreenshot("standalone-overview");

        browser.navigateTo("object/databases.example.com/red/orders/yaml?ns=red");
        browser.pasteInEditor("size: 200", "size: 20");
        browser.click("button", "Review changes");
        browser.click("dialog button", "Save");
        browser.click(".sidebar a", "Overview");
        browser.awaitText(".tile", "all healthy");
        assertThat(browser.openEveryLink()).anyMatch(link -> link.contains("orders/history"));
    }

    @Test
    void aMemberSignsInWithAPasswordAndCanOpenEveryLink() {
        browser.open(server.url() + Console.PATH);
        browser.click("summary", "Use a one-time code");
        assertThat(browser.innerText("main")).contains("kubectl create --raw").doesNotContain("./davit");
        browser.saveScreenshot("standalone-sign-in");

        browser.click("[name=user]", "");
        browser.press("grete");
        browser.click("[name=password]", "");
        browser.press("sésame" + Browser.ENTER);

        browser.awaitText(".heading .note", "blue");
        browser.awaitText(".sidebar a", "Secrets");
        assertThat(browser.openEveryLink()).contains("list/secrets?ns=blue");
        assertThat(browser.innerText("button.user")).isEqualTo("app:grete");
    }

    @Test
    void aTenantSeesNothingOfAnotherNamespace() {
        signIn(keyring.client("rita", List.of("red")));

        browser.navigateTo("list/databases.example.com?ns=blue");
        browser.awaitText(".problem", "User \"rita\" cannot list resource \"databases\"");
        browser.navigateTo("list/secrets?ns=red");
        browser.awaitText(".problem", "User \"rita\" cannot list resource \"secrets\"");
        browser.navigateTo("timeline?ns=blue");
        browser.awaitText(".quiet", "No changes");
        assertThat(browser.executeScript(
                        "return [...document.querySelectorAll('datalist option')].map(each => each.value)"))
                .hasToString("[\"red\"]");
    }

    @Test
    void showsOnlyTheKindsAndViewsOfTheApplication() {
        signIn(keyring.administrator());

        browser.awaitText(".simple tr", "Database blue/payroll");
        assertThat(browser.innerText(".sidebar"))
                .contains("Timeline", "Databases", "Secrets")
                .doesNotContainIgnoringCase("Workloads")
                .doesNotContain("Pods", "Services", "Nodes", "Connections", "Policies", "Backups");
        browser.saveScreenshot("standalone-administrator");
        browser.navigateTo("timeline?ns=default");
        browser.awaitText(".timeline li", "Created Namespace default");
        assertThat(browser.innerText("main")).doesNotContain("default/kubernetes");
    }

    private static void signIn(Credential user) {
        HttpRequest request = HttpRequest.newBuilder(server.url().resolve(Console.SIGN_IN_CODE_PATH))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), user))
                .build()) {
            String response = client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                    .join()
                    .body();
            browser.open(server.url() + Console.PATH);
            browser.submitSignInCode(Json.parse(response).path("code").asString());
        }
    }
}
