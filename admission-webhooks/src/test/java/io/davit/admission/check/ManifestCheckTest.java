package io.davit.admission.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.manifest.UnreadableManifestException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ManifestCheckTest {

    private static final List<Manifest> TEAM_LABEL_POLICY = parseManifests("""
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: team}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {strict: "yes"}}
                resourceRules:
                - {apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: ["*"]}
              validations:
              - expression: "'team' in object.metadata.?labels.orValue({})"
                message: the label team is missing
            """);

    private static final String UNLABELLED_CONFIG_MAP_YAML = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: strict, labels: {strict: "yes", team: a}}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: one, namespace: strict}
            """;

    private final ManifestCheck check = new ManifestCheck();

    @AfterEach
    void close() {
        check.close();
    }

    @Test
    void usesNamespacesFromTheManifests() {
        assertThat(checkForFindings(TEAM_LABEL_POLICY, UNLABELLED_CONFIG_MAP_YAML + """
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: one, namespace: other}
                """))
                .containsExactly(new Finding("team", true, "the label team is missing"));
    }

    @Test
    void validatesTheMutatedObject() {
        assertThat(checkForFindings(TEAM_LABEL_POLICY, UNLABELLED_CONFIG_MAP_YAML + """
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicy
                metadata: {name: default-team}
                spec:
                  reinvocationPolicy: Never
                  matchConstraints:
                    resourceRules:
                    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}
                  mutations:
                  - patchType: ApplyConfiguration
                    applyConfiguration: {expression: "Object{metadata: Object.metadata{labels: {'team': 'a'}}}"}
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicyBinding
                metadata: {name: default-team}
                spec: {policyName: default-team}
                """))
                .isEmpty();
    }

    @Test
    void reportsObjectsThatAnApiServerWouldReject() {
        assertThat(checkForFindings(List.of(), """
                apiVersion: v1
                kind: Service
                metadata: {name: web}
                spec: {ports: [{prot: 80}]}
                """)).singleElement().satisfies(finding -> {
            assertThat(finding.policy()).isEmpty();
            assertThat(finding.message()).contains("unknown field \"spec.ports[0].prot\"");
        });
    }

    @Test
    void validatesCustomResourcesAgainstASuppliedCrd() {
        String boat = """
                apiVersion: example.com/v1
                kind: Boat
                metadata: {name: one}
                spec: {seats: many}
                """;
        assertThat(checkForFindings(List.of(), boat.replace("Boat", "Raft")))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.rejected()).isFalse();
                    assertThat(finding.message()).contains("unknown kind Raft in example.com/v1");
                });
        assertThat(checkForFindings(List.of(), boat + """
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: boats.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {plural: boats, singular: boat, kind: Boat, listKind: BoatList}
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    schema:
                      openAPIV3Schema:
                        type: object
                        properties: {spec: {type: object, properties: {seats: {type: integer}}}}
                """))
                .singleElement()
                .satisfies(finding -> assertThat(finding.message()).contains("spec.seats"));
    }

    @Test
    void callsNoConversionWebhook() {
        assertThat(checkForFindings(List.of(), """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: ships.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {plural: ships, singular: ship, kind: Ship, listKind: ShipList}
                  conversion:
                    strategy: Webhook
                    webhook:
                      conversionReviewVersions: [v1]
                      clientConfig: {service: {namespace: default, name: nobody}}
                  versions:
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
                  - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
                ---
                apiVersion: example.com/v2
                kind: Ship
                metadata: {name: one}
                """)).isEmpty();
    }

    @Test
    void rejectsInvalidPolicies() {
        List<Manifest> wrong = parseManifests("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: wrong}
                spec:
                  matchConstraints:
                    resourceRules:
                    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
                  validations: [{expression: "object.("}]
                """);
        assertThatThrownBy(() -> check.check(wrong, List.of()))
                .isInstanceOf(UnreadableManifestException.class)
                .hasMessageContaining("spec.validations[0].expression");
    }

    @Test
    void rejectsWrongVersionsAndKindsOfBuiltInGroups() {
        assertThat(checkForFindings(List.of(), """
                {apiVersion: extensions/v1beta1, kind: Deployment, metadata: {name: a}}
                ---
                {apiVersion: app/v1, kind: Deployment, metadata: {name: a}}
                ---
                {apiVersion: apps/v1, kind: deployment, metadata: {name: a}}
                ---
                {apiVersion: policy/v1beta1, kind: PodSecurityPolicy, metadata: {name: a}}
                ---
                {apiVersion: batch/v1beta1, kind: CronJob, metadata: {name: a}}
                ---
                {apiVersion: skaffold/v4beta1, kind: Config}
                """))
                .containsExactly(
                        Finding.invalid(
                                "unknown kind Deployment in extensions/v1beta1; use kind Deployment in apps/v1"),
                        Finding.invalid("unknown kind Deployment in app/v1; use kind Deployment in apps/v1"),
                        Finding.invalid("unknown kind deployment in apps/v1; use kind Deployment in apps/v1"),
                        Finding.invalid("unknown kind PodSecurityPolicy in policy/v1beta1"),
                        Finding.invalid("unknown kind CronJob in batch/v1beta1; use kind CronJob in batch/v1"),
                        Finding.notChecked("unknown kind Config in skaffold/v4beta1"));
    }

    @Test
    void appliesPoliciesToCustomResourcesWithoutACrd() {
        assertThat(checkForFindings(
                        policy("example.org", "v1", "proxies", "object.spec.encrypted == true"),
                        "{apiVersion: example.org/v1, kind: Proxy, metadata: {name: a}, spec: {encrypted: false}}"))
                .containsExactly(
                        Finding.partlyChecked("unknown kind Proxy in example.org/v1; add its CustomResourceDefinition"),
                        new Finding("own", true, "failed expression: object.spec.encrypted == true"));
    }

    @Test
    void reportsPartialCheckIfPolicyTargetsOtherApiVersion() {
        assertThat(checkForFindings(policy("autoscaling", "v2", "horizontalpodautoscalers", "false"), """
                apiVersion: autoscaling/v1
                kind: HorizontalPodAutoscaler
                metadata: {name: a}
                spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}
                """))
                .containsExactly(Finding.partlyChecked(
                        "the policy own is written for autoscaling/v2, and the check does not convert objects"));
    }

    @Test
    void warnsOfPoliciesThatCanMatchNothing() {
        assertThat(Stream.of(
                                policy("", "v1", "deployments", "false"),
                                policy("apps", "v1", "Deployment", "false"),
                                policy("apps", "v2", "deployments", "false"))
                        .flatMap(each -> checkForFindings(each, "").stream()))
                .hasSize(3)
                .allMatch(each -> !each.rejected() && each.message().endsWith("resource deployments in apps/v1?"));
        assertThat(checkForFindings(policy("example.org", "v1", "databases", "false"), ""))
                .isEmpty();
    }

    @Test
    void acceptsClusterSpecificIpsNodePortsAndUids() {
        assertThat(checkForFindings(List.of(), """
                {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {clusterIP: 172.20.0.53, ports: [{port: 53}]}}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: b, uid: 00000000-1111-4222-8333-444455556666, resourceVersion: "7"}
                spec:
                  type: NodePort
                  ipFamilyPolicy: RequireDualStack
                  clusterIP: fd00::53
                  clusterIPs: ["fd00::53", 172.20.0.54]
                  ports: [{port: 53, nodePort: 53}]
                ---
                {apiVersion: v1, kind: Namespace, metadata: {name: c, uid: 00000000-1111-4222-8333-444455556666}}
                ---
                {apiVersion: v1, kind: Service, metadata: {name: d}, spec: {clusterIP: 172.20.0, ports: [{port: 53}]}}
                """))
                .singleElement()
                .satisfies(each -> assertThat(each.message()).contains("Service \"d\" is invalid", "172.20.0"));
    }

    @Test
    void findsTheParametersOfMutatingPolicies() {
        List<Manifest> policies = parseManifests("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicy
                metadata: {name: team}
                spec:
                  paramKind: {apiVersion: example.org/v1, kind: Team}
                  reinvocationPolicy: Never
                  matchConstraints:
                    resourceRules: [{apiGroups: [batch], apiVersions: [v1], operations: [CREATE], resources: [jobs]}]
                  mutations:
                  - patchType: ApplyConfiguration
                    applyConfiguration: {expression: "Object{metadata: Object.metadata{labels: {'team': params.team}}}"}
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicyBinding
                metadata: {name: team}
                spec: {policyName: team, paramRef: {name: ours, parameterNotFoundAction: Deny}}
                ---
                {apiVersion: example.org/v1, kind: Team, metadata: {name: ours}, team: blue}
                """);
        String job = """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: %s, labels: {team: %s}}
                spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}
                ---
                """;
        List<Manifest> inputs = parseManifests(job.formatted("a", "none") + job.formatted("b", "none"));
        List<Manifest> expected =
                parseManifests(job.formatted("a", "blue") + job.formatted("b", "red") + job.formatted("c", "blue"));

        assertThat(MutationCheck.compare(policies, inputs, expected))
                .extracting(
                        each -> each.findings().stream().map(Finding::message).toList())
                .containsExactly(
                        List.of(),
                        List.of("/metadata/labels/team is \"blue\", expected \"red\""),
                        List.of("no good example has this kind, namespace and name"));
    }

    private static List<Manifest> policy(String group, String version, String resource, String expression) {
        return parseManifests("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: own}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: ["%s"], apiVersions: [%s], operations: [CREATE], resources: [%s]}]
                  validations: [{expression: "%s"}]
                """.formatted(group, version, resource, expression));
    }

    private List<Finding> checkForFindings(List<Manifest> policies, String manifests) {
        return check.check(policies, parseManifests(manifests)).stream()
                .flatMap(each -> each.findings().stream())
                .toList();
    }

    private static List<Manifest> parseManifests(String text) {
        return Manifests.read("test.yaml", text.getBytes(StandardCharsets.UTF_8));
    }
}
