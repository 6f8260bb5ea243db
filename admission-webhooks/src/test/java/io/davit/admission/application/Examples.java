package io.davit.admission.application;

import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicySet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Objects and policies that several tests use. */
final class Examples {

    /** Gives Deployments without a team one. */
    static final String TEAM_LABEL_POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: default-team}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
              matchConditions: [{name: has-none, expression: "!object.metadata.?labels.team.hasValue()"}]
              mutations:
              - patchType: ApplyConfiguration
                applyConfiguration: {expression: "Object{metadata: Object.metadata{labels: {'team': 'unknown'}}}"}
            """;

    static final String BOAT_CRD = """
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
                    properties:
                      crew:
                        type: array
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [name]
                        items: {type: object, required: [name], properties: {name: {type: string}}}
            """;

    /** Adds to a list that only the definition says how to merge. */
    static final String ADD_PILOT_POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: pilot}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [boats]}]
              mutations:
              - patchType: ApplyConfiguration
                applyConfiguration: {expression: "Object{crew: [Object.crew{name: 'pilot'}]}"}
            """;

    static final String BOAT_MANIFEST =
            "{apiVersion: example.com/v1, kind: Boat, metadata: {name: one}, crew: [{name: captain}]}";

    /** Takes its limit from a ConfigMap beside the Deployment; whoever may delete nodes may go beyond it. */
    static final String REPLICA_LIMIT_POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: replica-limit}
            spec:
              paramKind: {apiVersion: v1, kind: ConfigMap}
              matchConstraints:
                resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
              validations:
              - expression: object.spec.replicas <= int(params.data.most)
                messageExpression: >-
                  'at most ' + params.data.most + ' in ' + namespaceObject.metadata.name
              - expression: >-
                  authorizer.group('').resource('nodes').check('delete').allowed() &&
                  !authorizer.serviceAccount('default', 'default').path('/metrics').check('get').allowed()
                message: rights are not as they should be
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: replica-limit}
            spec:
              policyName: replica-limit
              validationActions: [Deny]
              paramRef: {name: limit, parameterNotFoundAction: Allow}
            """;

    private Examples() {}

    static String limitConfigMap(String namespace, int max) {
        return "{apiVersion: v1, kind: ConfigMap, metadata: {name: limit, namespace: %s}, data: {most: '%d'}}"
                .formatted(namespace, max);
    }

    static ObjectNode deployment(String namespace, String name, String image) {
        return AdmissionTestCluster.parseObject("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %s, namespace: %s}
                spec:
                  replicas: 3
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec: {containers: [{name: web, image: "%s"}]}
                """.formatted(name, namespace, image));
    }

    /** Returns the first manifest on a page of the guide that contains a string. */
    static ObjectNode manifestFromGuide(String page, String part) throws IOException {
        return Stream.of(Files.readString(Path.of("../src-docs/guide", page)).split("```"))
                .filter(block -> block.startsWith("yaml\napiVersion") && block.contains(part))
                .map(block -> AdmissionTestCluster.parseObject(block.substring("yaml".length())))
                .findFirst()
                .orElseThrow();
    }

    static ObjectNode ingress(String namespace, String host) {
        return AdmissionTestCluster.parseObject("""
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: {name: web, namespace: %s}
                spec: {rules: [{host: %s}]}
                """.formatted(namespace, host));
    }

    static String policyExceptionYaml(String name, String policy, String namespace, String names, String until) {
        return """
                apiVersion: davit.io/v1
                kind: PolicyException
                metadata: {name: %s}
                spec: {policies: [%s], namespaces: [%s], names: [%s], until: %s, reason: for a test}
                """.formatted(name, policy, namespace, names, until);
    }

    /** Built-in policies with one action, and further manifests. */
    static List<Manifest> policyManifests(
            Collection<String> builtInNames, Action action, Map<String, String> parameters, String extraYaml) {
        List<Manifest> all = new ArrayList<>(BuiltInPolicies.manifestsFor(
                builtInNames.stream().collect(Collectors.toMap(name -> name, name -> action)), parameters));
        all.addAll(AdmissionTestCluster.parseManifests(extraYaml));
        return PolicyObjects.withMissingBindings(all, action);
    }

    static PolicySet compile(List<Manifest> policies) {
        return new PolicySet(
                PolicyManifestValidator.validate(policies, BuiltInPolicies.JAVA_POLICIES),
                BuiltInPolicies.JAVA_POLICIES,
                Clock.systemUTC());
    }
}
