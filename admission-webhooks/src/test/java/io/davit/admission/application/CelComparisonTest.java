package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.await.Await;
import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares what kube-apiserver and Davit's API server make of generated expressions: a compile error, an evaluation
 * error or a value. {@code -Ddavit.cel.seed=2} selects other expressions.
 */
@Tag("e2e")
@TestInstance(Lifecycle.PER_CLASS)
class CelComparisonTest {

    private static final long SEED = Long.getLong("davit.cel.seed", 1);
    private static final String COMPILE_ERROR = "compile error";
    private static final String EVALUATION_ERROR = "evaluation error";

    /** kube-apiserver panics while it compiles some optional list elements. Those expressions are not compared. */
    private static final String NO_RESPONSE = "no response";

    /** A response has room for only so many warnings. */
    private static final int BATCH_SIZE = 20;

    private static final Pattern OUTCOME_PATTERN = Pattern.compile("#(\\d+)=(.*)");
    private static final Pattern INVALID_RULE_PATTERN = Pattern.compile("validations\\[(\\d+)]");

    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: app, labels: {batch: %s}}
            spec:
              automountServiceAccountToken: false
              nodeSelector: {app: web, empty: ""}
              restartPolicy: Never
              terminationGracePeriodSeconds: 30
              containers:
              - name: app
                image: example.org/app:1.2.3
                args: [-v, app]
                ports: [{containerPort: 80}]
                resources: {limits: {cpu: 500m, memory: 1Gi}}
              - {name: side, image: side}
            """;

    private static final String CRD = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: pods.%1$s.example.com}
            spec:
              group: %1$s.example.com
              scope: Namespaced
              names: {plural: pods, kind: Pod}
              versions:
              - name: v1
                served: true
                storage: true
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      spec:
                        type: object
                        properties:
                          automountServiceAccountToken: {type: boolean}
                          hostPID: {type: boolean}
                          hostname: &string {type: string, maxLength: 30}
                          nodeSelector: &map {type: object, maxProperties: 4, additionalProperties: *string}
                          os: {type: object, properties: {name: *string}}
                          overhead: *map
                          restartPolicy: *string
                          terminationGracePeriodSeconds: {type: integer}
                          containers:
                            type: array
                            maxItems: 4
                            x-kubernetes-list-type: map
                            x-kubernetes-list-map-keys: [name]
                            items:
                              type: object
                              required: [name]
                              properties:
                                name: *string
                                image: *string
                                args: {type: array, maxItems: 4, items: *string, x-kubernetes-list-type: set}
                                ports: {type: array, maxItems: 4, items: {type: object, properties: {containerPort: {type: integer}}}}
                                resources: {type: object, properties: {limits: *map}}
            """;

    private Path workDir;
    private AdmissionTestCluster kubernetes;
    private AdmissionTestCluster davit;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        workDir = directory;
        KubernetesTestBase.runControlPlaneScript(
                workDir,
                "up",
                "--bare",
                "--disable-admission-plugins=ServiceAccount",
                "--feature-gates=MutatingAdmissionPolicy=true",
                "--runtime-config=admissionregistration.k8s.io/v1beta1=true");
        kubernetes = AdmissionTestCluster.of(new ConfigBuilder(
                        Config.fromKubeconfig(workDir.resolve("kubeconfig").toFile()))
                .withRequestRetryBackoffLimit(0)
                .build());
        davit = AdmissionTestCluster.start();
    }

    @AfterAll
    void stop() throws Exception {
        try {
            davit.close();
            kubernetes.close();
        } finally {
            KubernetesTestBase.runControlPlaneScript(workDir, "down");
        }
    }

    @Test
    void validatingPoliciesAgree() {
        compare(
                new RandomExpressions(SEED, "object.spec").generate(1_500, "$B", "$B", "$I", "$S", "$L"),
                BATCH_SIZE,
                this::installValidations);
    }

    @Test
    void typedRulesOfCrdsAgree() {
        compare(
                new RandomExpressions(SEED, "self").generate(800, "$B", "$B", "$I", "$S", "$L"),
                BATCH_SIZE,
                this::installRules);
    }

    @Test
    void mutatingPoliciesAgree() {
        compare(
                new RandomExpressions(SEED, "object.spec")
                        .generate(
                                300,
                                "Object{metadata: Object.metadata{annotations: {'a': $S}}}",
                                "Object{metadata: Object.metadata{annotations: $M}}",
                                "Object{spec: Object.spec{enableServiceLinks: $B}}",
                                "Object{spec: Object.spec{containers: [Object.spec.containers{name: $C.name, ?workingDir: $O}]}}",
                                "[JSONPatch{op: 'add', path: '/spec/containers/1/args', value: $L}]",
                                "[JSONPatch{op: 'add', path: '/metadata/annotations', value: $M}]",
                                "[JSONPatch{op: 'add', path: '/spec/containers/0/args/' + string($I), value: $S}]",
                                "[JSONPatch{op: 'remove', path: '/spec/nodeSelector/' + jsonpatch.escapeKey($S)}]"),
                1,
                this::installMutation);
    }

    private record Batch(String name, List<String> expressions) {

        ObjectNode pod() {
            return AdmissionTestCluster.parseObject(POD.formatted(name));
        }
    }

    /** Installs a batch, and returns what evaluates it. That yields one outcome for each expression, or none until it is in effect. */
    private interface Installer extends BiFunction<AdmissionTestCluster, Batch, Supplier<List<String>>> {}

    private void compare(List<String> expressions, int batchSize, Installer installer) {
        List<Batch> batches = Lists.partition(expressions, batchSize).stream()
                .map(each -> new Batch("b" + UUID.randomUUID(), each))
                .toList();
        List<String> expected = outcomes(kubernetes, batches, installer);
        List<String> actual = outcomes(davit, batches, installer);

        assertThat(IntStream.range(0, expressions.size())
                        .filter(i -> !actual.get(i).equals(expected.get(i))
                                && !expected.get(i).equals(NO_RESPONSE))
                        .mapToObj(i ->
                                "%s gives %s, not %s".formatted(expressions.get(i), actual.get(i), expected.get(i)))
                        .sorted(Comparator.comparing(String::length)))
                .isEmpty();
        assertThat(expected)
                .contains(EVALUATION_ERROR)
                .filteredOn(each -> each.startsWith("["))
                .hasSizeGreaterThan(expressions.size() / 3);
    }

    private static List<String> outcomes(AdmissionTestCluster cluster, List<Batch> batches, Installer installer) {
        List<Supplier<List<String>>> installed =
                batches.stream().map(each -> installer.apply(cluster, each)).toList();
        return installed.stream()
                .flatMap(each ->
                        Await.atMost(Duration.ofMinutes(2)).until(each::get, found -> !found.isEmpty()).stream())
                .toList();
    }

    private Supplier<List<String>> installValidations(AdmissionTestCluster cluster, Batch batch) {
        ObjectNode binding = PolicyObjects.createBinding(PolicyObjects.VALIDATING_KIND, batch.name(), Action.Warn);
        ObjectNode policy = policyFor(binding);
        createWithRules(cluster, policy, policy.withArray("/spec/validations"), "expression", batch);
        cluster.createOrFail(binding);
        return () -> parseOutcomes(cluster.dryRun(batch.pod()).warnings());
    }

    private Supplier<List<String>> installRules(AdmissionTestCluster cluster, Batch batch) {
        ObjectNode crd = AdmissionTestCluster.parseObject(CRD.formatted(batch.name()));
        createWithRules(
                cluster,
                crd,
                crd.withArray("/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations"),
                "rule",
                batch);
        return () -> parseOutcomes(cluster.dryRun(batch.pod().put("apiVersion", batch.name() + ".example.com/v1"))
                .body()
                .at("/details/causes")
                .findValuesAsString("message"));
    }

    /** Each rule fails with a message that has the outcome of its expression. An estimated cost that is too high counts as a compile error. */
    private static void createWithRules(
            AdmissionTestCluster cluster, ObjectNode owner, ArrayNode rules, String field, Batch batch) {
        for (String expression : batch.expressions()) {
            String prefix = "#" + rules.size() + "=";
            rules.addObject()
                    .put(field, "false")
                    .put("message", prefix + EVALUATION_ERROR)
                    .put("messageExpression", "'" + prefix + "%s'.format([dyn([" + expression + "])])");
        }
        for (JsonNode cause : cluster.dryRun(owner).body().at("/details/causes")) {
            Matcher index = INVALID_RULE_PATTERN.matcher(cause.path("field").asString(""));
            if (index.find() && !cause.path("message").asString("").contains("contributed to")) {
                ((ObjectNode) rules.get(Integer.parseInt(index.group(1))))
                        .put("message", "#" + index.group(1) + "=" + COMPILE_ERROR)
                        .remove("messageExpression");
            }
        }
        cluster.createOrFail(owner);
    }

    private static List<String> parseOutcomes(List<String> messages) {
        Map<Integer, String> outcomes = new TreeMap<>();
        messages.stream()
                .map(OUTCOME_PATTERN::matcher)
                .filter(Matcher::find)
                .forEach(each -> outcomes.put(Integer.valueOf(each.group(1)), each.group(2)));
        assertThat(outcomes.size()).as("%s", messages).isIn(0, BATCH_SIZE);
        return List.copyOf(outcomes.values());
    }

    private Supplier<List<String>> installMutation(AdmissionTestCluster cluster, Batch batch) {
        ObjectNode binding = PolicyObjects.createBinding(PolicyObjects.MUTATING_KIND, batch.name(), Action.Deny);
        if (cluster.equals(kubernetes)) {
            binding.put("apiVersion", "admissionregistration.k8s.io/v1beta1");
        }
        ObjectNode policy = policyFor(binding);
        ArrayNode mutations = policy.withObjectProperty("spec")
                .put("reinvocationPolicy", "Never")
                .putArray("mutations");
        for (String expression : List.of(
                batch.expressions().getFirst(), "[JSONPatch{op: 'add', path: '/spec/subdomain', value: 'mutated'}]")) {
            boolean isPatch = expression.startsWith("[");
            mutations
                    .addObject()
                    .put("patchType", isPatch ? "JSONPatch" : "ApplyConfiguration")
                    .putObject(isPatch ? "jsonPatch" : "applyConfiguration")
                    .put("expression", expression);
        }
        try {
            if (!cluster.create(policy).isOk()) {
                return () -> List.of(COMPILE_ERROR);
            }
        } catch (CompletionException e) {
            return () -> List.of(NO_RESPONSE);
        }
        cluster.createOrFail(binding);
        return () -> describeMutation(cluster.dryRun(batch.pod()));
    }

    private static List<String> describeMutation(AdmissionTestCluster.Response response) {
        if (!response.isOk()) {
            return List.of(EVALUATION_ERROR);
        }
        Stream<String> pointers = Stream.of(
                "/metadata/annotations",
                "/spec/enableServiceLinks",
                "/spec/nodeSelector",
                "/spec/containers/0/args",
                "/spec/containers/0/workingDir",
                "/spec/containers/1/args",
                "/spec/containers/1/workingDir");
        return response.body().path("spec").has("subdomain")
                ? List.of(pointers.map(response.body()::at).toList().toString())
                : List.of();
    }

    private static ObjectNode policyFor(ObjectNode binding) {
        GroupVersionKind kind = Manifest.kindOf(binding);
        return AdmissionTestCluster.parseObject("""
                apiVersion: %1$s
                kind: %2$s
                metadata: {name: %3$s}
                spec:
                  matchConstraints:
                    objectSelector: {matchLabels: {batch: %3$s}}
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                """.formatted(
                        kind.apiVersion(),
                        kind.kind().replace(PolicyObjects.BINDING_KIND_SUFFIX, ""),
                        Meta.of(binding).name()));
    }
}
