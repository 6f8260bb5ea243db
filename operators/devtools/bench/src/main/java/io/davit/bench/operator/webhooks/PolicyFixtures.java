package io.davit.bench.operator.webhooks;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.DenyAllAuthorizer;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.WorkloadOwnerResolver;
import io.davit.admission.webhook.PolicyWebhook;
import io.davit.operator.Webhook.FailurePolicy;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The policies of a large installation: all built-in ones, and many team policies for pods or custom resources. */
final class PolicyFixtures {

    /** The number of built-in policies that match pods. */
    static final int BUILT_IN_POD_POLICY_COUNT = 11;

    private PolicyFixtures() {}

    /**
     * Returns a webhook whose policies only warn, because the benchmark's pod violates some of them.
     *
     * @param podPolicyCount the number of policies that match pods
     */
    static PolicyWebhook createWebhook(int count, int podPolicyCount) {
        List<Manifest> manifests = new ArrayList<>(BuiltInPolicies.manifestsFor(
                BuiltInPolicies.names().stream().collect(Collectors.toMap(name -> name, name -> Action.Warn)),
                Map.of("registries", "registry.example.com,ghcr.io/acme", "labels", "owner")));
        for (int team = 0; team < count - BuiltInPolicies.names().size(); team++) {
            String resource = team < podPolicyCount - BUILT_IN_POD_POLICY_COUNT ? "pods" : "things" + team;
            manifests.addAll(Manifests.read("teams", teamPolicy(team, resource).getBytes(StandardCharsets.UTF_8)));
        }
        PolicySet policies = new PolicySet(
                PolicyManifestValidator.validate(
                        PolicyObjects.withMissingBindings(manifests, Action.Warn), BuiltInPolicies.JAVA_POLICIES),
                BuiltInPolicies.JAVA_POLICIES,
                Clock.systemUTC());
        KnownObjects knownObjects = new KnownObjects();
        return PolicyWebhook.validating(
                policies,
                new PolicyWebhook.ClusterAccess(
                        () -> knownObjects,
                        knownObjects::namespace,
                        user -> new DenyAllAuthorizer(),
                        version -> Optional.empty(),
                        WorkloadOwnerResolver.NONE),
                FailurePolicy.Ignore,
                new SimpleMeterRegistry());
    }

    private static String teamPolicy(int team, String resource) {
        return """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: team-%1$d}
            spec:
              matchConstraints:
                resourceRules:
                - {apiGroups: ["*"], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [%2$s]}
              validations:
              - expression: object.spec.containers.all(c, !c.image.startsWith('team-%1$d/'))
            """.formatted(team, resource);
    }
}
