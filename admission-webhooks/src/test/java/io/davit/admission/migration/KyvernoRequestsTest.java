package io.davit.admission.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.application.SigstoreMock;
import io.davit.admission.migration.PolicyImport.Format;
import io.davit.admission.migration.PolicyImport.Outcome;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests the rules that depend on more than the object: on operations, users, other objects and other rules. */
class KyvernoRequestsTest {

    private static final String POD_RULE_PREFIX = "name: pods, match: {resources: {kinds: [Pod]}}, ";
    private static final String CLUSTER_OBJECTS_YAML = """
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: apps, namespace: platform}, data: {shop: '["web", "cart"]'}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop, labels: {tier: front}}, spec: {selector: {app: web}}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: db, namespace: shop}, spec: {selector: {app: db}}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: cart, namespace: ops, labels: {tier: front}}, spec: {selector: {app: cart}}}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: admins, namespace: ops}
            roleRef: {kind: ClusterRole, name: admin}
            subjects: [{kind: User, name: root}, {kind: ServiceAccount, name: deployer}]
            """;

    @Test
    void allowsUpdateAndDeleteOfExistingViolations() {
        ImportedPolicies policies = new ImportedPolicies(
                clusterPolicyWithRule("validate: {message: only web, pattern: {metadata: {labels: {app: web}}}}"));
        assertThat(policies.admit(pod("web"), pod("db"), "jane").denials()).containsExactly("only web");
        assertThat(policies.admit(pod("cart"), pod("db"), "jane").denials()).isEmpty();
        assertThat(policies.admit(pod("db"), null, "jane").denials()).isEmpty();
    }

    @Test
    void deniesDeletionUnlessTheUserHasAnExcludedClusterRole() {
        ImportedPolicies policies = new ImportedPolicies(clusterPolicyWithRule("""
                exclude: {clusterRoles: [admin]},
                validate: {message: "{{ request.object.metadata.labels.app }} is protected", deny: {conditions: [
                  {key: "{{ request.object.metadata.labels.app }}", operator: Equals, value: db}]}}
                """));
        assertThat(policies.admit(pod("db"), null, "jane").denials()).containsExactly("db is protected");
        assertThat(policies.admit(pod("web"), null, "jane").denials()).isEmpty();
        assertThat(policies.admit(pod("db"), null, "root").denials()).isEmpty();
        assertThat(policies.admit(pod("db"), null, "system:serviceaccount:ops:deployer")
                        .denials())
                .isEmpty();
        assertThat(policies.admit(pod("db"), null, "system:serviceaccount:shop:deployer")
                        .denials())
                .hasSize(1);
    }

    @Test
    void translatesConditionThatReadsOldObject() {
        ImportedPolicies policies = new ImportedPolicies(clusterPolicyWithRule("""
                preconditions: [{key: "{{ request.operation || 'BACKGROUND' }}", operator: Equals, value: UPDATE}],
                validate: {message: immutable, deny: {conditions: [{key: "{{ request.object.metadata.labels.app }}",
                  operator: NotEquals, value: "{{ request.oldObject.metadata.labels.app }}"}]}}
                """));
        assertThat(policies.admitCreate(pod("db")).denials()).isEmpty();
        assertThat(policies.admit(pod("db"), pod("db"), "jane").denials()).isEmpty();
        assertThat(policies.admit(pod("db"), pod("web"), "jane").denials()).containsExactly("immutable");
    }

    @Test
    void admitsMissingVariableWithFailurePolicyIgnore() {
        String policy = clusterPolicyWithRule(
                "validate: {deny: {conditions: [{key: '{{ request.object.spec.hostname }}', operator: NotEquals, value: a}]}}");
        assertThat(new ImportedPolicies(policy).admitCreate(pod("db")).denials())
                .hasSize(1);
        assertThat(new ImportedPolicies(policy.replace("rules:", "failurePolicy: Ignore, rules:"))
                        .admitCreate(pod("db"))
                        .denials())
                .isEmpty();
    }

    @Test
    void looksUpAConfigMap() {
        String policy = clusterPolicyWithRule("""
                context: [{name: apps, configMap: {name: apps, namespace: platform}}],
                validate: {message: unknown app, deny: {conditions: [{key: "{{ request.object.metadata.labels.app }}",
                  operator: AnyNotIn, value: '{{ apps.data."{{ request.namespace }}" }}'}]}}
                """);
        ImportedPolicies policies = new ImportedPolicies(policy);
        assertThat(policies.admitCreate(pod("cart")).denials()).isEmpty();
        assertThat(policies.admitCreate(pod("db")).denials()).containsExactly("unknown app");
        assertThat(PolicyImport.convertAll(ImportedPolicies.parseManifests(policy), Format.NATIVE))
                .noneMatch(Outcome::isConverted);
    }

