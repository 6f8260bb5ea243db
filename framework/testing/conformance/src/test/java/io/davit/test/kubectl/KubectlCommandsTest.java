package io.davit.test.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.test.DavitExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Checks the output of each kubectl command that needs neither controllers nor nodes. */
@Tag("e2e")
class KubectlCommandsTest {

    @RegisterExtension
    static final DavitExtension davit = new DavitExtension();

    @TempDir
    static Path folder;

    private static KubectlSession rootSession;

    private KubectlSession kubectl;

    @BeforeAll
    static void createRootSession() throws IOException {
        rootSession = KubectlSession.of(davit.running(), folder);
    }

    @BeforeEach
    void createNamespace(TestInfo test) {
        String name = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
        assertThat(rootSession.run("create", "namespace", name).lines())
                .containsExactly("namespace/" + name + " created");
        kubectl = rootSession.inNamespace(name);
    }

    @Test
    void getSupportsSelectorsSortingAndChunking() {
        for (String name : List.of("c", "a", "b")) {
            kubectl.run("create", "configmap", name, "--from-literal=k=" + name).assertSuccess();
        }
        kubectl.run("label", "configmap", "a", "b", "set=one").assertSuccess();
        assertThat(listedNames("get", "configmaps")).containsExactly("a", "b", "c");
        assertThat(listedNames("get", "configmaps", "--sort-by={.data.k}")).containsExactly("a", "b", "c");
        assertThat(listedNames("get", "configmaps", "--sort-by={.metadata.creationTimestamp}"))
                .containsExactlyInAnyOrder("a", "b", "c");
        assertThat(listedNames("get", "configmaps", "-l", "set=one")).containsExactly("a", "b");
        assertThat(listedNames("get", "configmaps", "-l", "set!=one")).containsExactly("c");
        assertThat(listedNames("get", "configmaps", "-l", "set in (one,two)")).containsExactly("a", "b");
        assertThat(listedNames("get", "configmaps", "--field-selector=metadata.name=c"))
                .containsExactly("c");
        assertThat(listedNames("get", "configmaps", "--chunk-size=1")).containsExactly("a", "b", "c");
        assertThat(kubectl.run("get", "configmaps", "--show-labels").lines().get(1))
                .endsWith("|set=one");
        assertThat(kubectl.run("get", "cm", "-A", "-o", "name").lines()).contains("configmap/a");
        assertThat(kubectl.run("get", "cm", "a", "-o", "yaml").assertSuccess())
                .startsWith("apiVersion: v1\ndata:\n  k: a\nkind: ConfigMap\n");
        assertThat(kubectl.run("get", "cm", "-o", "custom-columns=N:.metadata.name,K:.data.k")
                        .lines())
                .containsExactly("N|K", "a|a", "b|b", "c|c");
        KubectlSession.Output none = kubectl.run("get", "configmap", "z");
        assertThat(none.exitCode()).isEqualTo(1);
        assertThat(none.stderr()).isEqualTo("Error from server (NotFound): configmaps \"z\" not found\n");
    }

