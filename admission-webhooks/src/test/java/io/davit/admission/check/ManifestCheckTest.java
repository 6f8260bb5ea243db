package io.davit.admission.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.manifest.UnreadableManifestException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ManifestCheckTest {

    private static final List<Manifest> TEAM_LABEL = manifests("""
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

    private static final String UNLABELLED = """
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
    void seesTheNamespacesAmongTheManifests() {
        assertThat(findings(TEAM_LABEL, UNLABELLED + """
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: one, namespace: other}
                """))
                .containsExactly(new Finding("team", true, "the label team is missing"));
    }

    @Test
    void seesWhatMutatingPoliciesMakeOfAnObject() {
        assertThat(findings(TEAM_LABEL, UNLABELLED + """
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
                """)).isEmpty();
    }

    @Test
    void tellsWhatAnApiServerWouldNotTake() {
        assertThat(findings(List.of(), """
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
    void checksCustomResourcesWhoseDefinitionIsThere() {
        String boat = """
                apiVersion: example.com/v1
                kind: Boat
                metadata: {name: one}
                spec: {seats: many}
                """;
        assertThat(findings(List.of(), boat)).singleElement().satisfies(finding -> {
            assertThat(finding.refused()).isFalse();
            assertThat(finding.message()).contains("unknown kind Boat in example.com/v1");
        });
        assertThat(findings(List.of(), boat + """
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
    void asksNoWebhookThatADefinitionNames() {
        assertThat(findings(List.of(), """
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
    void refusesPoliciesThatNoApiServerTakes() {
        List<Manifest> wrong = manifests("""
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

    private List<Finding> findings(List<Manifest> policies, String manifests) {
        return check.check(policies, manifests(manifests)).stream()
                .flatMap(each -> each.findings().stream())
                .toList();
    }

    private static List<Manifest> manifests(String text) {
        return Manifests.read("test.yaml", text.getBytes(StandardCharsets.UTF_8));
    }
}
