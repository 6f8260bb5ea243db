package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Admission policies over HTTPS, as an administrator and as a user. */
class AdmissionPolicyTest {

    @RegisterExtension
    static final DavitExtension davit = DavitExtension.builder().build();

    private final KubernetesClient client = davit.client();

    @Test
    void deniesAViolationAndNamesThePolicy() {
        create("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: no-secrets-in-config}
                spec:
                  matchConstraints:
                    resourceRules:
                    - {apiGroups: [''], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [configmaps]}
                  validations:
                  - expression: "!has(object.data) || !object.data.exists(key, key.contains('password'))"
                    messageExpression: "request.userInfo.username + ' should use a Secret'"
                    reason: Forbidden
                """);
        create("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: everywhere}
                spec: {policyName: no-secrets-in-config, validationActions: [Deny]}
                """);
        assertThatThrownBy(() -> createConfigMap("refused", "db.password"))
                .isInstanceOfSatisfying(
                        KubernetesClientException.class,
                        e -> assertThat(e.getCode()).isEqualTo(403))
                .hasMessageContaining(
                        "ValidatingAdmissionPolicy 'no-secrets-in-config' with binding 'everywhere' denied"
                                + " request: ")
                .hasMessageContaining(" should use a Secret");
        createConfigMap("fine", "db.user");
        client.resource(create("""
                        apiVersion: v1
                        kind: ConfigMap
                        metadata: {name: unrelated, namespace: default}
                        """)).delete();
    }

    @Test
    void mutatesCustomResourcesBeforeSchemaValidation() {
        create("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: boats.policies.example.com}
                spec:
                  group: policies.example.com
                  scope: Namespaced
                  names: {plural: boats, singular: boat, kind: Boat}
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
                            required: [seats]
                            properties:
                              seats: {type: integer, maximum: 9}
                """);
        create("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicy
                metadata: {name: seats}
                spec:
                  reinvocationPolicy: Never
                  matchConstraints:
                    resourceRules:
                    - {apiGroups: [policies.example.com], apiVersions: ['*'], operations: [CREATE], resources: [boats]}
                  mutations:
                  - patchType: ApplyConfiguration
                    applyConfiguration:
                      expression: >-
                        has(object.spec) && has(object.spec.seats) ? Object{} : Object{spec: Object.spec{seats: 4}}
                """);
        create("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicyBinding
                metadata: {name: seats}
                spec: {policyName: seats}
                """);
        Await.atMost(Duration.ofMinutes(1)).until(() -> client.getApiResources("policies.example.com/v1") != null);
        GenericKubernetesResource boat = create("""
                apiVersion: policies.example.com/v1
                kind: Boat
                metadata: {name: dinghy, namespace: default}
                """);
        assertThat(boat.getAdditionalProperties()).containsEntry("spec", Map.of("seats", 4));
    }

    private ConfigMap createConfigMap(String name, String key) {
        return client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("default")
                        .endMetadata()
                        .addToData(key, "x")
                        .build())
                .create();
    }

    private GenericKubernetesResource create(String yaml) {
        GenericKubernetesResource resource = Serialization.unmarshal(yaml, GenericKubernetesResource.class);
        return client.resource(resource).create();
    }
}
