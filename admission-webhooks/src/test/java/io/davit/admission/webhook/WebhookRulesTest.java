package io.davit.admission.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicyResources;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.admission.verdict.Selectors;
import io.davit.admission.verdict.TestPolicies;
import io.davit.cel.Authorizer;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.policy.MatchConditionResult;
import io.davit.policy.WebhookMatcher;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

/** Compares the webhooks that an API server would call with the verdicts of policies that deny whatever they match. */
class WebhookRulesTest {

    private static final String POD_RESOURCE_RULES =
            "resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]";
    private static final String WILDCARD_RESOURCE_RULES =
            "resourceRules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*']}]";
    private static final List<String> LABEL_SETS = List.of("{}", "{env: prod}", "{env: test}", "{env: prod, team: a}");

    static Stream<String> policies() {
        return Stream.of(
                denyPolicy(
                        "a",
                        POD_RESOURCE_RULES + ", namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ns1}}",
                        ""),
                denyPolicy(
                                "a",
                                POD_RESOURCE_RULES
                                        + ", objectSelector: {matchExpressions: [{key: env, operator: NotIn, values: [prod]}]}",
                                "")
                        .replace("name: a", "name: a, annotations: {davit.io/pod-templates: 'true'}"),
                denyPolicy(
                                "a",
                                WILDCARD_RESOURCE_RULES + ", "
                                        + POD_RESOURCE_RULES.replace("resourceRules", "excludeResourceRules")
                                        + ", namespaceSelector: {matchLabels: {env: prod, team: a}}",
                                "")
                        + denyPolicy(
                                "b",
                                POD_RESOURCE_RULES
                                        + ", namespaceSelector: {matchExpressions: [{key: env, operator: DoesNotExist}]}",
                                "")
                        + denyPolicy("c", POD_RESOURCE_RULES, "object.metadata.?labels.env.orValue('') == 'test'"));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void failsClosedOnlyForRequestsThatAPolicyCanDeny(String yaml) {
        PolicySet policies =
                compile(yaml + denyPolicy("audit", WILDCARD_RESOURCE_RULES, "").replace("Deny", "Audit"));
        Map<WebhookMatcher, String> webhooks = failurePoliciesByWebhook(policies);

        for (String kind : List.of("Pod", "Deployment", "Namespace", "Node")) {
            for (int namespace = 0; namespace < LABEL_SETS.size(); namespace++) {
                for (String labels : LABEL_SETS) {
                    ReviewedRequest request = request(kind, namespace, labels);
                    boolean denied = policies.validate(request, new KnownObjects()).stream()
                            .anyMatch(each -> each.outcome() == Result.Outcome.DENY);
                    assertThat(matchedFailurePolicies(webhooks, request))
                            .as("%s %s in ns%d", kind, labels, namespace)
                            .containsExactly(denied ? "Fail" : "Ignore");
                }
            }
        }
    }

    @Test
    void omitsMatchConditionsThatAreUnsafeToEvaluateInTheApiServer() {
        String failing = denyPolicy("a", POD_RESOURCE_RULES, "object.metadata.labels.missing == 'a'");
        for (String yaml : List.of(
                denyPolicy("a", POD_RESOURCE_RULES, "isSemver(object.metadata.name)"),
                denyPolicy("a", POD_RESOURCE_RULES, "object.metadata.labels.exists(k, v, k == v)"),
                failing
                        + "{apiVersion: davit.io/v1, kind: PolicyException, metadata: {name: a}, spec: {policies: [a], namespaces: [ns0], until: 2999-01-01, reason: old}}")) {
            assertThat(matchedFailurePolicies(failurePoliciesByWebhook(compile(yaml)), request("Pod", 0, "{}")))
                    .as(yaml)
                    .containsExactly("Fail");
        }
    }

    @Test
    void failsOpenIfThePolicyOrTheAdministratorChoosesIgnore() {
        String yaml = denyPolicy("a", POD_RESOURCE_RULES, "");
        PolicySet ignoring = compile(yaml.replace("validations:", "failurePolicy: Ignore\n  validations:"));

        assertThat(List.of(
                        failurePoliciesByWebhook(ignoring),
                        failurePoliciesByWebhook(compile(yaml), OutageRule.of(FailurePolicy.Ignore))))
                .allSatisfy(webhooks -> assertThat(matchedFailurePolicies(webhooks, request("Pod", 0, "{}")))
                        .containsExactly("Ignore"));
    }

    @ParameterizedTest
    @CsvSource({
        "kube-flannel, system:serviceaccounts:kube-system, true, Ignore",
        "kube-flannel, system:serviceaccounts:kube-flannel, true, Fail",
        "shop, system:serviceaccounts:kube-system, true, Fail",
        "shop, developers, true, Fail",
        "shop, developers, false, Ignore"
    })
    void failsOpenForTheRecoveryOfTheNetworkAndAfterAnUninstallation(
            String namespace, String group, boolean installed, String expected) {
        ObjectNode pod = TestPolicies.parse(
                        "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: %s}}".formatted(namespace))
                .object();
        ObjectNode review = ReviewedRequest.identifyingFields(new GroupVersionResource("", "v1", "pods"), pod)
                .put("operation", "CREATE")
                .set("object", pod);
        review.putObject("userInfo").put("username", "a").putArray("groups").add(group);
        ReviewedRequest request =
                new ReviewedRequest(review, new KnownObjects()::namespace, _ -> new FixedAuthorizer(installed));
        OutageRule outage = OutageRule.of(FailurePolicy.Fail).whileInstalled("system:serviceaccount:guard:a", "guard");

        for (String selector :
                List.of("", ", namespaceSelector: {matchExpressions: [{key: env, operator: DoesNotExist}]}")) {
            PolicySet policies = compile(denyPolicy("a", POD_RESOURCE_RULES + selector, ""));
            assertThat(matchedFailurePolicies(failurePoliciesByWebhook(policies, outage), request))
                    .as(selector)
                    .containsExactly(expected);
        }
    }

    private record FixedAuthorizer(boolean allows) implements Authorizer {

        @Override
        public Decision authorize(Attributes attributes) {
            return new Decision(allows, "", null);
        }

        @Override
        public Authorizer forServiceAccount(String namespace, String name) {
            return this;
        }
    }

    @Tag("slow")
    @Test
    void failsClosedInAllNamespacesIfThereAreTooManySelectors() {
        PolicySet policies = compile(IntStream.range(0, 6)
                .mapToObj(i -> denyPolicy(
                        "p" + i, POD_RESOURCE_RULES + ", namespaceSelector: {matchLabels: {k%d: v}}".formatted(i), ""))
                .collect(Collectors.joining()));
        Map<WebhookMatcher, String> webhooks = failurePoliciesByWebhook(policies);

        assertThat(webhooks).hasSizeLessThan(40);
        assertThat(matchedFailurePolicies(webhooks, request("Pod", 0, "{}"))).containsExactly("Fail");
    }

    private static String denyPolicy(String name, String constraints, String condition) {
        return """
        apiVersion: davit.io/v1
        kind: ValidatingPolicy
        metadata: {name: %s}
        spec:
          validationActions: [Deny]
          matchConstraints: {%s}
          matchConditions: [%s]
          validations: [{expression: "false"}]
        ---
        """.formatted(
                name, constraints, condition.isEmpty() ? "" : "{name: a, expression: " + Json.quote(condition) + "}");
    }

    private static ReviewedRequest request(String kind, int namespace, String labels) {
        ObjectNode object = manifests(
                        "{apiVersion: %s, kind: %s, metadata: {name: a, namespace: '%s', labels: %s}, spec: {template: {metadata: {labels: %4$s}}}}"
                                .formatted(
                                        kind.equals("Deployment") ? "apps/v1" : "v1",
                                        kind,
                                        kind.equals("Node") ? "" : "ns" + namespace,
                                        labels))
                .getFirst()
                .object();
        ObjectNode stored = manifests("{apiVersion: v1, kind: Namespace, metadata: {name: ns%d, labels: %s}}"
                        .formatted(namespace, LABEL_SETS.get(namespace)))
                .getFirst()
                .object();
        Meta.of(stored).label(Selectors.NAMESPACE_NAME_LABEL, "ns" + namespace);
        return ReviewedRequest.forCreate(
                Manifest.kindOf(object).groupVersion().resource(kind.toLowerCase(Locale.ROOT) + "s"),
                object,
                any -> stored);
    }

    /** Returns the webhooks with their failure policies. */
    private static Map<WebhookMatcher, String> failurePoliciesByWebhook(PolicySet policies) {
        return failurePoliciesByWebhook(policies, OutageRule.of(FailurePolicy.Fail));
    }

    private static Map<WebhookMatcher, String> failurePoliciesByWebhook(PolicySet policies, OutageRule outage) {
        Map<WebhookMatcher, String> webhooks = new HashMap<>();
        for (ValidatingWebhook each : WebhookRules.buildWebhooks("", policies.validatingScopes(), false, outage)) {
            ObjectNode json = Json.mapper().valueToTree(each);
            json.putObject("objectSelector");
            webhooks.put(WebhookMatcher.of(json), each.getFailurePolicy());
        }
        return webhooks;
    }

    private static List<String> matchedFailurePolicies(Map<WebhookMatcher, String> webhooks, ReviewedRequest request) {
        List<String> called = new ArrayList<>();
        webhooks.forEach((webhook, failurePolicy) -> {
            if (webhook.match(request) != null) {
                switch (webhook.evaluateMatchConditions(request, request.requestVersion())) {
                    case MatchConditionResult.Matched _ -> called.add(failurePolicy);
                    case MatchConditionResult.Failed(String reason) -> called.add(reason);
                    case MatchConditionResult.NotMatched _ -> {}
                }
            }
        });
        return called;
    }

    private static PolicySet compile(String yaml) {
        return new PolicySet(
                PolicyManifestValidator.validate(PolicyResources.expand(manifests(yaml), Action.Deny), List.of()),
                List.of(),
                Clock.systemUTC());
    }

    private static List<Manifest> manifests(String yaml) {
        return Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }
}
