package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies the same manifest of each workload kind again, with kubectl's client-side and server-side apply. */
class RepeatedApplyTest extends KubernetesTestBase {

    private static final List<String> KEY_FLAGS =
            List.of("--use-signing-config=false", "--tlog-upload=false", "--key=cosign.key");
    private static final List<String> MODES = List.of("client", "server");

    @SuppressWarnings("NullAway.Init") // The chart's values need its address.
    private PrivateRegistry registry;

    private Map<String, JsonNode> storedSpecs = Map.of();

    @Override
    String chartValues() {
        try {
            registry = new PrivateRegistry(Files.createDirectory(workDir.resolve("registry")));
            return "{imageVerification: {registries: ['%s'], pullSecrets: [shared], caBundle: %s}}"
                    .formatted(registry.host(), Json.quote(registry.readFile("tls.crt")));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @BeforeAll
    void createPoliciesAndWorkloads() throws Exception {
        registry.runCommand("cosign generate-key-pair");
        String signed = registry.pushSigned("web", true, KEY_FLAGS);
        cluster.createOrFail(registry.pullSecret(NAMESPACE, "shared"));
        createMutation("mirror", "CREATE, UPDATE", """
                [JSONPatch{op: 'add', path: '/spec/containers/0/image', value: object.spec.containers[0].image.replace('public.example', '%s')},
                 JSONPatch{op: 'add', path: '/spec/containers/0/imagePullPolicy', value: 'Always'},
                 JSONPatch{op: 'add', path: '/spec/containers/0/args', value: ['run', '--safe']},
                 JSONPatch{op: 'add', path: '/spec/hostname', value: 'added'}] +
                (object.spec.containers.size() > 1 ? [] : [JSONPatch{op: 'add', path: '/spec/containers/-', value: {'name': 'proxy', 'image': 'proxy:1'}}])
                """.formatted(registry.host()));
        ObjectNode policy = Examples.manifestFromGuide("image-signatures.md", "name: signed-images");
        policy.withArray("/spec/verifyImages/images").removeAll().add(registry.host() + "/*");
        policy.withArray("/spec/verifyImages/publicKeys").add(registry.readFile("cosign.pub"));
        cluster.createOrFail(policy);
        awaitMutated(signed);

        storedSpecs = applyAll();

        assertThat(storedSpecs.values())
                .hasSize(16)
                .allSatisfy(spec -> assertThat(spec.toString()).contains(signed, "--safe", "proxy:1"));
    }

    @AfterAll
    void stopRegistry() {
        registry.close();
    }

    @Test
    @Order(1)
    void changesNothing() throws Exception {
        assertThat(applyAll()).isEqualTo(storedSpecs);
    }

    @Test
    @Order(2)
    void changesNothingAfterAPolicyWasAdded() throws Exception {
        createMutation("later", "CREATE", "[JSONPatch{op: 'add', path: '/spec/subdomain', value: 'later'}]");
        awaitMutated("later");

        assertThat(applyAll()).isEqualTo(storedSpecs);
    }

    @Test
    @Order(3)
    void followsAMovedTagExceptInAJob() throws Exception {
        String moved = registry.pushSigned("web", true, KEY_FLAGS);
        awaitMutated(moved);

        storedSpecs = applyAll();

        assertThat(storedSpecs)
                .allSatisfy((name, spec) ->
                        assertThat(spec.toString().contains(moved)).as(name).isEqualTo(!name.startsWith("job-")));
    }

    @Test
    @Order(4)
    void doesNotHideARealChangeOfAJob() {
        ObjectNode job = AdmissionTestCluster.parseObject(
                "{apiVersion: batch/v1, kind: Job, metadata: {name: job-client, namespace: shop}}");

        assertThat(cluster.patch(job, "{\"spec\": {\"template\": {\"spec\": {\"restartPolicy\": \"OnFailure\"}}}}")
                        .message())
                .contains("field is immutable");
    }

    @Test
    @Order(5)
    void changesNothingWhileTheRegistryIsDownAndNothingIsCached() throws Exception {
        registry.close();
        installation.stop(replica);
        replica = startReplica();
        awaitDenial(Examples.deployment("shop", "new", "public.example/web:1"), "the request to 127.0.0.1 failed");

        assertThat(applyAll()).isEqualTo(storedSpecs);
        assertThat(workDir.resolve("kubectl.log")).content().contains("keeps its digest");
    }

    private void createMutation(String name, String operations, String patch) {
        cluster.createOrFail("""
                apiVersion: davit.io/v1
                kind: MutatingPolicy
                metadata: {name: %s, annotations: {davit.io/pod-templates: "true"}}
                spec:
                  reinvocationPolicy: Never
                  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [%s], resources: [pods]}]}
                  mutations: [{patchType: JSONPatch, jsonPatch: {expression: %s}}]
                """.formatted(name, operations, Json.quote(patch)));
    }

    private void awaitMutated(String text) {
        Await.atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            AdmissionTestCluster.Response response =
                    cluster.dryRun(Examples.deployment("shop", "new", "public.example/web:1"));
            assertThat(response.body().path("spec").toString())
                    .as(response.message())
                    .contains(text);
        });
    }

    /** Returns the stored specs by name. */
    private Map<String, JsonNode> applyAll() throws IOException, InterruptedException {
        Map<String, JsonNode> specs = new TreeMap<>();
        for (String mode : MODES) {
            Path file = Files.writeString(workDir.resolve("workloads.yaml"), manifests(mode));
            Path log = workDir.resolve("kubectl.log");
            Process kubectl = new ProcessBuilder(
                            "kubectl",
                            "--kubeconfig=" + workDir.resolve("kubeconfig"),
                            "--cache-dir=" + workDir.resolve("cache"),
                            "apply",
                            "--server-side=" + mode.equals("server"),
                            "--filename=" + file)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            assertThat(kubectl.waitFor()).as(Files.readString(log)).isZero();
            AdmissionTestCluster.parseManifests(manifests(mode))
                    .forEach(each -> specs.put(
                            Meta.of(each.object()).name(),
                            cluster.get(each.object()).path("spec")));
        }
        return specs;
    }

    private static String manifests(String mode) {
        String containers =
                "containers: [{name: app, image: 'public.example/web:1', imagePullPolicy: Never, args: [run]}]";
        String template = "template: {metadata: {labels: {app: NAME}}, spec: {" + containers + "}}";
        String selecting = "selector: {matchLabels: {app: NAME}}, " + template;
        String job = "template: {spec: {restartPolicy: Never, " + containers + "}}";
        return String.join(
                "---\n",
                manifest("v1", "Pod", mode, containers),
                manifest("v1", "ReplicationController", mode, template),
                manifest("apps/v1", "Deployment", mode, selecting),
                manifest("apps/v1", "ReplicaSet", mode, selecting),
                manifest("apps/v1", "StatefulSet", mode, selecting),
                manifest("apps/v1", "DaemonSet", mode, selecting),
                manifest("batch/v1", "Job", mode, job),
                manifest("batch/v1", "CronJob", mode, "schedule: '@yearly', jobTemplate: {spec: {" + job + "}}"));
    }

    private static String manifest(String apiVersion, String kind, String mode, String spec) {
        return "apiVersion: %s\nkind: %s\nmetadata: {name: NAME, namespace: shop}\nspec: {%s}\n"
                .formatted(apiVersion, kind, spec)
                .replace("NAME", kind.toLowerCase(Locale.ROOT) + "-" + mode);
    }
}
