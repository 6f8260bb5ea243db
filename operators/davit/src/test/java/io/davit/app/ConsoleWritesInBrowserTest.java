package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The console changes only what the user has changed, and says why it cannot. */
class ConsoleWritesInBrowserTest extends ConsoleBrowserTestBase {

    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments/";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/shop/configmaps/";

    @Test
    void keepsBothVariablesAndMountsOfAContainerThatHadNone() {
        apply(deployment("both", 0, "both:1")
                .replace("spec: {containers", "spec: {volumes: [{name: data}], containers"));
        browser.navigateTo("object/deployments.apps/shop/both/yaml");
        browser.pasteInEditor(
                "image: both:1",
                "image: both:1\n        env: [{name: MINE, value: a}]\n        volumeMounts: [{name: data, mountPath: /mine}]");
        patch(DEPLOYMENTS + "both", """
                {'spec': {'template': {'spec': {'containers': [{'name': 'app', 'image': 'both:1',
                  'env': [{'name': 'THEIRS', 'value': 'b'}], 'volumeMounts': [{'name': 'data', 'mountPath': '/theirs'}]}]}}}}""");

        saveBesideTheirChanges();

        JsonNode container = get(DEPLOYMENTS + "both").at("/spec/template/spec/containers/0");
        assertThat(container.path("env").findValuesAsString("name")).containsExactly("THEIRS", "MINE");
        assertThat(container.findValuesAsString("mountPath")).containsExactly("/theirs", "/mine");
    }

    @Test
    void keepsTheirItemBesideMyInsertionAtTheTop() {
        String deployment = deployment("top", 0, "top:1").replace("name: app,", "name: app, env: [%s],");
        apply(deployment.formatted("{name: OLD}"));
        browser.navigateTo("object/deployments.apps/shop/top/yaml");
        browser.pasteInEditor("- name: OLD", "- name: FIRST\n        - name: OLD");
        apply(deployment.formatted("{name: OLD}, {name: LAST}"));

        saveBesideTheirChanges();

        assertThat(get(DEPLOYMENTS + "top")
                        .at("/spec/template/spec/containers/0/env")
                        .findValuesAsString("name"))
                .containsExactly("FIRST", "OLD", "LAST");
    }

    @Test
    void keepsTheirLabelWhenIRemoveTheLastOtherOneAndNamesACollision() {
        apply(configMap("labeled", "{tea: green}").replace("metadata: {", "metadata: {labels: {old: label}, "));
        browser.navigateTo("object/configmaps/shop/labeled/yaml");
        browser.pasteInEditor("  labels:\n    old: label", "  # no labels");
        browser.pasteInEditor("green", "black");
        patch(CONFIG_MAPS + "labeled", "{'metadata': {'labels': {'their': 'label'}}, 'data': {'tea': 'white'}}");

        applyMineOnTop("Your values would replace theirs in data.tea.");

        assertThat(get(CONFIG_MAPS + "labeled").at("/metadata/labels").propertyNames())
                .containsExactly("their");
        assertThat(configMapData("labeled")).isEqualTo(Map.of("tea", "black"));
    }

    @Test
    void keepsLargeIntegersThroughAnEditARestoreAndAnUndoneDeletion() {
        String path = "/apis/example.com/v1/namespaces/shop/ledgers/main";
        installCrd("Ledger");
        long first = apply("""
                {apiVersion: example.com/v1, kind: Ledger, metadata: {name: main, namespace: shop},
                 spec: {accounts: [{id: 9007199254740993, owner: ann, debt: -9223372036854775807}]}}
                """);
        JsonNode original = get(path).path("spec");
        browser.navigateTo("object/ledgers.example.com/shop/main/tree");
        browser.awaitText(".tree", "9007199254740993");
        browser.click(".tabs a", "YAML");
        browser.pasteInEditor("owner: ann", "owner: bob");
        reviewAndSave();
        assertThat(get(path).path("spec"))
                .isEqualTo(Json.parse(original.toString().replace("ann", "bob")));

        browser.pasteInEditor("9007199254740993", "9007199254740992");
        browser.click("button", "Review changes");
        browser.awaitText("dialog del", "9007199254740993");
        browser.awaitText("dialog ins", "9007199254740992");
        save();
        assertThat(get(path).at("/spec/accounts/0/id").asLong()).isEqualTo(9007199254740992L);

        for (int restores = 0; restores < 2; restores++) {
            browser.navigateTo("object/ledgers.example.com/shop/main?at=" + first);
            browser.click(".heading button", "Restore this state");
            save();
            assertThat(get(path).path("spec")).isEqualTo(original);
            delete(path);
        }
    }