    @Test
    void translatesApiCallListWithLabelSelector() {
        ImportedPolicies policies = new ImportedPolicies(clusterPolicyWithRule("""
                context: [{name: count, apiCall: {
                  urlPath: "/api/v1/namespaces/{{ request.namespace }}/services?labelSelector=tier%3Dfront",
                  jmesPath: "items[?label_match(spec.selector, `{{ request.object.metadata.labels }}`)] | length(@)"}}],
                validate: {message: no service, deny: {conditions: [{key: "{{ count }}", operator: LessThan, value: 1}]}}
                """));
        assertThat(policies.admitCreate(pod("web")).denials()).isEmpty();
        assertThat(policies.admitCreate(pod("db")).denials()).containsExactly("no service");
        assertThat(policies.admitCreate(pod("cart")).denials()).containsExactly("no service");
    }

    @Test
    void mutatesInTheOrderOfTheRules() {
        ImportedPolicies policies = new ImportedPolicies(clusterPolicyWithRule("""
                mutate: {patchStrategicMerge: {metadata: {labels: {app: first}}}}},
                {name: after, match: {resources: {kinds: [Pod]}},
                 mutate: {patchStrategicMerge: {metadata: {labels: {app: "{{ request.object.metadata.labels.app }}-second"}}}}
                """));
        assertThat(admittedLabels(policies.admitCreate(pod("web")))).containsEntry("app", "first-second");
    }

    @Test
    void rewritesKyvernoCelLibraryCalls() {
        ImportedPolicies policies = new ImportedPolicies("""
                apiVersion: policies.kyverno.io/v1
                kind: MutatingPolicy
                metadata: {name: facts}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                  variables:
                  - {name: services, expression: "resource.List('v1', 'services', request.namespace).items.orValue([])"}
                  - {name: images, expression: "object.spec.containers.map(c, image(c.image))"}
                  matchConditions:
                  - {name: exposed, expression: "variables.services.exists(s, s.metadata.name == object.metadata.labels.app)"}
                  mutations:
                  - patchType: JSONPatch
                    jsonPatch:
                      expression: >-
                        [JSONPatch{op: 'add', path: '/metadata/labels', value: {
                          'tier': string(resource.Get('v1', 'services', 'o' + 'ps', 'cart').metadata.labels.tier),
                          'account': parseServiceAccount(request.userInfo.username).Name,
                          'registry': string(variables.images[0].registry()),
                          'tag': image(object.spec.containers[0].image).tag()}}]
                """ + CLUSTER_OBJECTS_YAML);
        assertThat(admittedLabels(policies.admit(null, pod("web"), "system:serviceaccount:ops:deployer")))
                .isEqualTo(Map.of("tier", "front", "account", "deployer", "registry", "index.docker.io", "tag", "1"));
        assertThat(admittedLabels(policies.admitCreate(pod("cart")))).isEqualTo(Map.of("app", "cart"));
    }

    @Test
    void convertsTheImageRulesThatASignaturePolicyCanExpress() {
        String key = """
                -----BEGIN PUBLIC KEY-----
                MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEwwZCs2M+b14K4GqcJ28OirK8EkAt
                M/lIl7OovZi4l4ZWmneWNw3jbBGyGnRp+d/ldCnbH8T+EOtPp0rlZxq8TA==
                -----END PUBLIC KEY-----""";
        String policy = clusterPolicyWithRule("""
                verifyImages: [{imageReferences: ["registry.example.com/shop/*"],
                  attestors: [{entries: [{keys: {publicKeys: %s, rekor: {ignoreTlog: true}}}]}]}]
                """.formatted(Json.quote(key)));
        Outcome outcome = ImportedPolicies.convert(policy).getFirst();
        assertThat(outcome).matches(Outcome::isConverted);
        assertThat(outcome.objects().getFirst().at("/spec/verifyImages"))
                .isEqualTo(Json.parse("""
                {"images": ["registry.example.com/shop/*"], "publicKeys": [%s], "pinDigest": true}""".formatted(Json.quote(key))));
        assertThat(List.of(
                        policy.replace("publicKeys:", "kms:"),
                        policy.replace("shop/*", "shop:v1*"),
                        policy.replace("{entries:", "{count: 2, entries:"),
                        policy.replace("attestors:", "attestations: [{type: a}], attestors:")))
                .flatMap(ImportedPolicies::convert)
                .hasSize(4)
                .noneMatch(Outcome::isConverted);

        Outcome both = ImportedPolicies.convert(clusterPolicyWithRule("""
                verifyImages: [{imageReferences: ["docker.io/nginx:*", "*.example.com/*"], mutateDigest: false,
                  attestors: [{entries: [{keys: {publicKeys: %s}}]}]}]
                """.formatted(Json.quote(key + "\n" + key))))
                .getFirst();
        assertThat(both.objects())
                .map(each -> each.at("/spec/verifyImages"))
                .hasSize(2)
                .containsOnly(Json.parse("""
                {"images": ["docker.io/library/nginx", "*.example.com/*"], "publicKeys": [%s]}""".formatted(Json.quote(key))));
        assertThat(both.notes().toString()).contains("no transparency log", "without a digest", "without a tag");
    }

