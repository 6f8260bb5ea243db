package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console of a user with the role {@code edit} in one namespace. */
@SuppressWarnings("NullAway.Init")
class ConsoleTenantInBrowserTest extends ConsoleBrowserTestBase {

    private static final String CACHES = "/apis/example.com/v1/namespaces/shop/caches/";

    private static Path tom;

    @BeforeAll
    static void openShop(@TempDir Path directory) {
        apply("""
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: caches.example.com},
                 spec: {group: example.com, scope: Namespaced, names: {kind: Cache, plural: caches}, versions: [
                   {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, description: A key-value store., properties: {
                     status: {type: object, x-kubernetes-preserve-unknown-fields: true},
                     spec: {type: object, required: [size, tier, clients], properties: {
                       size: {type: integer, description: The memory in gigabytes.},
                       tier: {type: string, enum: [basic, premium], default: basic, description: What you pay for.},
                       clients: {type: array, description: Who may connect., items: {type: object, required: [app],
                         properties: {app: {type: string, description: The label of the pods.}}}},
                       persistent: {type: boolean, description: Whether the data survives a restart.}}}}}}}]}}
                """);
        apply("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole,
                 metadata: {name: caches, labels: {rbac.authorization.k8s.io/aggregate-to-edit: 'true'}},
                 rules: [{apiGroups: [example.com], resources: [caches], verbs: ['*']}]}
                """);
        await(() -> get("/apis/rbac.authorization.k8s.io/v1/clusterroles/edit")
                .toString()
                .contains("caches"));
        apply(deployment("web", 1, "web:1"));
        apply(
                "{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}, ports: [{port: 80}]}}");
        apply("{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: shop}, data: {password: b2xk}}");
        apply(
                "{apiVersion: v1, kind: ResourceQuota, metadata: {name: team, namespace: shop}, spec: {hard: {services: 5}}}");
        apply("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop},
                 spec: {storageClassName: gold, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """);
        apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: unconfigured, namespace: shop},
                 spec: {volumes: [{name: settings, configMap: {name: absent}}],
                        containers: [{name: app, image: app, volumeMounts: [{name: settings, mountPath: /etc/app}]}]}}
                """);
        apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: unbound, namespace: shop},
                 spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers: [{name: app, image: app}]}}
                """);
        tom = createUser(directory, "tom", "edit");
    }

    @Test
    void offersOnlyLinksThatOpenWithoutAnError() {
        signedInWith(tom, () -> {
            browser.awaitText(".heading .note", "shop");
            browser.awaitText(".simple tr", "unconfigured");
            browser.checkAccessibility("tenant-overview");

            assertThat(browser.openEveryLink())
                    .contains("list/secrets?ns=shop", "create/caches.example.com?ns=shop")
                    .anyMatch(link -> link.matches("object/pods/.*/logs.*"))
                    .noneMatch(link -> link.contains("nodes"));
        });
    }

    @Test
    void ordersAResourceFromItsSchemaAndSeesItsStateOnAPhone() {
        String reason = "no server in the region has enough free memory for this cache; choose a smaller size";
        signedInWith(tom, () -> {
            browser.click(".sidebar a", "Caches");
            browser.click(".heading a", "Create");
            browser.awaitText(".quiet", "A key-value store.");
            browser.pasteInEditor("name: ''", "name: sessions");
            assertThat(browser.innerText(".code pre"))
                    .contains(
                            "# The memory in gigabytes. (whole number)",
                            "(one of basic, premium)",
                            "tier: basic",
                            "#persistent:");
            browser.checkAccessibility("tenant-create");
            browser.click("button", "Review changes");
            browser.awaitText("dialog .problem", "spec.size: Required value");
            browser.click("dialog button", "Cancel");
            browser.pasteInEditor("size: ", "size: 64");
            browser.pasteInEditor("app: ", "app: web");
            reviewAndSave();

            apply("""
                    {apiVersion: v1, kind: Secret, metadata: {name: sessions-login, namespace: shop,
                     ownerReferences: [{apiVersion: example.com/v1, kind: Cache, name: sessions, uid: '%s'}]}}
                    """.formatted(get(CACHES + "sessions").at("/metadata/uid").asString()));
            patch(CACHES + "sessions", """
                    {'metadata': {'annotations': {'example.com/state': 'H4sIAAAA'}},
                     'status': {'host': 'sessions.shop', 'conditions': [{'type': 'Ready', 'status': 'False', 'reason': 'NoCapacity', 'message': '%s'}]}}
                    """.formatted(reason));

            browser.awaitText(".verdict", reason);
            browser.awaitText(".facts", "size64");
            browser.awaitText(".facts", "hostsessions.shop");
            browser.awaitText("[aria-label=Dependents] a", "Secret sessions-login");
            assertThat(browser.innerText("main")).doesNotContain("H4sIAAAA");
            browser.checkAccessibility("tenant-resource");

            browser.resize(360, 740, 2);
            assertTablesFit("tenant-resource-phone");
            browser.navigateTo("overview?ns=shop");
            browser.awaitText(".simple tr", reason);
            assertTablesFit("tenant-overview-phone");
            browser.resize(1360, 850, 1);
        });
    }

    @Test
    void createsADeploymentFromItsTemplate() {
        browser.navigateTo("create/deployments.apps?ns=shop");
        browser.awaitText("#field-help code", "metadata.name");
        browser.press("templated");
        assertThat(browser.executeScript("return document.querySelector('.editor').scrollTop")
                        .asInt())
                .isZero();
        browser.saveScreenshot("create-deployment");
        browser.pasteInEditor("selector: {}", "selector: {matchLabels: {app: templated}}");
        browser.pasteInEditor("  template:\n", "  template:\n    metadata: {labels: {app: templated}}\n");
        browser.pasteInEditor("- name: ", "- name: app\n        image: app");
        reviewAndSave();

        assertThat(get("/apis/apps/v1/namespaces/shop/deployments/templated").findValuesAsString("image"))
                .containsExactly("app");
    }

    @Test
    void explainsAQuotaAPendingClaimAndAMissingConfigMap() {
        signedInWith(tom, () -> {
            browser.click(".sidebar a", "ResourceQuotas");
            browser.click(".table a", "team");
            browser.awaitText("[aria-label=Limits] tr", "services15");
            browser.checkAccessibility("tenant-quota");

            browser.navigateTo("object/persistentvolumeclaims/shop/data");
            browser.awaitText(".verdict", "\"gold\" not found");
            browser.awaitText(".facts", "StatusPendingStorage classgoldRequested1Gi");
            browser.awaitText(".card p", "Omit storageClassName");
            browser.checkAccessibility("tenant-claim");

            browser.navigateTo("object/pods/shop/unconfigured");
            browser.awaitText(".verdict", "\"absent\" not found");
            browser.awaitText(".sidebar a", "Pods");
            browser.checkAccessibility("tenant-pod");

            browser.navigateTo("object/pods/shop/unbound");
            browser.click(".card a", "PersistentVolumeClaim data");
            browser.awaitText(".verdict", "\"gold\" not found");
        });
    }

    @Test
    void tellsAUserWithoutANamespaceToAskForAccess(@TempDir Path directory) {
        Path nora = directory.resolve("nora");
        runDavit("kubeconfig", "--data=" + kubeconfig.getParent(), "--user=nora", "--out=" + nora);

        signedInWith(nora, () -> {
            browser.awaitText(".verdict", "Ask an administrator for access to a namespace");
            browser.checkAccessibility("no-namespace");
            assertThat(browser.openEveryLink()).noneMatch(link -> link.contains("pods"));
        });
    }

    @Test
    void givesADraftBackToItsUserOnly() {
        browser.navigateTo("object/secrets/shop/login/yaml");
        browser.pasteInEditor("b2xk", "ZHJhZnQ=");

        endSession();
        assertThat(browser.executeScript("return JSON.stringify(sessionStorage)")
                        .asString())
                .doesNotContain("ZHJhZnQ", "b2xk");
        browser.submitSignInCode(requestSignInCode(kubeconfig));
        browser.awaitText(".code pre", "ZHJhZnQ=");

        endSession();
        browser.submitSignInCode(requestSignInCode(tom));
        browser.awaitText("h1", "Overview");
        browser.navigateTo("object/secrets/shop/login/yaml");
        browser.awaitText(".code pre", "b2xk");
        signOut();
    }

    private static void endSession() {
        browser.executeScript(
                "return fetch('session', { method: 'DELETE', headers: { 'Davit-Console-Key': sessionStorage.getItem('key') } }).then(() => 0)");
        browser.awaitText(".sign-in", "Your session has ended");
    }

    private static void assertTablesFit(String name) {
        browser.executeScript("document.querySelector('.simple').scrollIntoView({ block: 'end' })");
        browser.checkAccessibility(name);
        assertThat(browser.executeScript(
                                "return [...document.querySelectorAll('.scroll')].map(each => each.scrollWidth - each.clientWidth)")
                        .values())
                .isNotEmpty()
                .allMatch(overflow -> overflow.asInt() == 0);
    }
}
