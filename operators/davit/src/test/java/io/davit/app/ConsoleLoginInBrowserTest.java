package io.davit.app;

import static io.davit.console.Browser.ENTER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.console.Browser;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebDriverException;

/**
 * OpenID Connect login in Chromium against Spring Authorization Server, to the console of {@code davit up} and to {@code
 * davit console} in front of kube-apiserver.
 */
@Tag("e2e")
@SuppressWarnings("NullAway.Init")
class ConsoleLoginInBrowserTest {

    private static final String SIGN_IN_BUTTON_TEXT = "Sign in with 127.0.0.1";
    private static final String CONTROL_PLANE_SCRIPT = "../e2e/src/test/sh/control-plane";

    private static AuthorizationServer issuer;
    private static Path caFile;
    private static UpProcess serverProcess;
    private static Browser browser;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        issuer = new AuthorizationServer(directory);
        caFile = Files.writeString(directory.resolve("ca.crt"), Pem.certificates(List.of(issuer.caCertificate())));
        Path secret = Files.writeString(directory.resolve("secret"), AuthorizationServer.CLIENT_SECRET + "\n");
        Path data = directory.resolve("data");
        serverProcess = UpProcess.start(
                data,
                "--in-memory",
                "--oidc-issuer-url=" + issuer.url(),
                "--oidc-client-id=davit",
                "--oidc-ca-file=" + caFile,
                "--oidc-username-prefix=acme:",
                "--oidc-groups-claim=groups",
                "--oidc-groups-prefix=acme:",
                "--console-oidc-client-id=davit",
                "--console-oidc-client-secret-file=" + secret,
                "--console-oidc-logout");
        browser = new Browser();
        issuer.registerClient("davit", AuthorizationServer.CLIENT_SECRET, serverProcess.consoleUrl());
        grantConfigMapReadToDevGroup(data.resolve("kubeconfig"));
    }

    @AfterAll
    static void stop() throws Exception {
        try (AuthorizationServer _ = issuer;
                Browser _ = browser) {
            serverProcess.kill();
        }
    }

    @BeforeEach
    void clearSessions() {
        browser.open("about:blank");
        browser.sendDevToolsCommand("Network.clearBrowserCookies", Map.of());
        issuer.customizeIdTokenClaims(_ -> {});
    }

    @AfterEach
    void assertNoPageErrors() {
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void signsInReturnsToTheViewAndSignsOutAtTheIssuer() {
        String view = serverProcess.consoleUrl() + "#/list/configmaps?ns=default";
        browser.open(view);
        browser.awaitText("button", SIGN_IN_BUTTON_TEXT);
        browser.checkAccessibility("sign-in-oidc");

        signIn();

        browser.awaitText(".table tr", "theme");
        assertThat(browser.executeScript("return location.href").asString()).isEqualTo(view);
        browser.click("button.user", "acme:jane");
        browser.awaitText("dialog", "acme:dev");
        browser.saveScreenshot("signed-in-oidc");

        runAndAwaitNavigation(() -> browser.click("dialog button", "Sign out"));
        Await.atMost(Duration.ofMinutes(1)).until(issuer::isLastRefreshTokenRevoked);
        runAndAwaitNavigation(() -> browser.click("button", SIGN_IN_BUTTON_TEXT));
        browser.awaitText("h2", "Please sign in");
    }

    @Test
    void callsKubernetesAsTheSignedInUserNotTheKubeconfigUser(@TempDir Path home) throws Exception {
        Path kubeconfig = home.resolve("kubeconfig");
        try (AutoCloseable _ = () -> runControlPlaneScript("down", home.toString())) {
            runControlPlaneScript(
                    "up",
                    home.toString(),
                    "--oidc-issuer-url=" + issuer.url(),
                    "--oidc-client-id=kubernetes",
                    "--oidc-ca-file=" + caFile,
                    "--oidc-username-prefix=acme:",
                    "--oidc-groups-claim=groups",
                    "--oidc-groups-prefix=acme:");
            grantConfigMapReadToDevGroup(kubeconfig);
            awaitOidcAuthenticator(kubeconfig);
            try (RunningConsole console = new RunningConsole(
                    "--kubeconfig=" + kubeconfig,
                    "--oidc-issuer-url=" + issuer.url(),
                    "--oidc-client-id=kubernetes",
                    "--oidc-client-secret-file=" + Files.writeString(home.resolve("secret"), "another-secret"),
                    "--oidc-ca-file=" + caFile)) {
                issuer.registerClient("kubernetes", "another-secret", console.url());
                browser.open(console.url() + "#/list/configmaps?ns=default");
                browser.awaitText("button", SIGN_IN_BUTTON_TEXT);
                browser.checkAccessibility("sign-in-oidc-kubernetes");

                signIn();

                browser.awaitText(".table tr", "theme");
                browser.navigateTo("object/configmaps/default/theme/yaml");
                browser.pasteInEditor("kind: ConfigMap", "kind: ConfigMap\ndata: {port: 8080}");
                browser.click("button", "Review changes");
                browser.awaitText("dialog .problem", "data.port must be a string");
                browser.click("dialog button", "Cancel");
                browser.pasteInEditor("8080", "http");
                try (KubernetesClient cluster = client(kubeconfig)) {
                    var theme = cluster.configMaps().inNamespace("default").withName("theme");
                    theme.edit(old -> old.edit().addToData("their", "change").build());
                    browser.click("button", "Review changes");
                    browser.click("dialog button", "Save");
                    browser.awaitAbsent("dialog");
                    assertThat(theme.get().getData()).containsOnlyKeys("port", "their");
                }
                browser.open(console.url() + "#/list/secrets?ns=default");
                browser.awaitText(".problem", "acme:jane");
                browser.click("button.user", "acme:jane");
                browser.awaitText("dialog", "acme:dev");
                browser.saveScreenshot("signed-in-oidc-kubernetes");

                runAndAwaitNavigation(() -> browser.click("dialog button", "Sign out"));
                browser.awaitText("button", SIGN_IN_BUTTON_TEXT);
                browser.open("about:blank");
            }
        }
    }

    /** The issuer denies {@code offline_access}, and issues no refresh token to a public client. */
    @Test
    void renewsLoginSilentlyWithoutRefreshTokenAndKeepsDrafts() {
        try (RunningConsole console = new RunningConsole(
                "--kubeconfig=" + caFile.resolveSibling("data/kubeconfig"),
                "--oidc-issuer-url=" + issuer.url(),
                "--oidc-client-id=public",
                "--oidc-scopes=offline_access",
                "--oidc-ca-file=" + caFile)) {
            issuer.registerClient("public", "", console.url());
            issuer.idTokenGrants().clear();
            issuer.customizeIdTokenClaims(claims -> claims.audience(List.of("public", "davit"))
                    .expiresAt(Instant.now().plusSeconds(issuer.idTokenGrants().size() == 1 ? 30 : 600)));
            browser.open(console.url() + "#/list/configmaps?ns=default");

            browser.click("button", SIGN_IN_BUTTON_TEXT);
            awaitElement("#username");
            enterPassword();
            browser.click(".table a", "theme");
            browser.click(".tabs a", "YAML");
            browser.pasteInEditor("kind: ConfigMap", "kind: ConfigMap\ndata: {my: draft}");
            browser.executeScript("window.previous = true");

            Await.atMost(Duration.ofMinutes(2))
                    .until(() -> issuer.idTokenGrants().size() == 2);
            browser.awaitExpression(
                    "!window.previous && document.querySelector('textarea')?.value.includes('my: draft')");
            browser.click("button", "Discard");
            assertThat(issuer.idTokenGrants()).containsOnly("authorization_code");
            browser.open("about:blank");
        }
    }

    @Test
    void showsWhyALoginFailedAndOffersTheOtherMethods() {
        issuer.customizeIdTokenClaims(claims -> claims.claim("groups", 7));
        browser.open(serverProcess.consoleUrl());

        signIn();

        browser.awaitText(".problem", "Sign-in failed: the ID token was rejected: the claim groups is neither");
        assertThat(browser.executeScript("return location.href").asString()).isEqualTo(serverProcess.consoleUrl());
        browser.click("summary", "Use a one-time code");
        browser.awaitText("input[name=code]", "");
        browser.checkAccessibility("sign-in-oidc-failed");
    }

    @Test
    void rejectsUnsolicitedOidcCallback() {
        browser.open(serverProcess.consoleUrl());
        browser.executeScript("sessionStorage.clear()");

        browser.open(
                serverProcess.consoleUrl() + "callback?error=access_denied&error_description=Call+this+number&state=x");

        browser.awaitText(".problem", "the login was not started in this tab");
        assertThat(browser.innerText("body")).doesNotContain("Call this number");
    }

    private static void signIn() {
        runAndAwaitNavigation(() -> browser.click("button", SIGN_IN_BUTTON_TEXT));
        enterPassword();
    }

    /** Waits across any number of redirects. */
    private static void awaitElement(String selector) {
        Await.atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .until(() -> browser.executeScript("return !!document.querySelector(arguments[0])", selector)
                        .asBoolean());
    }

    private static void enterPassword() {
        browser.click("#username", "");
        browser.press("jane");
        browser.click("#password", "");
        runAndAwaitNavigation(() -> browser.press(AuthorizationServer.PASSWORD + ENTER));
    }

    /** Waits for the page that an action leads to. A script that waits in the current page fails when it is unloaded. */
    private static void runAndAwaitNavigation(Runnable action) {
        browser.executeScript("window.previous = true");
        action.run();
        Await.atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .until(() -> browser.executeScript("return !window.previous && document.readyState === 'complete'")
                        .asBoolean());
    }

    private static void grantConfigMapReadToDevGroup(Path kubeconfig) {
        try (KubernetesClient cluster = client(kubeconfig)) {
            cluster.resourceList("""
                    ---
                    {apiVersion: v1, kind: ConfigMap, metadata: {name: theme, namespace: default}}
                    ---
                    {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: dev, namespace: default},
                     rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, patch]}]}
                    ---
                    {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: dev, namespace: default},
                     roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: dev},
                     subjects: [{kind: Group, name: "acme:dev"}]}
                    """).create();
        }
    }

    /** kube-apiserver discovers its issuer in the background, and rejects all of its tokens until then. */
    private static void awaitOidcAuthenticator(Path kubeconfig) {
        String claims = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(("{\"iss\":\"" + issuer.url() + "\"}").getBytes(UTF_8));
        TokenReview unsigned = new TokenReviewBuilder()
                .withNewSpec()
                .withToken("e30." + claims + ".e30")
                .endSpec()
                .build();
        try (KubernetesClient cluster = client(kubeconfig)) {
            Await.atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(cluster.tokenReviews()
                                    .create(unsigned)
                                    .getStatus()
                                    .getError())
                            .contains("oidc: verify token"));
        }
    }

    private static KubernetesClient client(Path kubeconfig) {
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(kubeconfig.toFile()))
                .build();
    }

    private static void runControlPlaneScript(String... arguments) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(Stream.concat(Stream.of(CONTROL_PLANE_SCRIPT), Stream.of(arguments))
                        .toList())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