    @Test
    void createsAManifestWithoutANamespaceInTheSelectedOne() {
        browser.navigateTo("create/configmaps?ns=shop");
        browser.pasteInEditor("name: ''\n  namespace: shop", "name: homeless");

        reviewAndSave();

        assertThat(get(CONFIG_MAPS + "homeless").at("/metadata/namespace").asString(""))
                .isEqualTo("shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment  | paused    | paused: true                                      | the rollout is paused
            StatefulSet | on-delete | updateStrategy: {type: OnDelete}                  | its update strategy is OnDelete
            StatefulSet | partition | updateStrategy: {rollingUpdate: {partition: 1}}   | below the partition
            """)
    void saysWhyNothingWouldRestart(String kind, String name, String setting, String reason) {
        String plural = kind.equals("Deployment") ? "deployments" : "statefulsets";
        apply(deployment(name, 1, "app:1").replace("Deployment", kind).replace("replicas:", setting + ", replicas:"));
        browser.navigateTo("object/" + plural + ".apps/shop/" + name);

        browser.click(".heading button", "Restart");

        browser.awaitText("dialog .problem", reason);
        assertThat(browser.innerText("dialog")).doesNotContain("Cancel");
    }

    @Test
    void restartsADeployment() {
        apply(deployment("running", 1, "app:1"));
        browser.navigateTo("object/deployments.apps/shop/running");

        clickAction("Restart");

        assertThat(get(DEPLOYMENTS + "running")
                        .at("/spec/template/metadata/annotations")
                        .propertyNames())
                .containsExactly("kubectl.kubernetes.io/restartedAt");
    }

    @Test
    void showsTheCauseOfARejectedEditWithoutTheObject() {
        apply(deployment("typo", 0, "app:1"));
        apply("""
                {apiVersion: batch/v1, kind: Job, metadata: {name: fixed, namespace: shop},
                 spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: app, image: one}]}}}}
                """);
        apply("{apiVersion: v1, kind: Secret, metadata: {name: keys, namespace: shop}, data: {a: c2VjcmV0, b: Yg==}}");

        assertThat(rejectionOf("deployments.apps/shop/typo", "replicas: 0", "replicaz: 3"))
                .isEqualTo("spec.replicaz is not a known field. Correct its name or its indentation, or remove it.");
        assertThat(rejectionOf("jobs.batch/shop/fixed", "image: one", "image: two"))
                .isEqualTo("Job.batch \"fixed\" is invalid: spec.template.spec: field is immutable");
        assertThat(rejectionOf("secrets/shop/keys", "Yg==", "plain text"))
                .isEqualTo("The value of b in data is not base64. To enter plain text, move it to stringData.");
        assertThat(rejectionOf("secrets/shop/keys", "type:", "typo:")).startsWith("typo is not a known field.");
    }

    @Test
    void namesTheFieldAndTheRemedyOfAMistake() {
        apply(configMap("mistakes", "{port: http}"));
        apply(deployment("mistakes", 0, "app:1").replace("name: app,", "name: app, resources: {limits: {cpu: 1}},"));

        assertThat(rejectionOf("configmaps/shop/mistakes", "port: http", "port: 8080"))
                .isEqualTo("data.port must be a string. Put the value in quotes.");
        assertThat(rejectionOf("configmaps/shop/mistakes", "kind: ConfigMap", "kind: Service"))
                .isEqualTo("kind must be ConfigMap here. To create or edit the Service, select its kind in the menu.");
        assertThat(rejectionOf("deployments.apps/shop/mistakes", "replicas: 0", "replicas: '2'"))
                .isEqualTo("spec.replicas must be a whole number. Write it without quotes or a unit.");
        assertThat(rejectionOf("deployments.apps/shop/mistakes", "cpu: '1'", "cpu: -1"))
                .contains("must be greater than or equal to 0");
    }

    @Test
    void namesACollisionOfStringDataAndIgnoresLaterWritesToOtherFields() {
        String path = "/api/v1/namespaces/shop/secrets/rotated";
        apply(
                "{apiVersion: v1, kind: Secret, metadata: {name: rotated, namespace: shop}, stringData: {password: old}}");
        browser.navigateTo("object/secrets/shop/rotated/yaml");
        browser.pasteInEditor("type: Opaque", "type: Opaque\nstringData: {password: mine}");
        kubernetesClient
                .secrets()
                .inNamespace("shop")
                .withName("rotated")
                .patch(
                        new PatchContext.Builder()
                                .withPatchType(PatchType.JSON_MERGE)
                                .withFieldManager("rotator")
                                .build(),
                        "{\"stringData\": {\"password\": \"theirs\"}}");

        browser.click("button", "Review changes");
        browser.awaitText("dialog", "Your values would replace theirs in data.password.");
        browser.awaitText("dialog .problem", "in the meantime with rotator.");
        patch(path, "{'metadata': {'labels': {'first': 'write'}}}");
        browser.click("dialog button", "Apply mine on top");
        browser.awaitText("dialog", "accepted this in a dry run");
        patch(path, "{'metadata': {'labels': {'second': 'write'}}}");
        save();

        assertThat(get(path).at("/data/password").asString()).isEqualTo("bWluZQ==");
        assertThat(get(path).at("/metadata/labels").propertyNames()).containsExactly("first", "second");
    }

    @Test
    void masksEveryAnnotationOfASecretAndQuotesNoneOfItsText() {
        String secret =
                "{apiVersion: v1, kind: Secret, metadata: {name: copied, namespace: shop, annotations: {example.com/original: 'password: %s'}}, data: {name: aHVudGVy}}";
        apply(secret.formatted("hunter1"));
        apply(secret.formatted("hunter2"));

        Map.of(
                        "object/secrets/shop/copied", "example.com/original=(secret)",
                        "object/secrets/shop/copied/tree", "example.com/original (secret)",
                        "object/secrets/shop/copied/history", "example.com/original",
                        "overview?ns=shop", "example.com/original",
                        "search?ns=shop&q=example.com/original", "1 match",
                        "search?ns=shop&q=hunter", "0 matches")
                .forEach((view, text) -> {
                    browser.navigateTo(view);
                    browser.awaitText("main", text);
                    assertThat(browser.innerText("main")).as(view).doesNotContain("hunter", "aHVudGVy");
                });

        browser.navigateTo("object/secrets/shop/copied/yaml");
        browser.pasteInEditor("type: Opaque", "stringData: {password: *hunter3}");
        browser.awaitText(".field-help .problem", "put a value in quotes");
        assertThat(browser.innerText(".field-help")).doesNotContain("hunter");
        browser.click("button", "Discard");
    }

    @Test
    void restoresAFieldThatWasNull() {
        String path = "/apis/example.com/v1/namespaces/shop/options/main";
        installCrd("Option");
        String option =
                "{\"apiVersion\": \"example.com/v1\", \"kind\": \"Option\", \"metadata\": {\"name\": \"main\"}, \"spec\": {\"limit\": null}}";
        kubernetesClient.raw(path.replace("/main", ""), "POST", option);
        String revision = get(path).at("/metadata/resourceVersion").asString();
        patch(path, "{'spec': {'limit': 5}, 'extra': true}");

        browser.navigateTo("object/options.example.com/shop/main?at=" + revision);
        browser.click(".heading button", "Restore this state");
        save();

        assertThat(get(path).path("spec")).hasToString("{\"limit\":null}");
        assertThat(get(path).has("extra")).isFalse();
    }

    @Test
    void keepsTheFocusInTheViewAfterADeletion() {
        apply(configMap("doomed", "{}"));
        browser.navigateTo("object/configmaps/shop/doomed");

        clickAction("Delete");

        browser.awaitText(".verdict", "does not exist");
        browser.awaitExpression("document.activeElement.matches('main')");
    }

    @Test
    void keepsUnsavedTextWhenTheObjectIsDeleted() {
        apply(configMap("notes", "{draft: short}"));
        browser.navigateTo("object/configmaps/shop/notes/yaml");
        browser.replaceInEditor("short", "long");

        delete(CONFIG_MAPS + "notes");

        browser.awaitText(".problem", "This ConfigMap was deleted while you were editing it");
        browser.press("er");
        browser.checkAccessibility("deleted-while-editing");
        reviewAndSave();
        assertThat(configMapData("notes")).isEqualTo(Map.of("draft", "longer"));
        browser.awaitText(".tabs [aria-current]", "YAML");
    }

    private static void saveBesideTheirChanges() {
        browser.click("button", "Review changes");
        browser.awaitText("dialog", "Changed by others in the meantime, and kept");
        save();
    }

    private static void applyMineOnTop(String verdict) {
        browser.click("button", "Review changes");
        browser.awaitText("dialog", verdict);
        browser.click("dialog button", "Apply mine on top");
        save();
    }

    private static String rejectionOf(String object, String old, String pasted) {
        browser.navigateTo("object/" + object + "/yaml");
        browser.pasteInEditor(old, pasted);
        browser.click("button", "Review changes");
        browser.awaitText("dialog .problem", "");
        String text = browser.innerText("dialog .problem");
        browser.click("dialog button", "Cancel");
        browser.click("button", "Discard");
        return text;
    }
}