    @Test
    void getWatchPrintsChanges() throws Exception {
        kubectl.run("create", "configmap", "first").assertSuccess();
        Path run = Files.createTempDirectory(folder, "watch");
        Process watch = kubectl.start(Map.of(), "", run, "get", "configmaps", "-w");
        try {
            awaitOutput(run, "first");
            kubectl.run("create", "configmap", "second", "--from-literal=k=v").assertSuccess();
            awaitOutput(run, "second");
            kubectl.run("delete", "configmap", "second").assertSuccess();
            assertThat(Files.readString(run.resolve("out"))).startsWith("NAME ").contains("\nsecond ");
        } finally {
            watch.destroy();
            assertThat(watch.waitFor(10, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void explainDescribesKinds() {
        assertThat(kubectl.run("explain", "pods").assertSuccess())
                .contains("KIND:       Pod")
                .contains("VERSION:    v1");
        assertThat(kubectl.run("explain", "deployment.spec.replicas").assertSuccess())
                .contains("FIELD: replicas <integer>");
        assertThat(kubectl.run("explain", "pod.spec.containers.livenessProbe", "--recursive")
                        .assertSuccess())
                .contains("httpGet")
                .contains("httpHeaders")
                .contains("periodSeconds");
        KubectlSession.Output none = kubectl.run("explain", "pod.spec.nothing");
        assertThat(none.exitCode()).isEqualTo(1);
        assertThat(none.stderr()).contains("field \"nothing\" does not exist");
    }

    @Test
    void labelAndAnnotateUpdateMetadata() {
        kubectl.run("create", "configmap", "a").assertSuccess();
        assertThat(kubectl.run("label", "configmap", "a", "x=1").lines()).containsExactly("configmap/a labeled");
        KubectlSession.Output taken = kubectl.run("label", "configmap", "a", "x=2");
        assertThat(taken.exitCode()).isEqualTo(1);
        assertThat(taken.stderr()).contains("'x' already has a value (1), and --overwrite is false");
        assertThat(kubectl.run("label", "configmap", "a", "x=2", "--overwrite").lines())
                .containsExactly("configmap/a labeled");
        assertThat(kubectl.run("label", "configmap", "a", "x-").lines()).containsExactly("configmap/a unlabeled");
        assertThat(kubectl.run("annotate", "configmap", "a", "note=one two").lines())
                .containsExactly("configmap/a annotated");
        KubectlSession.Output invalid = kubectl.run("label", "configmap", "a", "x=-");
        assertThat(invalid.exitCode()).isEqualTo(1);
    }

    @Test
    void patchSupportsStrategicMergeAndJsonPatches() {
        kubectl.run("create", "deployment", "web", "--image=nginx:1").assertSuccess();
        assertThat(kubectl.run(
                                "patch",
                                "deployment",
                                "web",
                                "-p",
                                "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"side\",\"image\":\"s:1\"}]}}}}")
                        .lines())
                .containsExactly("deployment.apps/web patched");
        assertThat(getByJsonPath("deployment/web", "{.spec.template.spec.containers[*].name}"))
                .isEqualTo("side nginx");
        assertThat(kubectl.run("patch", "deployment", "web", "--type=merge", "-p", "{\"spec\":{\"replicas\":4}}")
                        .lines())
                .containsExactly("deployment.apps/web patched");
        assertThat(kubectl.run("patch", "deployment", "web", "--type=merge", "-p", "{\"spec\":{\"replicas\":4}}")
                        .lines())
                .containsExactly("deployment.apps/web patched (no change)");
        assertThat(kubectl.run(
                                "patch",
                                "deployment",
                                "web",
                                "--type=json",
                                "-p",
                                "[{\"op\":\"replace\",\"path\":\"/spec/replicas\",\"value\":2}]")
                        .lines())
                .containsExactly("deployment.apps/web patched");
        assertThat(getByJsonPath("deployment/web", "{.spec.replicas} {.metadata.generation}"))
                .isEqualTo("2 4");
    }

    @Test
    void scaleSetsReplicas() {
        kubectl.run("create", "deployment", "web", "--image=nginx:1", "--replicas=2")
                .assertSuccess();
        assertThat(kubectl.run("scale", "deployment", "web", "--replicas=5").lines())
                .containsExactly("deployment.apps/web scaled");
        assertThat(getByJsonPath("deployment/web", "{.spec.replicas}")).isEqualTo("5");
        KubectlSession.Output rejected =
                kubectl.run("scale", "deployment", "web", "--current-replicas=9", "--replicas=1");
        assertThat(rejected.exitCode()).isEqualTo(1);
        assertThat(rejected.stderr()).contains("Expected replicas to be 9, was 5");
    }

    @Test
    void editSavesTheEditorsChanges() throws IOException {
        kubectl.run("create", "configmap", "a", "--from-literal=k=old").assertSuccess();
        Path editor = kubectl.writeFile("editor.sh", "#!/bin/sh\nsed -i 's/k: old/k: new/' \"$1\"\n");
        Files.setPosixFilePermissions(editor, PosixFilePermissions.fromString("rwx------"));
        Map<String, String> environment = Map.of("KUBE_EDITOR", editor.toString(), "EDITOR", editor.toString());
        assertThat(kubectl.run(environment, "", "edit", "configmap", "a").lines())
                .containsExactly("configmap/a edited");
        assertThat(getByJsonPath("configmap/a", "{.data.k}")).isEqualTo("new");
        assertThat(kubectl.run(environment, "", "edit", "configmap", "a").stderr())
                .contains("Edit cancelled, no changes made.");
    }

    @Test
    void diffShowsWhatApplyWouldChange() {
        String first = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: old}\n";
        kubectl.runWithStdin(first, "apply", "-f", "-").assertSuccess();
        assertThat(kubectl.runWithStdin(first, "diff", "-f", "-").assertSuccess())
                .isEmpty();
        KubectlSession.Output diff = kubectl.runWithStdin(first.replace("old", "new"), "diff", "-f", "-");
        assertThat(diff.exitCode()).isEqualTo(1);
        assertThat(diff.stdout()).contains("-  k: old").contains("+  k: new");
        assertThat(getByJsonPath("configmap/a", "{.data.k}")).isEqualTo("old");
    }

    @Test
    void waitSupportsJsonPathDeleteAndTimeout() {
        kubectl.run("create", "configmap", "a", "--from-literal=k=v").assertSuccess();
        assertThat(kubectl.run("wait", "configmap/a", "--for=jsonpath={.data.k}=v", "--timeout=5s")
                        .lines())
                .containsExactly("configmap/a condition met");
        kubectl.run("delete", "configmap", "a").assertSuccess();
        assertThat(kubectl.run("wait", "configmap/a", "--for=delete", "--timeout=5s")
                        .exitCode())
                .isZero();
        KubectlSession.Output never =
                kubectl.run("wait", "namespace/default", "--for=jsonpath={.status.phase}=Gone", "--timeout=1s");
        assertThat(never.exitCode()).isEqualTo(1);
        assertThat(never.stderr()).contains("timed out waiting for the condition");
    }

    @Test
    void deleteSupportsAllCascadePolicies() {
        for (String cascade : List.of("background", "orphan", "foreground")) {
            kubectl.run("create", "deployment", cascade, "--image=nginx:1").assertSuccess();
            assertThat(kubectl.run("delete", "deployment", cascade, "--cascade=" + cascade, "--wait=false")
                            .assertSuccess())
                    .contains("deployment.apps \"" + cascade + "\" deleted");
        }
        // Without a garbage collector, the last two remain with their finalizers.
        assertThat(kubectl.run(
                                "get",
                                "deployments",
                                "-o",
                                "jsonpath={range .items[*]}{.metadata.name}={.metadata.finalizers[0]} {end}")
                        .assertSuccess())
                .isEqualTo("foreground=foregroundDeletion orphan=orphan ");
    }

    @Test
    void discoveryListsResourcesAndVersions() {
        List<String> resources = kubectl.run("api-resources").lines();
        assertThat(resources.getFirst()).isEqualTo("NAME|SHORTNAMES|APIVERSION|NAMESPACED|KIND");
        assertThat(resources)
                .contains("configmaps|cm|v1|true|ConfigMap", "deployments|deploy|apps/v1|true|Deployment")
                .contains("customresourcedefinitions|crd,crds|apiextensions.k8s.io/v1|false|CustomResourceDefinition");
        assertThat(kubectl.run("api-resources", "--namespaced=false", "-o", "name")
                        .lines())
                .contains("nodes", "namespaces")
                .doesNotContain("pods");
        assertThat(kubectl.run("api-versions").lines())
                .contains("v1", "apps/v1", "batch/v1", "rbac.authorization.k8s.io/v1", "apiextensions.k8s.io/v1");
        assertThat(kubectl.run("version").assertSuccess()).contains("Server Version: v1.");
        assertThat(kubectl.run("cluster-info").assertSuccess()).contains("is running at");
    }

    @Test
    void createSupportsCommonKinds() {
        assertThat(runCreate("configmap", "c", "--from-literal=a=1")).isEqualTo("configmap/c");
        assertThat(runCreate("secret", "generic", "s", "--from-literal=p=w")).isEqualTo("secret/s");
        assertThat(runCreate("deployment", "d", "--image=nginx:1", "--port=80")).isEqualTo("deployment.apps/d");
        assertThat(runCreate("service", "clusterip", "ci", "--tcp=80:8080")).isEqualTo("service/ci");
        assertThat(runCreate("service", "nodeport", "np", "--tcp=80")).isEqualTo("service/np");
        assertThat(runCreate("service", "loadbalancer", "lb", "--tcp=443")).isEqualTo("service/lb");
        assertThat(runCreate("service", "externalname", "en", "--external-name=db.example.com"))
                .isEqualTo("service/en");
        assertThat(runCreate("serviceaccount", "robot")).isEqualTo("serviceaccount/robot");
        assertThat(runCreate("job", "j", "--image=busybox", "--", "true")).isEqualTo("job.batch/j");
        assertThat(runCreate("cronjob", "cj", "--image=busybox", "--schedule=@daily"))
                .isEqualTo("cronjob.batch/cj");
        assertThat(runCreate("ingress", "i", "--rule=a.example.com/*=ci:80")).isEqualTo("ingress.networking.k8s.io/i");
        assertThat(runCreate("quota", "q", "--hard=pods=9")).isEqualTo("resourcequota/q");
        assertThat(runCreate("poddisruptionbudget", "pdb", "--selector=app=d", "--min-available=1"))
                .isEqualTo("poddisruptionbudget.policy/pdb");
        assertThat(runCreate("role", "r", "--verb=get", "--resource=pods"))
                .isEqualTo("role.rbac.authorization.k8s.io/r");
        assertThat(runCreate("rolebinding", "rb", "--role=r", "--user=jane"))
                .isEqualTo("rolebinding.rbac.authorization.k8s.io/rb");
        assertThat(runCreate("clusterrole", "everyday", "--verb=get", "--resource=nodes"))
                .isEqualTo("clusterrole.rbac.authorization.k8s.io/everyday");
        assertThat(runCreate("priorityclass", "everyday", "--value=7"))
                .isEqualTo("priorityclass.scheduling.k8s.io/everyday");
        assertThat(kubectl.run("run", "p", "--image=nginx:1").lines()).containsExactly("pod/p created");
        assertThat(kubectl.run("get", "services").lines().getFirst())
                .isEqualTo("NAME|TYPE|CLUSTER-IP|EXTERNAL-IP|PORT(S)|AGE");
        assertThat(getByJsonPath("service/np", "{.spec.ports[0].nodePort}")).matches("3\\d{4}");
        KubectlSession.Output again = kubectl.run("create", "configmap", "c");
        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(again.stderr()).contains("configmaps \"c\" already exists");
    }

    @Test
    void describeSupportsManyKinds() {
        kubectl.run("create", "deployment", "web", "--image=nginx:1").assertSuccess();
        kubectl.run("create", "service", "clusterip", "web", "--tcp=80").assertSuccess();
        kubectl.run("run", "p", "--image=nginx:1").assertSuccess();
        assertThat(kubectl.run("describe", "deployment", "web").assertSuccess())
                .contains("StrategyType:           RollingUpdate");
        assertThat(kubectl.run("describe", "service", "web").assertSuccess())
                .contains("Type:                     ClusterIP");
        assertThat(kubectl.run("describe", "pod", "p").assertSuccess())
                .containsPattern("Status: +Pending")
                .contains("nginx:1");
        assertThat(kubectl.run("describe", "namespace", "default").assertSuccess())
                .contains("Status:       Active");
    }

    private String runCreate(String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "create";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        String line = kubectl.run(all).assertSuccess().strip();
        assertThat(line).endsWith(" created");
        return line.substring(0, line.length() - " created".length());
    }

    private List<String> listedNames(String... arguments) {
        List<String> lines = kubectl.run(arguments).lines();
        assertThat(lines.getFirst()).startsWith("NAME|");
        return lines.stream()
                .skip(1)
                .map(line -> line.substring(0, line.indexOf('|')))
                .toList();
    }

    private String getByJsonPath(String object, String path) {
        return kubectl.run("get", object, "-o", "jsonpath=" + path).assertSuccess();
    }

    private static void awaitOutput(Path run, String text) {
        Await.atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(
                        () -> assertThat(Files.readString(run.resolve("out"))).contains(text));
    }
}
