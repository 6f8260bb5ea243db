package io.davit.admission.known;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.DenyAllAuthorizer;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class EvictedReadsTest {

    private static final String READS_LOOKUP = "{expression: 'variables.maps.size() > 0'}";

    private final KnownObjects objects = new KnownObjects();

    @Test
    void evictedParametersDoNotMakeAnAuditPolicyDeny() {
        String spec = """
                validationActions: [Audit], validations: [{expression: 'true'}], paramKind: {apiVersion: v1, kind: ConfigMap},
                  paramRef: {name: limits, namespace: shop, parameterNotFoundAction: Deny}""";
        assertThat(update(spec, "false")).isEqualTo(Result.Outcome.DENY);

        evict();

        assertThat(update(spec, "false")).isEqualTo(Result.Outcome.AUDIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "any"})
    void anEvictedLookupIsNotAnExistingViolation(String allowsExisting) {
        String spec = "validations: [" + READS_LOOKUP + "]";
        assertThat(update(spec, allowsExisting)).isEqualTo(Result.Outcome.WARN);

        evict();

        assertThat(update(spec, allowsExisting)).isEqualTo(Result.Outcome.DENY);
        assertThat(update(
                        "failurePolicy: Ignore, validations: [{expression: 'false'}, " + READS_LOOKUP + "]",
                        allowsExisting))
                .isEqualTo(Result.Outcome.WARN);
    }

    @Test
    void theTextOfAMessageDoesNotChangeTheAction() {
        String text = "they" + KnownObjects.OVER_BUDGET;

        assertThat(update("validations: [{expression: 'false', message: " + text + "}]", "true"))
                .isEqualTo(Result.Outcome.WARN);
        assertThat(update(
                        "validationActions: [Audit], auditAnnotations: [{key: a, valueExpression: \"string(object['%s'])\"}]"
                                .formatted(text),
                        "false"))
                .isEqualTo(Result.Outcome.DENY);
    }

    private void evict() {
        objects.evict(new RequiredObjects(new GroupVersionKind("", "v1", "ConfigMap"), "shop"));
    }

    private Result.Outcome update(String spec, String allowsExisting) {
        List<Manifest> policy = parse("""
                apiVersion: davit.io/v1
                kind: ValidatingPolicy
                metadata:
                  name: example
                  annotations: {davit.io/allow-existing-violations: '%s', davit.io/lookups: 'maps: {apiVersion: v1, kind: ConfigMap}'}
                spec: {%s,
                  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [secrets]}]}}
                """.formatted(allowsExisting, spec));
        ObjectNode secret = parse("{apiVersion: v1, kind: Secret, metadata: {name: a, namespace: shop}}")
                .getFirst()
                .object();
        ObjectNode review = ReviewedRequest.identifyingFields(new GroupVersionResource("", "v1", "secrets"), secret)
                .put("operation", "UPDATE");
        review.set("object", secret).set("oldObject", secret);
        return new PolicySet(
                        PolicyManifestValidator.validate(PolicyResources.expand(policy, Action.Deny), List.of()),
                        List.of(),
                        Clock.systemUTC())
                .validate(new ReviewedRequest(review, objects::namespace, _ -> new DenyAllAuthorizer()), objects)
                .getFirst()
                .outcome();
    }

    private static List<Manifest> parse(String yaml) {
        return Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }
}
