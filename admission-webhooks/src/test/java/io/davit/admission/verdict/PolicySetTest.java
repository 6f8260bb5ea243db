package io.davit.admission.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.verdict.Result.Outcome;
import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class PolicySetTest {

    private static final String POD_TEMPLATES_ANNOTATION = "davit.io/pod-templates: 'true'";
    private static final String ALLOW_EXISTING_VIOLATIONS_ANNOTATION = "davit.io/allow-existing-violations: 'true'";

    private final KnownObjects knownObjects = new KnownObjects();

    private static String policy(String annotations, String extraYaml) {
        return """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: images, annotations: {%s}}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}]
                    objectSelector: {matchLabels: {app: web}}
                  validations:
                  - expression: object.spec.containers.all(c, c.image.startsWith('good'))
                    messageExpression: "object.kind + ' runs ' + object.spec.containers[0].image"
                %s
                """.formatted(annotations, extraYaml);
    }

    private static String podTemplateYaml(String image) {
        return "{metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: %s, resources: {limits: {cpu: '1'}}}]}}"
                .formatted(image);
    }

    private static ObjectNode workload(String apiVersion, String kind, String image) {
        String spec = "{template: " + podTemplateYaml(image) + "}";
        return parseObject("{apiVersion: %s, kind: %s, metadata: {name: web, namespace: shop}, spec: %s}"
                .formatted(apiVersion, kind, kind.equals("CronJob") ? "{jobTemplate: {spec: " + spec + "}}" : spec));
    }

    private static ObjectNode deployment(String image) {
        return workload("apps/v1", "Deployment", image);
    }

    private static ObjectNode pod(String image, String metadata) {
        return parseObject("""
                {apiVersion: v1, kind: Pod, metadata: {name: web, namespace: shop, labels: {app: web}, %s},
                 spec: {containers: [{name: a, image: %s}]}}
                """.formatted(metadata, image));
    }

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
    void appliesPodPolicyToPodTemplates(String apiVersion, String kind) {
        PolicySet policies = compile(policy(POD_TEMPLATES_ANNOTATION, ""));
        assertThat(validate(policies, workload(apiVersion, kind, "bad"), null))
                .flatMap(Result::messages)
                .containsExactly("Pod runs bad");
        assertThat(outcomes(policies, workload(apiVersion, kind, "good"), null)).containsExactly(Outcome.ALLOW);
        assertThat(outcomes(compile(policy("", "")), workload(apiVersion, kind, "bad"), null))
                .isEmpty();
    }

    @Test
    void validatesOnlyChangedPodTemplatesOfListedWorkloads() {
        PolicySet policies = compile(policy("davit.io/pod-templates: 'deployments, cronjobs'", ""));
        assertThat(outcomes(policies, deployment("bad"), deployment("good"))).containsExactly(Outcome.DENY);
        assertThat(outcomes(policies, deployment("bad"), deployment("bad"))).isEmpty();
        assertThat(outcomes(policies, workload("batch/v1", "Job", "bad"), null)).isEmpty();
        assertThat(outcomes(policies, workload("example.com/v1", "Deployment", "bad"), null))
                .isEmpty();
    }

    @Test
    void appliesPodDefaultsToTemplates() {
        PolicySet policies = compile(policy(
                POD_TEMPLATES_ANNOTATION, "  - expression: object.spec.containers[0].resources.requests.cpu == '1'"));
        assertThat(outcomes(policies, deployment("good"), null)).containsExactly(Outcome.ALLOW);
    }

    @Test
    void rejectsInvalidAnnotations() {
        assertThatThrownBy(() -> compile(policy("davit.io/pod-templates: Deployment", "")))
                .hasMessageContainingAll("test.yaml:1", "davit.io/pod-templates", "deployments", "'Deployment'");
        assertThatThrownBy(() -> compile(policy("davit.io/allow-existing-violations: always", "")))
                .hasMessageContaining("must be true, false or any");
        assertThatThrownBy(() -> PolicyExport.export(
                        parseManifests(policy(POD_TEMPLATES_ANNOTATION, "")), List.of(), Clock.systemUTC()))
                .hasMessageContaining("has no effect in an API server");
    }

    @Test
    void allowsExistingViolationsIfThePolicyIsAnnotated() {
        PolicySet policies =
                compile(policy(ALLOW_EXISTING_VIOLATIONS_ANNOTATION + ", " + POD_TEMPLATES_ANNOTATION, ""));
        ObjectNode annotated = pod("bad", "annotations: {a: b}");
        assertThat(outcomes(policies, annotated, pod("bad", ""))).containsExactly(Outcome.WARN);
        assertThat(outcomes(policies, annotated, pod("good", ""))).containsExactly(Outcome.DENY);
        assertThat(outcomes(policies, pod("worse", ""), pod("bad", ""))).containsExactly(Outcome.DENY);
        assertThat(outcomes(compile(policy("", "")), annotated, pod("bad", ""))).containsExactly(Outcome.DENY);

        ObjectNode restarted = deployment("bad");
        restarted.withObject("/spec/template/metadata/annotations").put("restartedAt", "now");
        assertThat(outcomes(policies, restarted, deployment("bad"))).containsExactly(Outcome.WARN);
    }

    @Test
    void alwaysAllowsFinalizerRemoval() {
        PolicySet policies = compile(policy("", ""));
        String finalizerYaml = "finalizers: [example.com/keep]";
        String deleted = "deletionTimestamp: '2026-01-01T00:00:00Z'";
        assertThat(outcomes(policies, pod("bad", ""), pod("bad", finalizerYaml)))
                .containsExactly(Outcome.WARN);
        assertThat(outcomes(
                        policies,
                        pod("bad", deleted + ", annotations: {a: b}"),
                        pod("bad", deleted + ", " + finalizerYaml)))
                .containsExactly(Outcome.WARN);
        assertThat(outcomes(policies, pod("bad", finalizerYaml), pod("bad", "")))
                .containsExactly(Outcome.DENY);
        assertThat(outcomes(policies, pod("bad", deleted), pod("good", deleted + ", " + finalizerYaml)))
                .containsExactly(Outcome.DENY);
    }

    private static String exceptionYaml(String fields) {
        return """
                ---
                apiVersion: davit.io/v1
                kind: PolicyException
                metadata: {name: legacy}
                spec: {policies: [images], until: 2999-01-01, reason: old, %s}
                """.formatted(fields);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kinds: [Deployment]                                                  | EXCEPTED | DENY
            kinds: [Pod]                                                         | EXCEPTED | EXCEPTED
            kinds: [Job], namespaces: [shop]                                     | DENY     | DENY
            namespaces: [shop], objectSelector: {matchLabels: {app: web}}        | EXCEPTED | EXCEPTED
            namespaces: [shop], objectSelector: {matchLabels: {app: db}}         | DENY     | DENY
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}} | EXCEPTED | EXCEPTED
            namespaceSelector: {matchLabels: {tier: system}}                     | DENY     | DENY
            """)
    void selectsExceptionsByKindAndLabel(String fields, Outcome ofDeployment, Outcome ofPod) {
        PolicySet policies = compile(policy(POD_TEMPLATES_ANNOTATION, exceptionYaml(fields)));
        assertThat(outcomes(policies, deployment("bad"), null)).containsExactly(ofDeployment);
        assertThat(outcomes(policies, pod("bad", ""), null)).containsExactly(ofPod);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kinds: [Pod], objectSelector: {matchLabels: {app: web}}              | anyone can label their own objects
            namespaceSelector: {matchLabel: {app: web}}                          | spec.namespaceSelector.matchLabel
            namespaceSelector: {matchExpressions: [{key: a, operator: Equals}]}  | spec.namespaceSelector
            kinds: [deployments]                                                 | must be a kind
            """)
    void rejectsAnAccidentallyBroadException(String fields, String message) {
        assertThatThrownBy(() -> compile(policy("", exceptionYaml(fields)))).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "kind: ConfigMap"                  | variables.found.map(name, name) == ['own']
            "kind: ConfigMap"                  | variables.found.own.data.a == 'b' && !('far' in variables.found)
            "kind: ConfigMap"                  | !variables.found[?'bank/far'].hasValue()
            "kind: ConfigMap, namespace: bank" | variables.found.all(name, each, each.metadata.name == 'far')
            "kind: ConfigMap, namespace: '*'"  | 'bank/far' in variables.found && !('far' in variables.found)
            "kind: ConfigMap, namespace: '*'"  | variables.found.map(name, name) == ['bank/far', 'shop/own']
            "kind: Node"                       | has(variables.found.worker) && size(variables.found) == 1
            "kind: Secret"                     | size(variables.found) == 0
            """)
    void looksUpOtherObjects(String lookup, String expression) {
        parseManifests("""
                {apiVersion: v1, kind: ConfigMap, metadata: {name: own, namespace: shop}, data: {a: b}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: far, namespace: bank}}
                ---
                {apiVersion: v1, kind: Node, metadata: {name: worker}}
                """).forEach(each -> knownObjects.put(each.object()));
        PolicySet policies = compile(policy(
                "davit.io/lookups: \"found: {apiVersion: v1, %s}\", %s".formatted(lookup, POD_TEMPLATES_ANNOTATION),
                "  - expression: \"%s\"".formatted(expression)));
        assertThat(validate(policies, deployment("good"), null))
                .singleElement()
                .satisfies(result -> assertThat(result.messages()).isEmpty());
        assertThat(policies.requiredObjects()).hasSize(2);
    }

    @Test
    void rejectsInvalidLookups() {
        assertThatThrownBy(() -> compile(policy("davit.io/lookups: 'a: {kind: Node, name: b}'", "")))
                .hasMessageContainingAll("lookups.a.apiVersion", "lookups.a.name");
        assertThatThrownBy(() -> compile(policy("davit.io/lookups: nodes", "")))
                .hasMessageContaining("must be an object");
    }

    @Test
    void warnsOfAReplicaLimitThatIgnoresTheScaleSubresource() {
        String limit = policy("", "  - expression: object.spec.replicas <= 5").replace("[\"\"]", "[apps]");
        assertThat(compile(limit.replace("[pods]", "[deployments]")).warnings().get("images"))
                .contains("deployments/scale");
        assertThat(compile(limit.replace("[pods]", "[deployments, deployments/scale]"))
                        .warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # user, UID in the pod's reference, image of the Deployment, outcome
        kube-system:replicaset-controller, web-1, bad, EXCEPTED
        shop:replicaset-controller, web-1, bad, DENY
        kube-system:job-controller, web-1, bad, DENY
        kube-system:replicaset-controller, earlier, bad, DENY
        kube-system:replicaset-controller, web-1, good, DENY
        """)
    void inheritsExceptionsOnlyFromVerifiedOwners(String account, String uid, String image, Outcome expected) {
        PolicySet policies = compile(policy("", "") + """
        ---
        apiVersion: davit.io/v1
        kind: PolicyException
        metadata: {name: web}
        spec: {policies: [images], namespaces: [shop], kinds: [Deployment], names: [web], until: 2999-01-01, reason: old}
        """);

        assertThat(createOwnedPod(policies, account, uid, deployment(image), "bad"))
                .isEqualTo(expected);
    }

    @Test
    void podsInheritExistingViolationsOnlyFromValidatedOwners() {
        String controller = "kube-system:replicaset-controller";
        PolicySet policies = compile(policy(ALLOW_EXISTING_VIOLATIONS_ANNOTATION + ", " + POD_TEMPLATES_ANNOTATION, "")
                .replace("object.kind", "object.metadata.name"));

        assertThat(createOwnedPod(policies, controller, "web-1", deployment("bad"), "bad"))
                .isEqualTo(Outcome.WARN);
        assertThat(createOwnedPod(policies, controller, "web-1", deployment("bad"), "worse"))
                .isEqualTo(Outcome.DENY);
        assertThat(createOwnedPod(policies, "shop:default", "web-1", deployment("bad"), "bad"))
                .isEqualTo(Outcome.DENY);
        assertThat(createOwnedPod(
                        compile(policy(ALLOW_EXISTING_VIOLATIONS_ANNOTATION, "")),
                        controller,
                        "web-1",
                        deployment("bad"),
                        "bad"))
                .isEqualTo(Outcome.DENY);
    }

    /** The pod belongs to a ReplicaSet of the Deployment that has the image {@code bad}. */
    private Outcome createOwnedPod(
            PolicySet policies, String account, String uid, ObjectNode deployment, String image) {
        deployment.withObjectProperty("metadata").put("uid", "web");
        ObjectNode replicaSet = workload("apps/v1", "ReplicaSet", "bad");
        replicaSet
                .withObjectProperty("metadata")
                .put("name", "web-1")
                .put("uid", "web-1")
                .putArray("ownerReferences")
                .addObject()
                .put("kind", "Deployment")
                .put("name", "web")
                .put("uid", "web")
                .put("controller", true);
        ObjectNode pod = pod(
                image, "ownerReferences: [{kind: ReplicaSet, name: web-1, uid: %s, controller: true}]".formatted(uid));
        Meta.of(pod).name("web-1-abcde");
        ObjectNode review = ReviewedRequest.identifyingFields(Workload.POD_VERSION.resource(), pod)
                .put("operation", "CREATE")
                .set("object", pod);
        review.putObject("userInfo").put("username", "system:serviceaccount:" + account);
        ReviewedRequest request = new ReviewedRequest(review, knownObjects::namespace, any -> new DenyAllAuthorizer());
        request.setOwnerResolver(WorkloadOwnerResolver.forAdmission(
                (_, _, name) -> Optional.of(name.equals("web") ? deployment : replicaSet)));
        return policies.validate(request, knownObjects).getFirst().outcome();
    }

    private List<Outcome> outcomes(PolicySet policies, ObjectNode object, @Nullable ObjectNode old) {
        return validate(policies, object, old).stream().map(Result::outcome).toList();
    }

    private List<Result> validate(PolicySet policies, ObjectNode object, @Nullable ObjectNode old) {
        GroupVersionKind kind = Manifest.kindOf(object);
        ObjectNode request = ReviewedRequest.identifyingFields(
                        kind.groupVersion().resource(kind.kind().toLowerCase(Locale.ROOT) + "s"), object)
                .put("operation", old == null ? "CREATE" : "UPDATE");
        request.set("object", object).set("oldObject", old);
        return policies.validate(
                new ReviewedRequest(request, knownObjects::namespace, any -> new DenyAllAuthorizer()), knownObjects);
    }

    private static PolicySet compile(String yaml) {
        return new PolicySet(
                PolicyManifestValidator.validate(
                        PolicyObjects.withMissingBindings(parseManifests(yaml), Action.Deny), List.of()),
                List.of(),
                Clock.systemUTC());
    }

    private static List<Manifest> parseManifests(String yaml) {
        return Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectNode parseObject(String yaml) {
        return parseManifests(yaml).getFirst().object();
    }
}
