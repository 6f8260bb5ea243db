package io.davit.admission.migration;

import static io.davit.admission.migration.ImportedPolicies.parseManifests;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.check.CheckedManifest;
import io.davit.admission.check.ManifestCheck;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.migration.PolicyImport.Outcome;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.model.meta.Meta;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

@TestInstance(Lifecycle.PER_CLASS)
class PolicyImportTest {

    private static final String OBJECTS_YAML = """
            {apiVersion: v1, kind: Namespace, metadata: {name: team-a, labels: {tier: prod}}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: one, namespace: team-a}, spec: {containers: [{name: a, image: bad}]}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: good, namespace: team-a}, spec: {containers: [{name: a, image: ok}]}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: two, namespace: team-b, labels: {app: web-1}}
            spec: {containers: [{name: a, image: bad}]}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: three, namespace: other}, spec: {containers: [{name: a, image: bad}]}}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: job, namespace: team-a}
            spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: bad}]}}}
            ---
            {apiVersion: example.org/v1, kind: Goose, metadata: {name: goose, namespace: other}, spec: {containers: [{image: bad}]}}
            """;

    private static final String CONSTRAINT_TEMPLATE_YAML = """
            apiVersion: templates.gatekeeper.sh/v1
            kind: ConstraintTemplate
            metadata: {name: images}
            spec:
              crd:
                spec:
                  names: {kind: Images}
                  validation:
                    openAPIV3Schema:
                      type: object
                      properties: {enabled: {type: boolean, default: true}}
              targets:
              - target: admission.k8s.gatekeeper.sh
                code:
                - engine: K8sNativeValidation
                  source:
                    matchConditions:
                    - {name: is enabled, expression: "has(variables.params.enabled) && variables.params.enabled"}
                    validations:
                    - expression: "variables.anyObject.spec.containers.all(c, c.image in variables.params.images) // a comment"
            ---
            """;

    private final ManifestCheck check = new ManifestCheck();

    @AfterAll
    void close() {
        check.close();
    }

    @Test
    void appliesKyvernoPodRuleToPodControllers() {
        assertThat(findViolatingObjects(clusterPolicy("", """
                match: {any: [{resources: {kinds: [Pod], namespaces: [team-*]}}]},
                exclude: {any: [{resources: {namespaces: [team-b]}}, {subjects: [{kind: Group, name: "admins:*"}]}]}
                """)))
                .containsExactly("Pod team-a/one denied", "Job team-a/job denied");
        assertThat(findViolatingObjects(clusterPolicy("", "match: {resources: {kinds: [v1/Pod], namespaces: [team-a]}}")
                        .replace(
                                "name: images}",
                                "name: images, annotations: {pod-policies.kyverno.io/autogen-controllers: none}}")))
                .containsExactly("Pod team-a/one denied");
    }

    @Test
    void evaluatesEachKyvernoMatchAlternativeSeparately() {
        assertThat(findViolatingObjects(clusterPolicy("", """
                match: {any: [
                  {resources: {kinds: [Pod], namespaceSelector: {matchExpressions: [{key: tier, operator: In, values: [prod]}]}}},
                  {resources: {kinds: [Pod], selector: {matchLabels: {app: web-?}}}},
                  {resources: {kinds: [example.org/v1/Goose], names: ["go*"]}}]}
                """)))
                .containsExactly("Pod team-a/one denied", "Pod team-b/two denied", "Goose other/goose denied");
    }

    @Test
    void appliesKyvernoFailureActionOverridesPerNamespace() {
        assertThat(findViolatingObjects(clusterPolicy(
                        "validationFailureActionOverrides: [{action: Audit, namespaces: [team-a, team-b]}],",
                        "match: {all: [{resources: {kinds: [Pod]}}]}")))
                .containsExactly("Pod team-a/one", "Pod team-b/two", "Pod other/three denied", "Job team-a/job");
    }

    @Test
    void restrictsNamespacedKyvernoPolicyToItsNamespace() {
        assertThat(findViolatingObjects("""
                apiVersion: policies.kyverno.io/v1
                kind: NamespacedValidatingPolicy
                metadata: {name: images, namespace: team-a}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                  validations: [{expression: "object.spec.containers.all(c, c.image == 'ok')"}]
                """)).containsExactly("Pod team-a/one denied", "Job team-a/job denied");
    }

