package io.davit.app;

import static io.davit.console.Browser.CONTROL;
import static io.davit.console.Browser.ENTER;
import static io.davit.console.Browser.ESCAPE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.davit.admin.client.ClientConfig;
import io.davit.app.cli.OperatorClient;
import io.davit.app.console.ConsoleExplanations;
import io.davit.console.LocalConsole;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Everyday tasks in the console of a real {@code davit up}, in Chromium. Pictures of them are left in {@code target/screenshots}. */
class ConsoleInBrowserTest extends ConsoleBrowserTestBase {

    private static final String XSS_PAYLOAD = "<img src=x onerror=\"document.title='hacked'\"><b>bold</b>";
    private static final String TERMINAL_ROW_COUNT_EXPRESSION =
            "document.querySelector('.xterm-accessibility-tree').children.length";

    @BeforeAll
    static void openShop() {
        kubernetesClient
                .load(ConsoleInBrowserTest.class.getResourceAsStream("/console/shop.yaml"))
                .inNamespace("shop")
                .fieldManager("setup")
                .serverSideApply();
    }

    @Test
    void findsAFailingPodAndItsReason() {
        browser.navigateTo("overview?ns=shop");
        browser.awaitText(".simple tr", "greedy");
        browser.awaitText(".chart", "Memory");
        browser.awaitText(".chart", "allocatable");
        browser.checkAccessibility("overview");
        browser.click(".simple a", "Pod greedy");
        browser.awaitText(".verdict", "needs more memory than its limit of 100Mi");
        browser.checkAccessibility("failing-pod");
        browser.click(".tabs a", "Events");
        browser.awaitText(".simple tr", "Successfully assigned shop/greedy");
        browser.checkAccessibility("events");
    }

    @Test
    void listsOnlyThePodsThatAWorkloadOwns() {
        apply(deployment("blog", 2, "blog:1"));
        apply(deployment("blog", 1, "blog:2").replace("name: blog", "name: blog-canary"));
        browser.navigateTo("object/deployments.apps/shop/blog-canary");
        browser.awaitText("[aria-label=Pods] tr", "Running");

        browser.navigateTo("object/deployments.apps/shop/blog");

        browser.awaitExpression("document.querySelectorAll('[aria-label=Pods] tbody tr').length === 2");
        assertThat(browser.innerText("main")).doesNotContain("canary");
        browser.navigateTo("object/deployments.apps/shop/web");
        browser.awaitText(".chart", "request");
        browser.checkAccessibility("workload");
    }

    @Test
    void showsTheRulesOfAnIngress() {
        apply("""
                {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: front, namespace: shop},
                 spec: {tls: [{hosts: [shop.example], secretName: front}],
                        defaultBackend: {resource: {apiGroup: example.com, kind: Bucket, name: pages}},
                        rules: [{host: empty.example}, {host: shop.example, http: {paths: [
                          {path: /cart, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
                """);
        browser.navigateTo("object/ingresses.networking.k8s.io/shop/front");
        browser.awaitText(".simple tr", "/cart");
        browser.awaitText(".simple tr", "Bucket pages");
        browser.awaitText(".facts a", "Secret front");
        browser.checkAccessibility("ingress");
        browser.click(".simple a", "Service web");
        browser.awaitText("h1", "web");
    }

    @Test
    void scalesADeploymentByKeyboard() {
        apply(deployment("cart", 1, "cart:1"));
        browser.navigateTo("overview");
        browser.press(":");
        browser.awaitText("dialog input", "");
        browser.press("deploy shop");
        browser.checkAccessibility("palette");
        browser.press(ENTER);
        browser.awaitText("h1", "Deployments");
        browser.awaitText(".table tr", "cart");
        browser.press("/cart" + ENTER);
        browser.awaitExpression("document.querySelectorAll('.table tbody tr').length === 1");
        browser.press("s");
        browser.awaitText("dialog input", "");
        browser.checkAccessibility("scale");
        browser.press("3" + ENTER);
        browser.awaitText(".table tr", "3/3");
        assertThat(get("/apis/apps/v1/namespaces/shop/deployments/cart")
                        .at("/spec/replicas")
                        .asInt())
                .isEqualTo(3);
    }

