package io.davit.admission.verdict;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.model.meta.Meta;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Compiles policies and builds requests without an API server. */
public final class TestPolicies {

    private TestPolicies() {}

    public static List<Manifest> parseAll(String yaml) {
        return Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }

    public static Manifest parse(String yaml) {
        return parseAll(yaml).getFirst();
    }

    /** Returns a ValidatingPolicy named {@code own} for resources of the core group. */
    public static Manifest validating(String operations, String resources, String expression) {
        return parse("""
                apiVersion: davit.io/v1
                kind: ValidatingPolicy
                metadata: {name: own}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [%s], resources: [%s]}]
                  validations: [{expression: "%s"}]
                """.formatted(operations, resources, expression));
    }

    public static PolicySet compile(List<Manifest> manifests) {
        return new PolicySet(
                PolicyManifestValidator.validate(
                        PolicyResources.expand(manifests, Action.Deny), BuiltInPolicies.JAVA_POLICIES),
                BuiltInPolicies.JAVA_POLICIES,
                Clock.systemUTC());
    }

    /** Returns the fields of a request by an ordinary user. */
    static ObjectNode review(ObjectNode object, @Nullable ObjectNode old) {
        AdmissionTarget target = AdmissionTarget.builtIn().stream()
                .filter(each -> each.kind().equals(Manifest.kindOf(object)))
                .findFirst()
                .orElseThrow();
        ObjectNode review = ReviewedRequest.identifyingFields(target.resource(), object)
                .put("operation", old == null ? "CREATE" : "UPDATE");
        review.putObject("userInfo").put("username", "jane");
        return review.set("object", object).set("oldObject", old);
    }

    /** Returns the messages with which the policies deny a request in a cluster that has some objects. */
    static List<String> denials(PolicySet policies, ObjectNode review, ObjectNode... stored) {
        KnownObjects known = KnownObjects.of(List.of(stored));
        ReviewedRequest request = new ReviewedRequest(review, known::namespace, _ -> new DenyAllAuthorizer());
        request.setOwnerResolver(WorkloadOwnerResolver.forAdmission((_, _, name) -> Stream.of(stored)
                .filter(each -> Meta.of(each).name().equals(name))
                .findFirst()));
        return policies.validate(request, known).stream()
                .flatMap(each -> each.nonExemptViolations().stream())
                .filter(each -> each.action() == Action.Deny)
                .map(Result.Violation::message)
                .toList();
    }
}