    @Test
    void convertsKeylessAttestorsWithATrustedRoot() throws Exception {
        String policy = clusterPolicyWithRule("""
                verifyImages: [{imageReferences: ["*"], attestors: [{count: 1, entries: [
                  {keyless: {issuer: i, subject: "https://example.com/a/*", rekor: {url: "https://rekor.example.com"}}},
                  {keyless: {issuer: i, subjectRegExp: ^a|b}}, {keyless: {issuer: i, subject: a.b}}]}]}]
                """);
        assertNotConverted(policy, "--trusted-root");

        try (SigstoreMock sigstore = new SigstoreMock()) {
            assertThat(PolicyImport.convertAll(
                            ImportedPolicies.parseManifests(policy), Format.RESOURCES, sigstore.trustedRoot()))
                    .flatMap(Outcome::objects)
                    .map(each -> each.at("/spec/verifyImages/keyless/identities"))
                    .containsExactly(Json.parse("""
                    [{"issuer": "i", "subjectRegExp": "(?s)^https://example\\\\.com/a/.*$"},
                     {"issuer": "i", "subjectRegExp": ".*(?:^a|b).*"}, {"issuer": "i", "subject": "a.b"}]"""));
        }
    }

    @Test
    void toleratesAnExistingViolationWhoseMessageChanges() {
        ImportedPolicies policies = new ImportedPolicies(
                clusterPolicyWithRule(
                        "validate: {message: 'not {{ request.object.metadata.labels.app }}', pattern: {metadata: {labels: {app: web}}}}"));

        assertThat(policies.admit(pod("web"), pod("db"), "jane").denials()).containsExactly("not db");
        assertThat(policies.admit(pod("cart"), pod("db"), "jane").denials()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1-9", "[5]", "[\"a\\/b\"]"})
    void reportsReasonForUnparsableVariable(String blocked) {
        ImportedPolicies policies = new ImportedPolicies(
                clusterPolicyWithRule(
                        "validate: {deny: {conditions: [{key: '5', operator: AnyIn, value: '{{ request.object.metadata.annotations.blocked }}'}]}}"));
        ObjectNode pod = pod("web");
        Meta.of(pod).annotation("blocked", blocked);

        assertThat(policies.admitCreate(pod).denials())
                .singleElement()
                .asString()
                .contains("no such key: a variable holds a range");
    }

    @Test
    void requiresCrdForConditionOnCustomResource() {
        String policy = clusterPolicyWithRule(
                        "validate: {message: denied, deny: {conditions: [{key: '{{ request.object.spec.size }}', operator: GreaterThan, value: 3}]}}")
                .replace("[Pod]", "[Widget]");
        assertNotConverted(policy, "add CRDs");

        ImportedPolicies policies = new ImportedPolicies(policy + """
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: widgets.example.com}
                spec:
                  group: example.com
                  names: {kind: Widget, plural: widgets}
                  versions:
                  - schema:
                      openAPIV3Schema:
                        type: object
                        properties: {spec: {type: object, properties: {size: {type: integer, nullable: true}}}}
                """);
        String widget = "{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}, spec: %s}";
        assertThat(List.of("{size: 3}", "{size: 4}", "{size: null}", "{}"))
                .filteredOn(spec -> !policies.admitCreate(ImportedPolicies.parseObjects(widget.formatted(spec))
                                .getFirst())
                        .denials()
                        .isEmpty())
                .containsExactly("{size: 4}", "{}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE", "CREATE, DELETE"})
    void rejectsAutogenForUpdatesAndDeletions(String operations) {
        assertNotConverted(
                clusterPolicyWithRule("validate: {deny: {}}")
                        .replace("controllers: none", "controllers: all")
                        .replace("[Pod]", "[Pod], operations: [" + operations + "]"),
                "turn autogen off");
    }

    @Test
    void rejectsMutateExistingAndReinvocation() {
        String policy = "{apiVersion: policies.kyverno.io/v1, kind: MutatingPolicy, metadata: {name: a}, spec: {%s}}";

        assertNotConverted(
                policy.formatted("evaluation: {mutateExisting: {enabled: true}}"), "changes existing objects");
        assertNotConverted(policy.formatted("reinvocationPolicy: IfNeeded"), "run again");
    }

    @Test
    void translatesAPatchOfEachContainerToOneLoop() {
        Outcome outcome = ImportedPolicies.convert(clusterPolicyWithRule("""
                mutate: {foreach: [{list: "request.object.spec.[ephemeralContainers, initContainers, containers][]",
                  patchStrategicMerge: {spec: {containers: [{(name): "{{element.name}}", tty: true}]}}}]}
                """)).getFirst();

        assertThat(outcome.objects()
                        .getFirst()
                        .at("/spec/mutations/0/jsonPatch/expression")
                        .asString())
                .isEqualTo("""
                object.spec.containers.transformList(i, container,
                  [JSONPatch{op: 'add', path: '/spec/containers/' + string(i) + '/tty', value: true}]).flatten()""");
        assertThat(outcome.notes()).singleElement().asString().startsWith("keeps the order of containers");
    }

    @Test
    void translatesAPatternToReadableCel() {
        Outcome outcome = ImportedPolicies.convert(
                        clusterPolicyWithRule(
                                "validate: {pattern: {metadata: {labels: {team: '?*'}}, spec: {=(volumes): [{X(hostPath): 'null'}]}}}"))
                .getFirst();
        assertThat(outcome.objects()
                        .getFirst()
                        .at("/spec/validations/0/expression")
                        .asString())
                .isEqualTo("""
                object.metadata.?labels.?team.orValue('') != '' &&
                object.spec.?volumes.orValue([]).all(volume, !has(volume.hostPath))""");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            validate: {pattern: {a: '{{ time_now() }}'}}                                | time_now has no equivalent
            validate: {pattern: {a: '{{ request.object.[ }}'}}                          | not a valid JMESPath
            validate: {pattern: {a: '{{ typo }}'}}                                      | typo is not defined
            validate: {pattern: {a: '{{ request.object.metadata.annotations.a }}'}}     | can contain operators
            validate: {pattern: {a: '$(./../b)'}}                                       | use a variable
            validate: {pattern: {a: b}, deny: {}}                                       | exactly one of
            validate: {podSecurity: {level: baseline, exclude: [{controlName: Seccomp}]}} | control 'Seccomp'
            context: [{name: a, apiCall: {urlPath: /apis/a.io/v1/bs}}], validate: {deny: {}} | add the CRD
            mutate: {targets: [{kind: Secret}]}                                         | changes existing objects
            mutate: {patchStrategicMerge: {spec: {containers: [{(name): '*', +(tty): true}]}}} | for one element
            mutate: {patchesJson6902: '[{op: add, path: /spec/os, value: {}}, {op: remove, path: /spec/os/name}]'} | depends on an earlier one
            validate: {pattern: {a: '{{ request.object.spec.hostnme }}'}}               | not in the schema
            validate: {pattern: {a: '{{ to_lower(request.userInfo.username) }}'}}       | only ASCII
            validate: {pattern: {a: '{{ request.userInfo.username }}'}}                 | can contain operators
            validate: {deny: {conditions: [{key: '{{ request.oldObject.kind }}', operator: Equals, value: a}]}} | existing violations
            generate: {kind: Secret}                                                    | write an operator
            """)
    void rejectsRulesWithoutExactTranslation(String rule, String reason) {
        assertNotConverted(clusterPolicyWithRule(rule), reason);
    }

    private static void assertNotConverted(String policy, String reason) {
        assertThat(ImportedPolicies.convert(policy)).singleElement().satisfies(outcome -> {
            assertThat(outcome.objects()).isEmpty();
            assertThat(outcome.notes().getFirst()).contains(reason);
        });
    }

    private static String clusterPolicyWithRule(String body) {
        return """
                apiVersion: kyverno.io/v1
                kind: ClusterPolicy
                metadata: {name: example, annotations: {pod-policies.kyverno.io/autogen-controllers: none}}
                spec: {validationFailureAction: Enforce, rules: [{%s}]}
                """.formatted(POD_RULE_PREFIX + body.replace('\n', ' ')) + CLUSTER_OBJECTS_YAML;
    }

    private static ObjectNode pod(String app) {
        return ImportedPolicies.parseObjects("""
                apiVersion: v1
                kind: Pod
                metadata: {name: pod, namespace: shop, labels: {app: %s}}
                spec: {containers: [{name: app, image: "nginx:1"}]}
                """.formatted(app)).getFirst();
    }

    private static Map<String, String> admittedLabels(ImportedPolicies.Response response) {
        assertThat(response.denials()).isEmpty();
        return Meta.of(Objects.requireNonNull(response.object())).labels();
    }
}