    @Test
    void convertsGatekeeperConstraintParametersAndMatch() {
        assertThat(findViolatingObjects(CONSTRAINT_TEMPLATE_YAML + """
                apiVersion: constraints.gatekeeper.sh/v1beta1
                kind: Images
                metadata: {name: teams}
                spec:
                  match: {kinds: [{apiGroups: [""], kinds: [Pod]}], namespaces: [team-*], excludedNamespaces: ["*-b"]}
                  parameters: {images: [ok, "it's\\n"], weights: [1, 2.5, null, {}]}
                ---
                apiVersion: constraints.gatekeeper.sh/v1beta1
                kind: Images
                metadata: {name: web}
                spec:
                  enforcementAction: warn
                  match: {kinds: [{kinds: [Pod]}], labelSelector: {matchLabels: {app: web-1}}}
                  parameters: {images: []}
                ---
                {apiVersion: constraints.gatekeeper.sh/v1beta1, kind: Images, metadata: {name: without-parameters}}
                """))
                .containsExactly("Pod team-a/one denied", "Pod team-b/two");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '"', textBlock = """
            Pod | pods/resize
            Service | services/status
            Scale | statefulsets/scale
            Eviction | pods/eviction
            '*' | pods/ephemeralcontainers
            """)
    void keepsTheSubresourcesThatGatekeeperReviews(String kind, String subresource) {
        assertThat(convert(CONSTRAINT_TEMPLATE_YAML + """
                {apiVersion: constraints.gatekeeper.sh/v1beta1, kind: Images, metadata: {name: a},
                 spec: {match: {kinds: [{kinds: [%s]}]}}}""".formatted(kind))
                        .at("/spec/matchConstraints")
                        .toString())
                .contains(subresource);
    }

    @Test
    void leavesARuleWithoutBackgroundOutOfScans() {
        assertThat(Meta.of(convert(clusterPolicy("background: false,", "match: {resources: {kinds: [Pod]}}")))
                        .annotations())
                .containsEntry(PolicyObjects.SCAN_ANNOTATION, "false");
    }

    private static ObjectNode convert(String yaml) {
        return PolicyImport.convertAll(parseManifests(yaml), PolicyImport.Format.RESOURCES)
                .getFirst()
                .objects()
                .getFirst();
    }

    @Test
    void reportsUnconvertiblePolicies() {
        String pods = "match: {resources: {kinds: [Pod]}}";
        assertThat(PolicyImport.convertAll(
                        parseManifests(
                                String.join(
                                        "---\n",
                                        clusterPolicy("", pods + ", preconditions: {all: [{key: a}]}"),
                                        clusterPolicy("", pods + ", exclude: {teams: [admin]}"),
                                        clusterPolicy("", "match: {resources: {kinds: Pod}}"),
                                        clusterPolicy("admission: false,", pods),
                                        clusterPolicy("", pods).replace("cel:", "manifests:"),
                                        clusterPolicy("", pods)
                                                .replace("c.image == 'ok'", "http.Get(c.image).ok == true"),
                                        "{apiVersion: kyverno.io/v2, kind: PolicyException, metadata: {name: a}}\n",
                                        "{apiVersion: constraints.gatekeeper.sh/v1beta1, kind: Other, metadata: {name: a}}\n",
                                        CONSTRAINT_TEMPLATE_YAML.replace("K8sNativeValidation", "Rego")
                                                + "{apiVersion: constraints.gatekeeper.sh/v1beta1, kind: Images, metadata: {name: a}}")),
                        PolicyImport.Format.RESOURCES))
                .noneMatch(Outcome::isConverted)
                .extracting(each -> each.notes().getFirst())
                .zipSatisfy(
                        List.of(
                                "the operator '' is not supported",
                                "teams is not supported",
                                "kinds must be a list",
                                "admission: false",
                                "validate.manifests is not supported",
                                "undeclared reference to 'http'",
                                "do not have this exception",
                                "its ConstraintTemplate is not among the files",
                                "has only Rego"),
                        (note, expected) -> assertThat(note).contains(expected));
    }

    private static String clusterPolicy(String spec, String rule) {
        return """
                {apiVersion: kyverno.io/v1, kind: ClusterPolicy, metadata: {name: images},
                spec: {validationFailureAction: Enforce, %s rules: [{name: ok, %s,
                validate: {message: "only\\nok", cel: {expressions: [{expression: "object.spec.containers.all(c, c.image == 'ok')"}]}}}]}}
                """.formatted(spec, rule);
    }

    private List<String> findViolatingObjects(String source) {
        List<Outcome> outcomes = PolicyImport.convertAll(parseManifests(source), PolicyImport.Format.RESOURCES);
        assertThat(outcomes).isNotEmpty().allMatch(Outcome::isConverted);
        List<Manifest> policies = outcomes.stream()
                .flatMap(each -> each.objects().stream())
                .map(each -> new Manifest("imported.yaml", 1, each))
                .toList();
        return check.check(policies, parseManifests(OBJECTS_YAML)).stream()
                .filter(each -> each.findings().stream().anyMatch(finding -> !finding.unchecked()))
                .map(PolicyImportTest::describeResult)
                .toList();
    }

    private static String describeResult(CheckedManifest checked) {
        assertThat(checked.findings()).noneMatch(each -> each.message().contains("resulted in error"));
        return checked.manifest().title() + (checked.isRejected() ? " denied" : "");
    }
}
