package io.davit.admission.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.check.Finding;
import io.davit.admission.check.ManifestCheck;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.DenyAllAuthorizer;
import io.davit.admission.verdict.PolicyExport;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicyResources;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class MutatingPolicyChainTest {

    private static final String POD_TEMPLATES_ANNOTATION = "davit.io/pod-templates: 'true'";
    private static final String ADD_TEAM_LABEL_PATCH =
            "JSONPatch{op: 'add', path: '/metadata/labels/team', value: 'blue'}";
    private static final String TEAM_LABEL_PATH = "/spec/template/metadata/labels/team";
    private static final String EXCEPTION_YAML = """
            ---
            apiVersion: davit.io/v1
            kind: PolicyException
            metadata: {name: legacy}
            spec: {policies: [team], namespaces: [shop], names: [%s], until: '%s', reason: legacy}
            """;

    private final KnownObjects knownObjects = new KnownObjects();
    private List<Result> results = List.of();

    @ParameterizedTest
    @CsvSource({
        "apps/v1,Deployment",
        "apps/v1,ReplicaSet",
        "apps/v1,StatefulSet",
        "apps/v1,DaemonSet",
        "batch/v1,Job",
        "batch/v1,CronJob",
        "v1,ReplicationController"
    })
    void mutatesTemplatesWithoutAddingTheDefaultsOfPods(String apiVersion, String kind) {
        assertThat(mutateAndDiff(
                        policy(POD_TEMPLATES_ANNOTATION, ADD_TEAM_LABEL_PATCH), workload(apiVersion, kind), null))
                .containsExactly((kind.equals("CronJob") ? "/spec/jobTemplate" : "") + TEAM_LABEL_PATH + "=blue");
        assertThat(mutateAndDiff(policy("", ADD_TEAM_LABEL_PATCH), workload(apiVersion, kind), null))
                .isEmpty();
    }

    @Test
    void overridesPodDefaultsAndRemovesFieldsInATemplate() {
        String patch =
                "JSONPatch{op: 'replace', path: '/spec/enableServiceLinks', value: false}, JSONPatch{op: 'remove', path: '/metadata/labels'}";
        assertThat(mutateAndDiff(policy(POD_TEMPLATES_ANNOTATION, patch), deployment(), null))
                .containsExactlyInAnyOrder(
                        "/spec/template/spec/enableServiceLinks=false", "/spec/template/metadata/labels=");
    }

    @Test
    void mutatesOnlyChangedMutableTemplatesOfUnownedWorkloads() {
        String policy = policy(POD_TEMPLATES_ANNOTATION, ADD_TEAM_LABEL_PATCH);
        assertThat(mutateAndDiff(policy, deployment(), deployment())).isEmpty();
        assertThat(mutateAndDiff(policy, withNodeSelector(deployment()), deployment()))
                .containsExactly(TEAM_LABEL_PATH + "=blue");
        assertThat(mutateAndDiff(policy, withNodeSelector(workload("batch/v1", "Job")), workload("batch/v1", "Job")))
                .isEmpty();
        ObjectNode owned = workload("apps/v1", "ReplicaSet");
        owned.withArray("/metadata/ownerReferences").addObject().put("controller", true);
        assertThat(mutateAndDiff(policy, owned, null)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JSONPatch{op: 'add', path: '/spec/containers/-', value: {'name': 'proxy', 'image': 'proxy'}}",
                "JSONPatch{op: 'remove', path: '/spec/containers/0/resources/limits'}"
            })
    void appliesNonIdempotentMutationsOnlyToPods(String patch) {
        assertThat(mutateAndDiff(policy(POD_TEMPLATES_ANNOTATION, patch), deployment(), null))
                .isEmpty();
        assertThat(results).map(Result::outcome).containsExactly(Result.Outcome.WARN);
    }

    @ParameterizedTest
    @CsvSource({"web,2999-01-01,ALLOW", "web-,2999-01-01,ALLOW", "web-*,2999-01-01,EXCEPTED", "web-*,2020-01-01,ALLOW"})
    void matchesExceptionAgainstGenerateName(String name, String until, Result.Outcome outcome) {
        ObjectNode pod = parseObject(
                "{apiVersion: v1, kind: Pod, metadata: {generateName: web-, namespace: shop, labels: {app: web}}, spec: {}}");
        List<String> changes =
                mutateAndDiff(policy("", ADD_TEAM_LABEL_PATCH) + EXCEPTION_YAML.formatted(name, until), pod, null);
        assertThat(results).map(Result::outcome).containsExactly(outcome);
        assertThat(changes.isEmpty()).isEqualTo(outcome == Result.Outcome.EXCEPTED);
    }

    @Test
    void appliesLookupMutationBeforeValidation() {
        String policies = policy(
                        POD_TEMPLATES_ANNOTATION + ", davit.io/lookups: 'maps: {apiVersion: v1, kind: ConfigMap}'",
                        ADD_TEAM_LABEL_PATCH.replace("'blue'", "variables.maps.owner.data.team"))
                + """
                ---
                apiVersion: davit.io/v1
                kind: ValidatingPolicy
                metadata: {name: required, annotations: {davit.io/pod-templates: 'true'}}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                  validations: [{expression: "object.metadata.labels.?team.orValue('') == 'red'", message: no team}]
                """;
        String owner =
                "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: owner, namespace: shop}, data: {team: red}}";
        try (ManifestCheck check = new ManifestCheck()) {
            assertThat(findings(check, policies, owner)).isEmpty();
            assertThat(findings(check, policies, ""))
                    .singleElement()
                    .asString()
                    .contains("no such key: owner", "(team)");
            assertThat(findings(check, policies + EXCEPTION_YAML.formatted("web", "2999-01-01"), owner))
                    .containsExactly("no team");
        }
    }

    @Test
    void exportRejectsPoliciesThatNeedTheWebhook() {
        for (String yaml : List.of(
                policy(POD_TEMPLATES_ANNOTATION, ADD_TEAM_LABEL_PATCH),
                policy("", ADD_TEAM_LABEL_PATCH) + EXCEPTION_YAML.formatted("web", "2999-01-01"))) {
            assertThatThrownBy(() -> PolicyExport.export(validate(yaml), List.of(), Clock.systemUTC()))
                    .hasMessageContaining("use the webhook service");
        }
    }

    @ParameterizedTest
    @CsvSource({"apps/v1,Deployment", "batch/v1,Job"})
    void applyingAgainRestoresTheStoredTemplateWithoutLaterMutations(String apiVersion, String kind) {
        String policy = policy(
                POD_TEMPLATES_ANNOTATION,
                "JSONPatch{op: 'replace', path: '/spec/containers/0/image', value: 'mirror/a'}, "
                        + ADD_TEAM_LABEL_PATCH);
        ObjectNode stored = workload(apiVersion, kind);
        stored.withObject("/spec/template/spec/containers/0").put("image", "mirror/a");

        assertThat(mutateAndDiff(policy, workload(apiVersion, kind), stored))
                .containsExactly("/spec/template/spec/containers/0/image=mirror/a");
        assertThat(mutateAndDiff(policy, withNodeSelector(workload(apiVersion, kind)), stored))
                .hasSize(kind.equals("Job") ? 1 : 2);
    }

    @ParameterizedTest
    @CsvSource({
        "davit.io/pod-template,pod-templates",
        "davit.io/podTemplates,pod-templates",
        "davit.oi/pod-templates,pod-templates",
        "davit.io/allow-existing,allow-existing-violations",
        "policy.davit.io/lookups,lookups"
    })
    void warnsAboutAMisspelledAnnotation(String key, String meant) {
        String policy =
                policy(key + ": 'true', example.com/pod-templates: a, davit.io/imported-from: a", ADD_TEAM_LABEL_PATCH);
        String warning = "the annotation %s of the policy team is unknown and has no effect; did you mean davit.io/%s?"
                .formatted(key, meant);

        assertThat(new PolicySet(validate(policy), List.of(), Clock.systemUTC())
                        .warnings()
                        .values())
                .containsExactly(warning);
        try (ManifestCheck check = new ManifestCheck()) {
            assertThat(findings(check, policy, "")).containsExactly(warning);
        }
    }

    @Test
    void mutatesOnlyWhatAnUpdateOfAPodMayChange() {
        String policy = policy(
                        "",
                        "JSONPatch{op: 'add', path: '/spec/containers/0/image', value: 'mirror/a'},"
                                + " JSONPatch{op: 'add', path: '/spec/containers/0', value: {'name': 'proxy', 'image': 'proxy'}},"
                                + " JSONPatch{op: 'add', path: '/spec/hostname', value: 'fixed'}")
                .replace("[CREATE]", "[UPDATE]");
        ObjectNode pod = parseObject(
                "{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: a, image: a}]}}");
        ObjectNode mutatedEarlier = pod.deepCopy();
        mutatedEarlier.withObjectProperty("spec").put("hostname", "fixed");

        assertThat(mutateAndDiff(policy, pod, pod)).containsExactly("/spec/containers/0/image=mirror/a");
        assertThat(mutateAndDiff(policy, pod, mutatedEarlier))
                .containsExactlyInAnyOrder("/spec/containers/0/image=mirror/a", "/spec/hostname=fixed");
    }

    private static List<String> findings(ManifestCheck check, String policies, String extraYaml) {
        return check.check(parseManifests(policies), parseManifests("---\n" + deployment() + extraYaml)).stream()
                .flatMap(each -> each.findings().stream())
                .map(Finding::message)
                .toList();
    }

    private static String policy(String annotations, String patch) {
        return """
                apiVersion: davit.io/v1
                kind: MutatingPolicy
                metadata: {name: team, annotations: {%s}}
                spec:
                  reinvocationPolicy: Never
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                    objectSelector: {matchLabels: {app: web}}
                  mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[%s]"}}]
                """.formatted(annotations, patch);
    }

    private static ObjectNode workload(String apiVersion, String kind) {
        String spec = """
                {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
                  spec: {containers: [{name: a, image: a, resources: {limits: {cpu: '1'}}}]}}}""";
        return parseObject("{apiVersion: %s, kind: %s, metadata: {name: web, namespace: shop}, spec: %s}"
                .formatted(apiVersion, kind, kind.equals("CronJob") ? "{jobTemplate: {spec: " + spec + "}}" : spec));
    }

    private static ObjectNode deployment() {
        return workload("apps/v1", "Deployment");
    }

    private static ObjectNode withNodeSelector(ObjectNode workload) {
        workload.withObject("/spec/template/spec/nodeSelector").put("zone", "b");
        return workload;
    }

    private List<String> mutateAndDiff(String policies, ObjectNode object, @Nullable ObjectNode old) {
        GroupVersionKind kind = Manifest.kindOf(object);
        ObjectNode review = ReviewedRequest.identifyingFields(
                        new GroupVersionResource(
                                kind.group(), kind.version(), kind.kind().toLowerCase(Locale.ROOT) + "s"),
                        object)
                .put("operation", old == null ? "CREATE" : "UPDATE");
        review.set("object", object).set("oldObject", old);
        ReviewedRequest request = new ReviewedRequest(review, knownObjects::namespace, _ -> new DenyAllAuthorizer());
        results = MutatingPolicyChain.apply(
                new PolicySet(validate(policies), List.of(), Clock.systemUTC()),
                request,
                knownObjects,
                _ -> Optional.empty());
        return JsonPatchDiff.between(object, Objects.requireNonNull(request.object(request.objectVersion())))
                .valueStream()
                .map(each ->
                        each.path("path").asString() + "=" + each.path("value").asString(""))
                .toList();
    }

    private static List<Manifest> validate(String yaml) {
        return PolicyManifestValidator.validate(PolicyResources.expand(parseManifests(yaml), Action.Deny), List.of());
    }

    private static ObjectNode parseObject(String yaml) {
        return parseManifests(yaml).getFirst().object();
    }

    private static List<Manifest> parseManifests(String yaml) {
        return Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }
}
