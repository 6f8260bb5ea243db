package io.davit.admission.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.migration.PolicyImport.Format;
import io.davit.admission.migration.PolicyImport.Outcome;
import io.davit.admission.mutation.MutatingPolicyChain;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicyResources;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.GroupVersionKind;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Imports the policies among some manifests and evaluates them. The other manifests are the cluster's objects. */
final class ImportedPolicies {

    private final PolicySet policies;
    private final KnownObjects clusterObjects;

    record Response(List<String> denials, @Nullable ObjectNode object) {}

    ImportedPolicies(String yaml) {
        List<Outcome> outcomes = convert(yaml);
        assertThat(outcomes).isNotEmpty().allMatch(Outcome::isConverted);
        List<Manifest> resources = outcomes.stream()
                .flatMap(each -> each.objects().stream())
                .map(each -> new Manifest("imported.yaml", 1, each))
                .toList();
        policies = new PolicySet(
                PolicyManifestValidator.validate(PolicyResources.expand(resources, Action.Audit), List.of()),
                List.of(),
                Clock.systemUTC());
        clusterObjects = KnownObjects.of(parseObjects(yaml));
    }

    static List<Outcome> convert(String yaml) {
        return PolicyImport.convertAll(parseManifests(yaml), Format.RESOURCES);
    }

    static List<Manifest> parseManifests(String yaml) {
        return Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }

    static List<ObjectNode> parseObjects(String yaml) {
        return parseManifests(yaml).stream().map(Manifest::object).toList();
    }

    Response admitCreate(ObjectNode object) {
        return admit(null, object, "jane");
    }

    Response admit(@Nullable ObjectNode old, @Nullable ObjectNode object, String user) {
        ObjectNode either = Objects.requireNonNull(object == null ? old : object);
        GroupVersionKind kind = Manifest.kindOf(either);
        ObjectNode review = ReviewedRequest.identifyingFields(
                        kind.groupVersion().resource(kind.kind().toLowerCase(Locale.ROOT) + "s"), either)
                .put("operation", old == null ? "CREATE" : object == null ? "DELETE" : "UPDATE");
        review.set("object", object == null ? null : object.deepCopy())
                .set("oldObject", old)
                .putObject("userInfo")
                .put("username", user);
        ReviewedRequest request = new ReviewedRequest(review, clusterObjects::namespace, _ -> {
            throw new AssertionError("a translated rule does not use the authorizer");
        });
        List<Result> results =
                new ArrayList<>(MutatingPolicyChain.apply(policies, request, clusterObjects, _ -> Optional.empty()));
        results.addAll(policies.validate(request, clusterObjects));
        return new Response(
                results.stream()
                        .flatMap(each -> each.violations().stream())
                        .filter(each -> each.action() == Action.Deny)
                        .map(Result.Violation::message)
                        .toList(),
                request.object(request.objectVersion()));
    }
}