    @Test
    void handlesAnUpdateConflictInTheYamlEditor() {
        apply(configMap("theme", "{color: blue, size: small}"));
        browser.navigateTo("object/configmaps/shop/theme/yaml");
        browser.awaitText(".margin", "setup");
        browser.replaceInEditor("blue", "green");
        kubernetesClient
                .configMaps()
                .inNamespace("shop")
                .withName("theme")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"data\": {\"size\": \"large\", \"color\": \"red\"}}");
        browser.press(CONTROL + "s");
        browser.awaitText("dialog", "The object was changed in the meantime");
        browser.awaitText("dialog ins", "large");
        browser.checkAccessibility("conflict");
        browser.click("dialog button", "Apply mine on top");
        browser.awaitText("dialog", "accepted this in a dry run");
        assertThat(configMapData("theme")).containsEntry("color", "red");
        browser.click("dialog button", "Save");
        browser.awaitAbsent("dialog");
        assertThat(configMapData("theme")).isEqualTo(Map.of("color", "green", "size", "large"));
    }

    @Test
    void autocompletesFieldsAndShowsDryRunErrors() {
        apply(deployment("search", 1, "search:1"));
        browser.navigateTo("object/deployments.apps/shop/search/yaml");
        browser.awaitText("#field-help", "APIVersion defines");
        browser.replaceInEditor("spec:", "spec:" + ENTER + "minR");
        browser.awaitText("[role=option]", "minReadySeconds");
        browser.checkAccessibility("completion");
        browser.press(ENTER + "-1" + CONTROL + "s");
        browser.awaitText("dialog .problem", "spec.minReadySeconds: Invalid value: -1");
        browser.click("dialog button", "Cancel");
        browser.replaceInEditor("minReadySeconds: -1", "minReadySeconds: 1");
        browser.click("button", "Review changes");
        browser.click("dialog button", "Save");
        browser.awaitAbsent("dialog");
        assertThat(get("/apis/apps/v1/namespaces/shop/deployments/search")
                        .at("/spec/minReadySeconds")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void limitsTheExpansionOfYamlAliases() {
        JsonNode found = browser.executeScript("""
                return import('./model/yaml.js').then(({ fromYaml }) => [
                  'a: &a [1], b: *a',
                  'a: &a {c: 1}, b: {<<: *a}',
                  `a: &a ${'x'.repeat(10000)}, b: {[${'*a, '.repeat(1000)}]: 1}`,
                  'a0: &a0 x, ' + Array.from({ length: 40 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`),
                ].map(fields => {
                  try { return JSON.stringify(fromYaml(`{metadata: {}, ${fields}}`).b); } catch (error) { return error.message; }
                }));
                """);

        String rejected = "The aliases in the YAML expand to too much data.";
        assertThat(found.values()).map(JsonNode::asString).containsExactly("[1]", "{\"c\":1}", rejected, rejected);
    }

    @Test
    void editsPreserveUntouchedFields() {
        JsonNode found = browser.executeScript("""
                return Promise.all([import('./model/changes.js'), import('./model/yaml.js'), import('./model/merge.js')]).then(([c, y, m]) => {
                  const odd = JSON.parse('{"metadata": {}, "data": {"__proto__": "no", "constructor": "010", "at": "2026-01-01T00:00:00Z"}}');
                  const pod = (...containers) => ({ metadata: {}, spec: { containers } });
                  const [base, mine] = ['1', '2'].map(image => pod({ name: 'a', image }));
                  return [
                    c.changesBetween(odd, y.fromYaml(y.toYaml(odd))),
                    c.changesBetween(odd, { metadata: {}, data: { at: odd.data.at } }).map(change => change.path[1]),
                    m.merge(base, mine, pod({ name: 'new' }, { name: 'a', image: '1', tty: true })).merged.spec.containers,
                    y.fromYaml('metadata: {}\\nmodes: [0644, 420, 0]').modes,
                  ].map(each => JSON.stringify(each));
                });
                """);

        assertThat(found.values().stream().map(each -> each.asString().replace('"', '\'')))
                .containsExactly(
                        "[]",
                        "['__proto__','constructor']",
                        "[{'name':'new'},{'name':'a','image':'2','tty':true}]",
                        "[420,420,0]");
    }

    @Test
    void revertsToAnEarlierRevision() {
        long before = apply(configMap("prices", "{tea: cheap}"));
        apply(configMap("prices", "{tea: dear, cake: free}"));
        browser.navigateTo("object/configmaps/shop/prices");
        browser.awaitText(".facts", "dear");
        browser.awaitExpression("document.querySelector('.timebar input')?.max > this[0]", before);
        browser.executeScript("""
                const slider = document.querySelector('.timebar input');
                slider.value = arguments[0];
                slider.dispatchEvent(new Event('input'));
                """, before);
        browser.awaitText(".facts", "cheap");
        browser.checkAccessibility("past");
        browser.click(".heading button", "Restore this state");
        browser.awaitText("dialog del", "dear");
        browser.click("dialog button", "Save");
        browser.awaitText(".moment", "Live");
        assertThat(configMapData("prices")).isEqualTo(Map.of("tea", "cheap"));
    }

    @Test
    void computesDurationsRelativeToSelectedRevision() {
        apply("""
                {apiVersion: batch/v1, kind: Job, metadata: {name: endless, namespace: shop},
                 spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app, command: [sleep, 1d]}]}}}}
                """);
        var job = kubernetesClient
                .batch()
                .v1()
                .jobs()
                .inNamespace("shop")
                .withName("endless")
                .waitUntilCondition(
                        found -> found.getStatus() != null && found.getStatus().getStartTime() != null,
                        2,
                        TimeUnit.MINUTES);
        String revision = job.getMetadata().getResourceVersion();
        long then = browser.executeScript(
                        "return import('./api/time.js').then(time => time.timeOf(arguments[0]))", revision)
                .asLong();
        long seconds = (then - Instant.parse(job.getStatus().getStartTime()).toEpochMilli()) / 1000;
        browser.awaitExpression("Date.now() > this[0] + 1000", then);

        browser.navigateTo("list/jobs.batch?ns=shop&q=endless&at=" + revision);
        browser.awaitText(".table tr", "endlessRunning0/1" + seconds + "s");
        browser.checkAccessibility("past-jobs");
    }

    @Test
    void followsARollout() {
        apply(deployment("api", 2, "api:1"));
        browser.navigateTo("object/deployments.apps/shop/api");
        browser.awaitText(".verdict", "The rollout is complete");
        apply(deployment("api", 2, "api:2")
                .replace("labels:", "annotations: {simulated.davit.io/start-after: 1h}, labels:"));
        browser.awaitText(".verdict", "Rolling out: 1 of 2 replicas are up to date");
        browser.awaitText(".simple tr", "ContainerCreating");
        browser.checkAccessibility("rollout");
        apply(deployment("api", 2, "api:3"));
        browser.awaitText("code", "api:3");
        browser.awaitText(".verdict", "The rollout is complete");
        browser.press("o");
        browser.awaitText(".graph ul ul .node", "Running");
        browser.checkAccessibility("owners");
    }

    @Test
    void showsWhoDeletedAnObjectAndRestoresIt(@TempDir Path directory) {
        apply(configMap("coupons", "{summer: ten}"));
        try (OperatorClient jane = new OperatorClient(ClientConfig.read(createUser(directory, "jane", "edit")))) {
            jane.kubernetesClient()
                    .configMaps()
                    .inNamespace("shop")
                    .withName("coupons")
                    .delete();
        }
        browser.navigateTo("timeline?ns=shop&people=true");
        browser.awaitText(".timeline li", "Deleted ConfigMap shop/coupons by jane");
        browser.checkAccessibility("timeline");
        browser.click(".timeline li:has(.badge.bad) a", "coupons");
        browser.awaitText(".facts", "summer");
        browser.click(".heading button", "Restore this state");
        browser.click("dialog button", "Save");
        browser.awaitText(".moment", "Live");
        assertThat(configMapData("coupons")).isEqualTo(Map.of("summer", "ten"));
    }

    @Test
    void comparesTwoRevisionsWithoutSecretValues() {
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, data: {password: %s}}";
        apply(secret.formatted("b2xk"));
        long from = apply(configMap("hours", "{open: nine}"));
        apply(configMap("hours", "{open: ten}"));
        long to = apply(secret.formatted("bmV3"));
        apply(configMap("hours", "{open: eleven}"));
        browser.navigateTo("compare?ns=shop&people=true&from=" + from + "&at=" + to);
        browser.awaitText(".stack li", "ConfigMap shop/hours by kubernetes-admin");
        browser.awaitText("del", "nine");
        browser.awaitText("ins", "ten");
        browser.awaitText("ins", "(secret)");
        assertThat(browser.innerText("main")).doesNotContain("eleven", "b2xk", "bmV3");
        browser.checkAccessibility("compare");
    }

    @Test
    void readsLogsAndUsesAShell() {
        browser.navigateTo("object/pods/shop/talker");
        browser.awaitText(".badge", "Running");
        browser.press("l");
        browser.awaitText(".output", "<b>ready</b> <script>");
        browser.checkAccessibility("logs");
        openShell();
        browser.press("stty size" + ENTER);
        awaitTerminalSize();
        browser.checkAccessibility("shell");
        int rows =
                browser.executeScript("return " + TERMINAL_ROW_COUNT_EXPRESSION).asInt();
        browser.resize(1000, 600, 1);
        browser.awaitExpression(TERMINAL_ROW_COUNT_EXPRESSION + " < this[0]", rows);
        browser.press("stty size" + ENTER);
        awaitTerminalSize();
        browser.press("exit 3" + ENTER);
        browser.awaitText(".bar [role=status]", "exit code");
        browser.awaitText(".bar button", "Connect");
    }

    @Test
    void triggersAndSuspendsACronJob() {
        apply("""
                {apiVersion: batch/v1, kind: CronJob, metadata: {name: report, namespace: shop},
                 spec: {schedule: '0 3 29 2 *', timeZone: Europe/Paris, jobTemplate: {metadata: {labels: {team: sales}},
                   spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: report}]}}}}}}
                """);
        apply("""
                {apiVersion: batch/v1, kind: Job, metadata: {name: unrelated, namespace: shop},
                 spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}}
                """);
        browser.navigateTo("object/cronjobs.batch/shop/report");
        browser.awaitText(".facts", "0 3 29 2 *");
        browser.awaitText(".quiet", "There are no Jobs");
        clickAction("Trigger");
        browser.awaitText(".simple a", "report-manual-");
        clickAction("Suspend");
        browser.awaitText(".facts .badge", "Suspended");
        browser.awaitText(".heading button", "Resume");
        browser.checkAccessibility("cronjob");
        clickAction("Resume");
        browser.awaitAbsent(".facts .badge");
        browser.click(".simple a", "report-manual-");
        browser.awaitText(".chips", "team=sales");
        browser.awaitText(".chips", "cronjob.kubernetes.io/instantiate=manual");
    }

    @Test
    void revealsTheValueOfASecretOnRequest() {
        apply("{apiVersion: v1, kind: Secret, metadata: {name: keys, namespace: shop},"
                + " stringData: {password: sésame, user: alibaba}, data: {seed: /w==}}");
        browser.navigateTo("object/secrets/shop/keys");
        browser.awaitText(".simple tr", "password7 bytes");
        assertThat(browser.innerText("main")).doesNotContain("sésame");
        browser.click("[aria-label='Reveal password']", "");
        browser.awaitText(".simple code", "sésame");
        browser.click("[aria-label='Reveal seed']", "");
        browser.awaitText(".simple code", "Binary data, in base64: /w==");
        browser.checkAccessibility("secret");
        browser.click("[aria-label='Hide password']", "");
        browser.awaitText("[aria-label='Reveal password']", "");
        assertThat(browser.innerText("main")).doesNotContain("sésame", "alibaba");
    }

    @Test
    void showsTheAddressPortsAndEnvironmentOfAPod() {
        apply("{apiVersion: v1, kind: Secret, metadata: {name: till, namespace: shop}, stringData: {pin: unseen}}");
        apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: till, namespace: shop},
                 spec: {containers: [{name: app, image: app, ports: [{name: http, containerPort: 8080}],
                   envFrom: [{prefix: OPT_, configMapRef: {name: options, optional: true}}],
                   env: [{name: MODE, value: fast}, {name: PIN, valueFrom: {secretKeyRef: {name: till, key: pin}}},
                         {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]}]}}
                """);
        browser.navigateTo("object/pods/shop/till");
        browser.awaitText(".badge", "Running");
        browser.awaitText(
                ".facts",
                "Pod IP"
                        + get("/api/v1/namespaces/shop/pods/till")
                                .at("/status/podIP")
                                .asString());
        browser.awaitText(".facts", "8080/TCP (http) of app");
        browser.awaitText(".environment tr", "OPT_*all keys of ConfigMap options");
        browser.awaitText(".environment tr", "MODEfast");
        browser.awaitText(".environment tr", "NODEfield spec.nodeName");
        browser.awaitText(".environment tr", "PINkey pin of Secret till");
        assertThat(browser.innerText("main")).doesNotContain("unseen");
        browser.checkAccessibility("pod");
    }

    /** The node has no kubelet, so its pods have no grace period. */
    @Test
    void drainsNodeRespectingPodDisruptionBudgets() {
        apply("{apiVersion: v1, kind: Node, metadata: {name: spare}}");
        String pod = """
                {apiVersion: v1, kind: Pod, metadata: {name: %1$s, namespace: shop, labels: {app: %1$s}, annotations: %2$s},
                 spec: {nodeName: spare, terminationGracePeriodSeconds: 0, tolerations: [{operator: Exists}],
                        containers: [{name: app, image: app}]}}
                """;
        apply(pod.formatted("loose", "{}"));
        apply(pod.formatted("guarded", "{}"));
        apply(pod.formatted("static", "{kubernetes.io/config.mirror: hash}"));
        var pods = kubernetesClient.pods().inNamespace("shop");
        pods.withName("guarded")
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"phase\": \"Running\"}}");
        apply("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: guarded, namespace: shop},"
                + " spec: {minAvailable: 1, selector: {matchLabels: {app: guarded}}}}");
        browser.navigateTo("object/nodes/-/spare");
        clickAction("Cordon");
        browser.awaitText(".badge", "Cordoned");
        clickAction("Uncordon");
        browser.awaitText(".badge", "Schedulable");
        browser.click(".heading button", "Drain");
        browser.awaitText("dialog tr", "shop/loosehas no controller");
        browser.awaitText("dialog form:invalid", "");
        browser.click("dialog label", "Evict pods that no controller will replace");
        browser.click("dialog button", "Drain");
        browser.awaitText("dialog tr", "shop/guardedCannot evict pod as it would violate the pod's disruption budget");
        browser.awaitText("dialog", "Waiting for 1 pod.");
        browser.checkAccessibility("drain");
        kubernetesClient
                .policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace("shop")
                .withName("guarded")
                .delete();
        browser.awaitAbsent("dialog");
        browser.awaitText(".badge", "Cordoned");
        assertThat(pods.withField("spec.nodeName", "spare").list().getItems())
                .extracting(each -> each.getMetadata().getName())
                .containsExactly("static");
        browser.checkAccessibility("node");
        pods.withName("static").delete();
        kubernetesClient.nodes().withName("spare").delete();
    }

    @Test
    void deletesObjectFoundByGlobalSearch() {
        apply(
                "{apiVersion: v1, kind: ServiceAccount, metadata: {name: old, namespace: shop, labels: {team: retired}}}");
        browser.navigateTo("overview");
        browser.click(".goto", "");
        browser.awaitText("dialog input", "");
        browser.press("retired" + ENTER);
        browser.awaitText("[role=status]", "1 match");
        browser.checkAccessibility("search");
        browser.click(".simple a", "old");
        browser.awaitText(".facts", "team=retired");
        browser.press(CONTROL + "d");
        browser.click("dialog button", "Delete");
        browser.awaitText(".verdict", "This ServiceAccount does not exist");
        browser.awaitText(".timeline li", "Deleted ServiceAccount shop/old by kubernetes-admin");
    }

    @Test
    void explainsSchedulingConnectionsAutoscalersAndPolicies() {
        browser.navigateTo("object/pods/shop/huge");
        browser.awaitText("pre", "NodeResourcesFit Insufficient cpu (requested 900, free ");
        browser.checkAccessibility("unschedulable");
        browser.navigateTo("connection?ns=shop&from=talker&to=web:80");
        browser.awaitText(".verdict", "NetworkPolicy shop/closed isolates the pod");
        browser.checkAccessibility("connection");
        browser.navigateTo("object/horizontalpodautoscalers.autoscaling/shop/web");
        browser.awaitText(".verdict", "shop/web scales Deployment web");
        browser.awaitText(".chart", "Desired replicas");
        browser.checkAccessibility("autoscaler");
        browser.navigateTo("policies?ns=shop");
        browser.awaitText(".simple tr", "Service webshopteamsa Service needs the label team");
        browser.awaitText(".simple tr", "image-tags");
        browser.checkAccessibility("policies");
    }

    @Test
    void showsBackupVerificationAndRecordedReconciles() {
        kubernetesClient
                .apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName("backupruns.davit.io")
                .waitUntilCondition(crd -> crd != null && crd.getStatus() != null, 2, TimeUnit.MINUTES);
        apply("{apiVersion: davit.io/v1, kind: Backup, metadata: {name: nightly, namespace: shop},"
                + " spec: {schedule: '0 3 1 1 *', source: shop}}");
        apply("{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: first, namespace: shop},"
                + " spec: {backupRef: {name: nightly}}}");
        browser.navigateTo("list/backups.davit.io?ns=shop");
        browser.awaitText(".table th", "Last Verified");
        browser.click(".table a", "nightly");
        browser.click("button", "Record reconciles");
        browser.awaitText(".timeline li", "Decision");
        browser.awaitText(".simple tr", "Verified");
        browser.checkAccessibility("backup");
        browser.click(".sidebar a", "Backups");
        browser.click(".simple a", "first");
        browser.awaitText(".verdict", "Verified");
    }

    @Test
    void escapesMarkup() {
        kubernetesClient
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("markup")
                        .withNamespace("shop")
                        .addToAnnotations("note", XSS_PAYLOAD)
                        .endMetadata()
                        .addToData("page", XSS_PAYLOAD)
                        .build())
                .fieldManager(URLEncoder.encode(XSS_PAYLOAD, UTF_8))
                .serverSideApply();
        String role = "<img src=x onerror=alert(1)>";
        kubernetesClient
                .resource(new RoleBuilder()
                        .withNewMetadata()
                        .withName(role)
                        .withNamespace("shop")
                        .endMetadata()
                        .build())
                .create();
        for (String tab : List.of("summary", "tree", "yaml", "history")) {
            browser.navigateTo("object/configmaps/shop/markup/" + tab);
            browser.awaitText(".tabs [aria-current]", "");
            browser.awaitText("main", XSS_PAYLOAD);
            browser.awaitAbsent("main img");
        }
        browser.navigateTo("list/roles.rbac.authorization.k8s.io?ns=shop");
        browser.click(".table a", role);
        browser.awaitText("h1", role);
        browser.click(".tabs a", "Tree");
        browser.awaitText(".tree", role);
        browser.awaitAbsent("main img");
        browser.checkAccessibility("tree");
    }

    @Test
    void ignoresDeleteShortcutForInvalidObjectName() {
        for (String name : List.of("", "..")) {
            browser.navigateTo("object/configmaps/shop/" + name);
            browser.awaitText(".problem", "“" + name + "” is not a name");
            browser.press(CONTROL + "d");
            browser.awaitAbsent("dialog");
        }
    }

    @Test
    void isReadableInDarkModeOnAPhoneAndZoomed() {
        browser.navigateTo("list/pods?ns=shop");
        browser.awaitText(".table tr", "talker");
        browser.awaitText(".heading a", "Create");
        browser.checkAccessibility("pods");
        browser.click("[aria-label='Switch between light and dark']", "");
        browser.checkAccessibility("pods-dark");
        browser.resize(680, 425, 2);
        browser.checkAccessibility("zoomed");
        browser.resize(360, 740, 2);
        browser.navigateTo("object/deployments.apps/shop/web");
        browser.awaitText(".simple tr", "Running");
        browser.checkAccessibility("phone");
        browser.click("[aria-label='Switch between light and dark']", "");
        browser.click("[aria-label=Menu]", "");
        browser.click(".sidebar a", "Timeline");
        browser.awaitText(".timeline li", "");
        browser.click("[aria-label='One revision back']", "");
        browser.awaitText(".moment", "revision");
        browser.checkAccessibility("phone-past");
    }

    @Test
    void hidesViewsAndActionsDeniedByRbac(@TempDir Path directory) {
        apply("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: scaler, namespace: shop},
                 rules: [{apiGroups: [apps], resources: [deployments/scale], resourceNames: [web], verbs: [patch]}]}
                """);
        apply("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: scaler, namespace: shop},
                 roleRef: {kind: Role, name: scaler}, subjects: [{kind: User, name: vera}]}
                """);
        browser.navigateTo("overview");
        signOut();
        browser.checkAccessibility("sign-in");
        browser.submitSignInCode(requestSignInCode(createUser(directory, "vera", "view")));
        try {
            browser.awaitText(".topbar", "vera");
            browser.awaitText(".heading .note", "shop");
            browser.awaitText(".simple tr", "greedy");
            browser.awaitText(".chart", "Memory");
            assertThat(browser.innerText("main")).doesNotContain("cannot", "forbidden");
            browser.checkAccessibility("overview-of-one-namespace");
            browser.navigateTo("list/secrets?ns=shop");
            browser.awaitText(".problem", "User \"vera\" cannot list resource \"secrets\"");
            browser.navigateTo("object/pods/shop/greedy");
            browser.awaitText(".verdict", "shop/greedy");
            browser.awaitText(".tabs a", "Logs");
            assertThat(browser.innerText(".tabs")).doesNotContain("Shell");
            browser.press(CONTROL + "d");
            browser.awaitText("dialog .problem", "You do not have permission");
            browser.press(ESCAPE);
            browser.awaitAbsent("dialog");
            assertThat(browser.innerText(".heading .tools")).isEmpty();
            browser.press("s");
            browser.awaitText("main", "You do not have permission to open a shell");
            browser.navigateTo("list/deployments.apps?ns=shop");
            browser.awaitText(".table a", "web");
            assertThat(browser.innerText(".heading .tools")).doesNotContain("Create");
            browser.navigateTo("object/deployments.apps/shop/web/yaml");
            browser.awaitText(".heading button", "Scale");
            assertThat(browser.innerText(".heading .tools")).isEqualTo("Scale");
            browser.awaitText(".bar", "You do not have permission to edit");
            browser.awaitText("textarea[readonly]", "");
            browser.checkAccessibility("viewer");
        } finally {
            signOut();
        }
    }

    @Test
    void hidesCredentialsFromScriptsAndOtherSites() throws IOException {
        browser.navigateTo("overview");
        assertThat(browser.executeScript("return document.cookie").asString()).isEmpty();
        assertThat(browser.executeScript("return Object.keys(localStorage).filter(key => key !== 'theme')"))
                .isEmpty();
        assertThat(
                        browser.executeScript(
                                "return performance.getEntriesByType('resource').map(each => each.name)"
                                        + ".filter(name => !name.startsWith(location.origin) || name.includes(sessionStorage.getItem('key')))"))
                .isEmpty();
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            byte[] page = ("<iframe src='" + serverProcess.consoleUrl() + "'></iframe>").getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        other.start();
        try {
            browser.open("http://127.0.0.1:" + other.getAddress().getPort() + "/");
            browser.executeScript("""
                    const body = new Blob([JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'forged' } })]);
                    const url = new URL('/api/v1/namespaces', arguments[0]);
                    return fetch(url, { method: 'POST', mode: 'no-cors', credentials: 'include', body }).then(() => 0, () => 0);
                    """, serverProcess.consoleUrl());
            assertThat(kubernetesClient.namespaces().withName("forged").get()).isNull();
            assertThat(browser.drainConsoleErrors()).anyMatch(error -> error.contains("frame-ancestors"));
        } finally {
            other.stop(0);
        }
    }

    @Test
    void localConsoleWorksWithoutHistoryViews() {
        ClientConfig clientConfig = ClientConfig.read(kubeconfig);
        ConsoleExplanations explanations = new ConsoleExplanations(clientConfig, null);
        try (LocalConsole local = new LocalConsole(
                new LocalConsole.DirectUpstream(clientConfig.server(), clientConfig.sslContext(), clientConfig::token),
                0,
                (topic, query, _) -> explanations.handle(topic, query),
                _ -> {})) {
            browser.open(local.url().toString());
            browser.submitSignInCode(local.createSignInCode());
            browser.navigateTo("list/configmaps?ns=shop");
            browser.awaitText(".table tr", "kube-root-ca.crt");
            apply(configMap("late", "{a: b}"));
            browser.click(".table a", "late");
            browser.click(".tabs a", "YAML");
            browser.replaceInEditor("a: b", "a: c");
            browser.press(CONTROL + "s");
            browser.click("dialog button", "Save");
            browser.awaitAbsent("dialog");
            assertThat(configMapData("late")).isEqualTo(Map.of("a", "c"));
            browser.navigateTo("object/pods/shop/talker");
            browser.awaitText(".verdict", "shop/talker");
            browser.awaitText(".badge", "Running");
            openShell();
            assertThat(browser.innerText("body")).doesNotContain("Timeline", "History", "Live");
            browser.open("about:blank");
        }
    }

    /** The terminal draws on a canvas. Its text is in the document only for screen readers. */
    private static void openShell() {
        browser.click(".tabs a", "Shell");
        browser.click(".bar label:has(:enabled)", "Screen reader mode");
        browser.click(".bar button", "Connect");
        browser.awaitText(".xterm-accessibility-tree", "#");
        browser.press("echo in $HOSTNAME" + ENTER);
        browser.awaitText(".xterm-accessibility-tree", "in talker");
    }

    private static void awaitTerminalSize() {
        browser.awaitExpression("[...document.querySelectorAll('.xterm-accessibility-tree > *')]"
                + ".some(row => row.textContent.startsWith(" + TERMINAL_ROW_COUNT_EXPRESSION + " + ' '))");
    }
}
