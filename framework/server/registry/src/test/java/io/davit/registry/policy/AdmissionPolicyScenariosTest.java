package io.davit.registry.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.write.FieldValidation;
import io.davit.registry.write.WriteOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Typical admission policies, and their effect on users' objects. */
class AdmissionPolicyScenariosTest {

    private final TestRegistry localRegistry = new TestRegistry();
    private final Map<String, String> auditAnnotations = new LinkedHashMap<>();

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void enforcesPolicyOnlyWhileBindingExists() {
        createValidatingPolicy("small", "object.data.size() < 2", "too many");
        createConfigMap("before", "{a: x, b: z}");
        bindValidatingPolicy("small", "Deny");
        assertThatThrownBy(() -> createConfigMap("refused", "{a: x, b: z}"))
                .hasMessage(
                        "configmaps \"refused\" is forbidden: ValidatingAdmissionPolicy 'small' with binding 'small'"
                                + " denied request: too many");
        createConfigMap("fits", "{a: x}");
        localRegistry.delete(localRegistry.target(admissionResource("validatingadmissionpolicybindings"), "", "small"));
        createConfigMap("after", "{a: x, b: z}");
    }

    @Test
    void allowsUpdatingAndDeletingDenyAllPolicy() {
        createPolicy("ValidatingAdmissionPolicy", "none", """
                matchConstraints:
                  resourceRules:
                  - {apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*']}
                validations:
                - expression: 'false'
                """);
        bindValidatingPolicy("none", "Deny");
        assertThatThrownBy(() -> createConfigMap("a", "{}")).hasMessageContaining("failed expression: false");
        localRegistry.patch(
                localRegistry.target(admissionResource("validatingadmissionpolicies"), "", "none"),
                "{'spec':{'validations':[{'expression':'true'}]}}");
        createConfigMap("a", "{}");
        localRegistry.delete(localRegistry.target(admissionResource("validatingadmissionpolicies"), "", "none"));
    }

