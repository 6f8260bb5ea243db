package io.davit.admission.check;

import io.davit.admission.check.DryRunApiServer.Response;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.mutation.JsonPatchDiff;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicyResources;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares the results of mutating policies with expected objects. Both get their defaults first. */
public final class MutationCheck {

    private static final List<String> GENERATED_FIELDS =
            List.of("uid", "resourceVersion", "creationTimestamp", "generation", "managedFields");

    private MutationCheck() {}

    /**
     * Returns each expected object with its differences from the mutated input of the same kind, namespace and name.
     * Objects with the same identity are paired in order.
     */
    public static List<CheckedManifest> compare(
            List<Manifest> policies, List<Manifest> inputs, List<Manifest> expected) {
        if (expected.isEmpty()) {
            return List.of();
        }
        List<Manifest> expanded = PolicyResources.expand(policies, Action.Deny);
        List<Response> actual = admit(PolicyObjects.withMissingBindings(expanded, Action.Deny), inputs);
        List<Response> desired = admit(
                expanded.stream()
                        .filter(each -> !PolicyObjects.isPolicyOrBinding(each.kind()))
                        .toList(),
                expected);
        List<String> unpaired =
                new ArrayList<>(inputs.stream().map(MutationCheck::identityKey).toList());
        List<CheckedManifest> results = new ArrayList<>();
        for (int i = 0; i < expected.size(); i++) {
            int input = unpaired.indexOf(identityKey(expected.get(i)));
            List<String> differences = List.of("no good example has this kind, namespace and name");
            if (input >= 0) {
                unpaired.set(input, "");
                differences = findDifferences(actual.get(input), desired.get(i));
            }
            results.add(new CheckedManifest(
                    expected.get(i), differences.stream().map(Finding::invalid).toList()));
        }
        return results;
    }

    private static String identityKey(Manifest manifest) {
        Meta meta = Meta.of(manifest.object());
        return String.join(
                " ",
                manifest.kind().toString(),
                ManifestSubmitter.namespaceOrDefault(manifest.object()),
                meta.name(),
                meta.generateName());
    }

    private static List<Response> admit(List<Manifest> context, List<Manifest> objects) {
        try (DryRunApiServer api = new DryRunApiServer()) {
            ManifestSubmitter admission = new ManifestSubmitter(
                    api,
                    new UnknownKindHandler(api),
                    Stream.concat(context.stream(), objects.stream()).toList());
            return objects.stream().map(admission::admit).toList();
        }
    }

    private static List<String> findDifferences(Response actual, Response expected) {
        if (!actual.isOk()) {
            return List.of("the good example is rejected: " + actual.message());
        }
        if (!expected.isOk()) {
            return List.of("the expected object is invalid: " + expected.message());
        }
        ObjectNode found = withoutGeneratedFields(actual.body());
        ObjectNode desired = withoutGeneratedFields(expected.body());
        return JsonPatchDiff.between(found, desired)
                .valueStream()
                .map(operation -> operation.path("path").asString(""))
                .map(path -> path + " is " + format(found.at(path)) + ", expected " + format(desired.at(path)))
                .toList();
    }

    /** Removes generated values. A Job repeats its UID and name in labels. */
    private static ObjectNode withoutGeneratedFields(ObjectNode object) {
        Meta meta = Meta.of(object);
        String json = Json.text(object);
        if (!meta.uid().isEmpty()) {
            json = json.replace(meta.uid(), "");
        }
        if (!meta.generateName().isEmpty()) {
            json = json.replace(Json.quote(meta.name()), Json.quote(meta.generateName()));
        }
        ObjectNode copy = (ObjectNode) Json.parse(json);
        Meta.of(copy).node().remove(GENERATED_FIELDS);
        copy.remove("status");
        return copy;
    }

    private static String format(JsonNode value) {
        return value.isMissingNode() ? "unset" : Json.text(value);
    }
}
