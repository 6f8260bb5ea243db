package io.davit.test.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.DavitExtension;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs common commands on typical manifests, with the kubectl on the PATH. */
@Tag("e2e")
class ExampleManifestsTest {

    @RegisterExtension
    static final DavitExtension davit = new DavitExtension();

    @TempDir
    static Path folder;

    private static KubectlSession kubectl;

    @BeforeAll
    static void createSession() throws IOException {
        kubectl = KubectlSession.of(davit.running(), folder);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "configmap-example | configmap/nginx-config",
                "secret-example | secret/db-credentials",
                "service-example | service/nginx-service",
                "pod-example | pod/nginx-pod",
                "custom-scheduler-example | pod/custom-scheduled-pod",
                "resource-limits-example | pod/resource-demo",
                "security-context-example | pod/security-context-demo",
                "deployment-example | deployment.apps/nginx-deployment",
                "daemonset-example | daemonset.apps/fluentd-elasticsearch",
                "statefulset-example | statefulset.apps/web",
                "hpa-example | horizontalpodautoscaler.autoscaling/nginx-hpa",
                "ingress-example | ingress.networking.k8s.io/nginx-ingress",
                "network-policy-example | networkpolicy.networking.k8s.io/db-network-policy",
                "pv-pvc-example | persistentvolume/pv-example persistentvolumeclaim/pvc-example",
                "rbac-example | role.rbac.authorization.k8s.io/pod-reader rolebinding.rbac.authorization.k8s.io/read-pods",
                "crd-example | customresourcedefinition.apiextensions.k8s.io/backups.example.com"
            })
    void manifestsWorkWithCommonCommands(String manifest, String names) throws IOException {
        String file =
                kubectl.writeFile(manifest + ".yaml", readManifest(manifest)).toString();
        List<String> objects = List.of(names.split(" "));
        // A list without merge keys is sent again whenever it differs, and claim templates come back with their
        // defaults.
        String again = manifest.equals("statefulset-example") ? " configured" : " unchanged";

        assertThat(kubectl.run("apply", "-f", file).lines())
                .containsExactlyElementsOf(
                        objects.stream().map(each -> each + " created").toList());
        assertThat(kubectl.run("apply", "-f", file).lines())
                .containsExactlyElementsOf(
                        objects.stream().map(each -> each + again).toList());
        assertThat(kubectl.run("diff", "-f", file).assertSuccess()).isEmpty();

        for (String object : objects) {
            String name = object.substring(object.indexOf('/') + 1);
            List<String> table = kubectl.run("get", object).lines();
            assertThat(table).hasSize(2);
            assertThat(table.get(0)).startsWith("NAME|");
            assertThat(table.get(1)).startsWith(name + "|");
            assertThat(kubectl.run("get", object, "-o", "wide").lines()).hasSize(2);
            assertThat(kubectl.run("get", object, "-o", "name").lines()).containsExactly(object);
            assertThat(kubectl.run("get", object, "-o", "yaml").assertSuccess())
                    .contains("\n  name: " + name + "\n")
                    .contains("kubectl.kubernetes.io/last-applied-configuration");
            assertThat(kubectl.run("describe", object).assertSuccess()).containsPattern("Name: +" + name);
            assertThat(kubectl.run("label", object, "checked=yes").lines()).containsExactly(object + " labeled");
            assertThat(kubectl.run("annotate", object, "note=seen").lines()).containsExactly(object + " annotated");
            assertThat(kubectl.run(
                                    "get",
                                    object,
                                    "-o",
                                    "jsonpath={.metadata.labels.checked} {.metadata.annotations.note}")
                            .assertSuccess())
                    .isEqualTo("yes seen");
        }

        String deleted = kubectl.run("delete", "--wait=false", "-f", file).assertSuccess();
        for (String object : objects) {
            assertThat(deleted)
                    .contains("\"" + object.substring(object.indexOf('/') + 1) + "\"")
                    .contains("deleted");
        }
    }

    @Test
    void customResourcesWorkWithCommonCommands() throws IOException {
        kubectl.run(
                        "apply",
                        "-f",
                        kubectl.writeFile("crd.yaml", readManifest("crd-example"))
                                .toString())
                .assertSuccess();
        kubectl.run("wait", "crd/backups.example.com", "--for=condition=Established", "--timeout=10s")
                .assertSuccess();
        String file = kubectl.writeFile("backup.yaml", readManifest("custom-resource-example"))
                .toString();
        assertThat(kubectl.run("apply", "-f", file).lines())
                .containsExactly("backup.example.com/database-backup created");
        assertThat(kubectl.run("apply", "-f", file).lines())
                .containsExactly("backup.example.com/database-backup unchanged");
        assertThat(kubectl.run("get", "bk").lines().getFirst()).isEqualTo("NAME|AGE");
        assertThat(kubectl.run("get", "backups", "-o", "jsonpath={.items[0].spec.retention}")
                        .assertSuccess())
                .isEqualTo("7");
        assertThat(kubectl.run("describe", "backup", "database-backup").assertSuccess())
                .contains("Source:     mysql-database");
        assertThat(kubectl.run("explain", "backup.spec").assertSuccess())
                .contains("retention")
                .contains("<integer>");
        KubectlSession.Output rejected = kubectl.runWithStdin(
                readManifest("custom-resource-example").replace("retention: 7", "retention: week"), "apply", "-f", "-");
        assertThat(rejected.exitCode()).isEqualTo(1);
        assertThat(rejected.stderr()).contains("spec.retention: Invalid value: \"string\"");
        assertThat(kubectl.run("delete", "backup", "database-backup").assertSuccess())
                .contains("deleted");
        kubectl.run("delete", "crd", "backups.example.com").assertSuccess();
    }

    @ParameterizedTest
    @CsvSource({
        "node-affinity-example, .spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values[1], e2e-az2",
        "pod-affinity-example, .spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight, 100",
        "taint-toleration-example, .spec.tolerations[0].effect, NoSchedule"
    })
    void acceptsPodsWithAffinityAndTolerations(String fragment, String path, String value) throws IOException {
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: with-%s}
                spec:
                  containers: [{name: a, image: nginx}]
                """.formatted(fragment) + indent(readYamlFragment(fragment));
        assertThat(kubectl.runWithStdin(pod, "apply", "-f", "-").lines())
                .containsExactly("pod/with-" + fragment + " created");
        assertThat(kubectl.run("get", "pod", "with-" + fragment, "-o", "jsonpath={" + path + "}")
                        .assertSuccess())
                .isEqualTo(value);
    }

    @Test
    void nodesCanBeTainted() {
        kubectl.runWithStdin("apiVersion: v1\nkind: Node\nmetadata: {name: node1}\n", "create", "-f", "-")
                .assertSuccess();
        assertThat(kubectl.run("taint", "nodes", "node1", "key=value:NoSchedule")
                        .lines())
                .containsExactly("node/node1 tainted");
        assertThat(kubectl.run("describe", "node", "node1").assertSuccess()).contains("key=value:NoSchedule");
    }

    @Test
    void rejectsWebhookWithInvalidCaBundle() throws IOException {
        KubectlSession.Output rejected = kubectl.runWithStdin(readManifest("webhook-example"), "create", "-f", "-");
        assertThat(rejected.exitCode()).isEqualTo(1);
        assertThat(rejected.stderr()).contains("BadRequest").contains("illegal base64 data at input byte 0");
        String repaired = readManifest("webhook-example").replace("<base64-encoded-ca-cert>", "");
        assertThat(kubectl.runWithStdin(repaired, "create", "-f", "-").lines())
                .containsExactly(
                        "validatingwebhookconfiguration.admissionregistration.k8s.io/pod-policy-validator created");
        kubectl.run("delete", "validatingwebhookconfiguration", "pod-policy-validator")
                .assertSuccess();
    }

    /** The manifest's part that is YAML: some begin with commands. */
    private static String readYamlFragment(String name) throws IOException {
        String text = readManifest(name);
        int start = text.indexOf("tolerations:");
        return start < 0 ? text : text.substring(start);
    }

    private static String indent(String text) {
        return text.lines().map(line -> "  " + line + "\n").reduce("", String::concat);
    }

    private static String readManifest(String manifest) throws IOException {
        try (InputStream in = ExampleManifestsTest.class.getResourceAsStream("/manifests/" + manifest + ".yaml")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