    @Test
    void rejectsOnlyRequestsThatExceedCelCostLimit() {
        createValidatingPolicy(
                "dear",
                "object.data.all(a, object.data.all(b, object.data.all(c, object.data.all(d, a.contains(b + c + d)"
                        + " || true))))",
                "");
        bindValidatingPolicy("dear", "Deny");
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            entries.add("k" + i + ": x");
        }
        String data = "{" + String.join(", ", entries) + "}";
        assertThatThrownBy(() -> createConfigMap("large", data))
                .hasMessageContaining("resulted in error: operation cancelled: actual cost limit exceeded");
        createConfigMap("small", "{a: x}");
    }

    @Test
    void supportsWarnAndAuditActions() {
        createValidatingPolicy("small", "object.data.size() < 2", "too many");
        bindValidatingPolicy("small", "Warn");
        createConfigMap("warned", "{a: x, b: z}");
        assertThat(localRegistry.warnings())
                .containsExactly(
                        "Validation failed for ValidatingAdmissionPolicy 'small' with binding 'small': too many");
        localRegistry.patch(
                localRegistry.target(admissionResource("validatingadmissionpolicybindings"), "", "small"),
                "{'spec':{'validationActions':['Audit']}}");
        createConfigMap("audited", "{a: x, b: z}");
        assertThat(localRegistry.warnings()).hasSize(1);
        assertThat(auditAnnotations)
                .containsEntry(
                        "validation.policy.admission.k8s.io/validation_failure",
                        "[{\"message\":\"too many\",\"policy\":\"small\",\"binding\":\"small\",\"expressionIndex\":0,"
                                + "\"validationActions\":[\"Audit\"]}]");
    }

    @Test
    void prefixesAuditAnnotationKeysWithPolicyName() {
        createPolicy("ValidatingAdmissionPolicy", "told", CONFIG_MAP_MATCH_CONSTRAINTS + """
                auditAnnotations:
                - {key: size, valueExpression: "string(object.data.size()) + ' entries'"}
                - {key: nothing, valueExpression: "null"}
                """);
        bindValidatingPolicy("told", "Deny");
        createConfigMap("a", "{a: x}");
        assertThat(auditAnnotations).containsExactly(Map.entry("told/size", "1 entries"));
    }

    @Test
    void mutationRunsBeforeValidation() {
        createMutatingPolicy("label", """
                - patchType: ApplyConfiguration
                  applyConfiguration: {expression: "Object{metadata: Object.metadata{labels: {'team': 'blue'}}}"}
                - patchType: JSONPatch
                  jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/data/' + jsonpatch.escapeKey('a.b'), value: 'c'}]"}
                """);
        bindMutatingPolicy("label");
        createValidatingPolicy("labelled", "object.metadata.labels.team == 'blue' && object.data['a.b'] == 'c'", "");
        bindValidatingPolicy("labelled", "Deny");
        ObjectNode created = createConfigMap("a", "{x: z}");
        assertThat(created.path("metadata").path("labels").path("team").asString())
                .isEqualTo("blue");
        assertThat(created.path("data").path("x").asString()).isEqualTo("z");
    }

    @Test
    void reinvokesAnEarlierPolicyIfNeeded() {
        createMutatingPolicy("first", """
                - patchType: ApplyConfiguration
                  applyConfiguration:
                    expression: "'late' in object.data ? Object{data: {'seen': 'yes'}} : Object{}"
                """, "IfNeeded");
        bindMutatingPolicy("first");
        createMutatingPolicy("second", """
                - patchType: ApplyConfiguration
                  applyConfiguration: {expression: "Object{data: {'late': 'yes'}}"}
                """);
        bindMutatingPolicy("second");
        assertThat(createConfigMap("a", "{x: z}").path("data").path("seen").asString(""))
                .isEqualTo("yes");
    }

    @Test
    void appliesFailurePolicyToFailedMutation() {
        createMutatingPolicy("wrong", """
                - patchType: ApplyConfiguration
                  applyConfiguration: {expression: "Object{spec: Object.spec{a: 1}}"}
                """);
        bindMutatingPolicy("wrong");
        assertThatThrownBy(() -> createConfigMap("a", "{x: z}"))
                .hasMessage(
                        "policy 'wrong' with binding 'wrong' denied request: error applying patch: failed to convert"
                                + " patch object to typed object: .spec: field not declared in schema");
        localRegistry.patch(
                localRegistry.target(admissionResource("mutatingadmissionpolicies"), "", "wrong"),
                "{'spec':{'failurePolicy':'Ignore'}}");
        createConfigMap("a", "{x: z}");
    }

    @Test
    void applyConfigurationRejectsNumberOrNullForStringField() {
        createMutatingPolicy("wrong", """
                - patchType: ApplyConfiguration
                  applyConfiguration:
                    expression: "has(object.data.nothing) ? Object{data: Object.data{b: dyn(null)}} : Object{data: Object.data{b: 5}}"
                """);
        bindMutatingPolicy("wrong");
        assertThatThrownBy(() -> createConfigMap("a", "{x: z}"))
                .hasMessageEndingWith("failed to convert patch object to typed object: .data.b: expected string, got"
                        + " &value.valueUnstructured{Value:5}");
        assertThatThrownBy(() -> createConfigMap("a", "{nothing: z}"))
                .hasMessageEndingWith(".data.b: expected string, got &value.valueUnstructured{Value:0}");
    }

    @Test
    void applyConfigurationRejectsAFractionForAnInteger() {
        createPolicy("MutatingAdmissionPolicy", "half", """
                matchConstraints:
                  resourceRules:
                  - {apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}
                reinvocationPolicy: Never
                mutations:
                - patchType: ApplyConfiguration
                  applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 1.5}}"}
                """);
        bindMutatingPolicy("half");
        assertThatThrownBy(() -> createDeployment("a"))
                .hasMessageEndingWith("unable to convert unstructured object to apps/v1, Kind=Deployment:"
                        + " cannot convert float64 to int32");
    }

    @Test
    void applyConfigurationFailsOnTheScaleSubresource() {
        createDeployment("a");
        createPolicy("MutatingAdmissionPolicy", "scale", """
                matchConstraints:
                  resourceRules:
                  - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments/scale]}
                reinvocationPolicy: Never
                mutations:
                - patchType: ApplyConfiguration
                  applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 7}}"}
                """);
        bindMutatingPolicy("scale");
        ResourceTarget scale = new ResourceTarget(
                localRegistry.target("apps/v1/deployments", "default", "a").servedVersion(), "default", "a", "scale");
        ObjectNode desired = TestRegistry.parse(
                "{'apiVersion':'autoscaling/v1','kind':'Scale','metadata':{'name':'a','namespace':'default'},'spec':{'replicas':3}}");
        assertThatThrownBy(() -> localRegistry
                        .registry()
                        .scales()
                        .replace(scale, Body.of(desired), localRegistry.writeOptions("")))
                .hasMessageEndingWith("no corresponding type for autoscaling/v1, Kind=Scale");
    }

    @Test
    void rejectsPatchValueNotConvertibleToJson() {
        createMutatingPolicy("types", """
                - patchType: JSONPatch
                  jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/metadata/annotations', value: {1: 'x'}}]"}
                """);
        bindMutatingPolicy("types");
        assertThatThrownBy(() -> createConfigMap("a", "{x: z}"))
                .hasMessageEndingWith("JSONPath valueExpression evaluated to a type that could not marshal to JSON:"
                        + " unsupported type conversion from 'int' to string");
    }

    @Test
    void mutationsDoNotModifyParameters() {
        create("v1/configmaps", "default", """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: params, annotations: {from: params}}
                """);
        createPolicy("MutatingAdmissionPolicy", "copy", CONFIG_MAP_MATCH_CONSTRAINTS + """
                reinvocationPolicy: Never
                paramKind: {apiVersion: v1, kind: ConfigMap}
                mutations:
                - patchType: JSONPatch
                  jsonPatch:
                    expression: >
                      [JSONPatch{op: 'add', path: '/metadata/annotations', value: params.metadata.annotations},
                       JSONPatch{op: 'add', path: '/metadata/annotations/name', value: object.metadata.name}]
                """);
        createPolicy("MutatingAdmissionPolicyBinding", "copy", """
                policyName: copy
                paramRef: {name: params, parameterNotFoundAction: Deny}
                matchResources: {objectSelector: {matchLabels: {copy: 'yes'}}}
                """);
        for (String name : List.of("a", "b")) {
            ObjectNode created = create(
                    "v1/configmaps",
                    "default",
                    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + ", labels: {copy: 'yes'}}\n");
            assertThat(Meta.of(created).annotations()).isEqualTo(Map.of("from", "params", "name", name));
        }
        localRegistry.patch(
                localRegistry.target("v1/configmaps", "default", "params"),
                "{'metadata':{'annotations':{'from':'elsewhere'}}}");
        ObjectNode created = create(
                "v1/configmaps",
                "default",
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c, labels: {copy: 'yes'}}\n");
        assertThat(Meta.of(created).annotations()).containsEntry("from", "elsewhere");
    }

    @Test
    void policiesSeeTheStoredResourceVersionOnUnconditionalUpdates() {
        String stored = Meta.of(createConfigMap("a", "{x: z}")).resourceVersion();
        createPolicy("ValidatingAdmissionPolicy", "version", CONFIG_MAP_MATCH_CONSTRAINTS + """
                validations:
                - expression: "false"
                  messageExpression: "'saw version ' + object.metadata.resourceVersion"
                """);
        bindValidatingPolicy("version", "Deny");

        assertThatThrownBy(() -> localRegistry.put(
                        localRegistry.target("v1/configmaps", "default", "a"),
                        "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'a'},'data':{'x':'y'}}"))
                .hasMessageEndingWith("saw version " + stored);
    }

    @Test
    void rejectsMergingIntoAtomicFields() {
        createPolicy("MutatingAdmissionPolicy", "atomic", """
                matchConstraints:
                  resourceRules:
                  - {apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [services]}
                reinvocationPolicy: Never
                mutations:
                - patchType: ApplyConfiguration
                  applyConfiguration: {expression: "Object{spec: Object.spec{selector: {'a': 'b'}}}"}
                """);
        bindMutatingPolicy("atomic");
        assertThatThrownBy(() -> create("v1/services", "default", """
                        apiVersion: v1
                        kind: Service
                        metadata: {name: a}
                        spec: {ports: [{port: 80}]}
                        """))
                .hasMessageContaining("may not mutate atomic arrays, maps or structs: .spec.selector");
    }

    @Test
    void resolvesParamsInRequestNamespace() {
        createPolicy("ValidatingAdmissionPolicy", "limit", CONFIG_MAP_MATCH_CONSTRAINTS + """
                paramKind: {apiVersion: v1, kind: Secret}
                validations:
                - expression: "object.data.size() <= int(params.metadata.labels.most)"
                  messageExpression: "'at most ' + params.metadata.labels.most"
                """);
        createPolicy("ValidatingAdmissionPolicyBinding", "limit", """
                policyName: limit
                paramRef: {selector: {matchLabels: {use: 'yes'}}, parameterNotFoundAction: Deny}
                validationActions: [Deny]
                """);
        assertThatThrownBy(() -> createConfigMap("a", "{a: x, b: z}"))
                .hasMessageContaining("no params found for policy binding with `Deny` parameterNotFoundAction");
        create("v1/secrets", "default", """
                apiVersion: v1
                kind: Secret
                metadata: {name: limit, labels: {use: 'yes', most: '1'}}
                """);
        assertThatThrownBy(() -> createConfigMap("a", "{a: x, b: z}")).hasMessageContaining("at most 1");
        createConfigMap("a", "{a: x}");
    }

    @Test
    void validatesADeletionAgainstTheOldObject() {
        createPolicy("ValidatingAdmissionPolicy", "keep", """
                matchConstraints:
                  resourceRules:
                  - {apiGroups: [''], apiVersions: [v1], operations: [DELETE], resources: [configmaps]}
                validations:
                - expression: "object == null && !('keep' in oldObject.data)"
                  messageExpression: "oldObject.metadata.name + ' stays'"
                """);
        bindValidatingPolicy("keep", "Deny");
        createConfigMap("kept", "{keep: x}");
        createConfigMap("loose", "{a: x}");
        assertThatThrownBy(() -> localRegistry.delete(localRegistry.target("v1/configmaps", "default", "kept")))
                .hasMessageContaining("kept stays");
        localRegistry.delete(localRegistry.target("v1/configmaps", "default", "loose"));
    }

    private static final String CONFIG_MAP_MATCH_CONSTRAINTS = """
            matchConstraints:
              resourceRules:
              - {apiGroups: [''], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [configmaps]}
            """;

    private void createValidatingPolicy(String name, String expression, String message) {
        String messageLine = message.isEmpty() ? "" : "  message: " + Json.quote(message) + "\n";
        createPolicy(
                "ValidatingAdmissionPolicy",
                name,
                CONFIG_MAP_MATCH_CONSTRAINTS + "validations:\n- expression: " + Json.quote(expression) + "\n"
                        + messageLine);
    }

    private void createMutatingPolicy(String name, String mutations) {
        createMutatingPolicy(name, mutations, "Never");
    }

    private void createMutatingPolicy(String name, String mutations, String reinvocation) {
        createPolicy(
                "MutatingAdmissionPolicy",
                name,
                CONFIG_MAP_MATCH_CONSTRAINTS + "reinvocationPolicy: " + reinvocation + "\nmutations:\n" + mutations);
    }

    private void bindValidatingPolicy(String policy, String action) {
        createPolicy(
                "ValidatingAdmissionPolicyBinding",
                policy,
                "policyName: " + policy + "\nvalidationActions: [" + action + "]\n");
    }

    private void bindMutatingPolicy(String policy) {
        createPolicy("MutatingAdmissionPolicyBinding", policy, "policyName: " + policy + "\n");
    }

    private void createPolicy(String kind, String name, String spec) {
        String resource = switch (kind) {
            case "ValidatingAdmissionPolicy" -> "validatingadmissionpolicies";
            case "MutatingAdmissionPolicy" -> "mutatingadmissionpolicies";
            case "ValidatingAdmissionPolicyBinding" -> "validatingadmissionpolicybindings";
            default -> "mutatingadmissionpolicybindings";
        };
        create(
                admissionResource(resource),
                "",
                "apiVersion: admissionregistration.k8s.io/v1\nkind: " + kind + "\nmetadata: {name: " + name
                        + "}\nspec:\n" + spec.indent(2));
    }

    private static String admissionResource(String resource) {
        return "admissionregistration.k8s.io/v1/" + resource;
    }

    private void createDeployment(String name) {
        create("apps/v1/deployments", "default", """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %s}
                spec:
                  selector: {matchLabels: {a: b}}
                  template:
                    metadata: {labels: {a: b}}
                    spec: {containers: [{name: c, image: i}]}
                """.formatted(name));
    }

    private ObjectNode createConfigMap(String name, String data) {
        return create(
                "v1/configmaps",
                "default",
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\ndata: " + data + "\n");
    }

    private ObjectNode create(String resource, String namespace, String yaml) {
        WriteOptions options = new WriteOptions(
                false,
                FieldValidation.STRICT,
                "",
                TestRegistry.ADMIN,
                Json.object(),
                localRegistry.warnings()::add,
                auditAnnotations::put);
        Body body = new Body(yaml.getBytes(StandardCharsets.UTF_8), Body.Format.YAML);
        return TestRegistry.parse(localRegistry
                .registry()
                .writer()
                .create(localRegistry.target(resource, namespace, ""), body, options)
                .json());
    }
}
