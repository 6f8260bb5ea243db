package io.davit.admission.migration;

import io.davit.admission.migration.KindResolver.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates a Kyverno rule that requires a cosign signature by any one of some public keys.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/verify-images/">Verify Images Rules</a>
 */
final class VerifyImagesRuleTranslator {

    static final String VERIFY_IMAGES_FIELD = "verifyImages";

    private static final Pattern PUBLIC_KEY_PATTERN =
            Pattern.compile("-----BEGIN PUBLIC KEY-----[^-{]+-----END PUBLIC KEY-----");

    /** Kyverno also matches tags, and does not add {@code library/} to Docker Hub's images. Neither matters for these. */
    private static final Pattern IMAGE_REFERENCE_PATTERN = Pattern.compile(
            "\\*|docker\\.io/((?!library/)[\\w.-]+/[\\w./-]*)?\\*|(?!(index\\.)?docker\\.io/)[\\w-]+[.:][\\w.:-]+/[\\w./-]*\\*");

    private VerifyImagesRuleTranslator() {}

    static void translate(List<JsonNode> entries, VariableScope scope) {
        JsonNode entry = entries.getFirst();
        Fields.rejectUnknownFields(
                entry,
                VERIFY_IMAGES_FIELD,
                "type",
                "imageReferences",
                "skipImageReferences",
                "attestors",
                "mutateDigest",
                "verifyDigest",
                "required",
                "useCache",
                "failureAction");
        requireSupported(
                entries.size() == 1 && Fields.list(entry, "attestors").size() == 1,
                "with one entry and one set of attestors");
        requireSupported(entry.path("type").asString("Cosign").equals("Cosign"), "with the type Cosign");
        requireSupported(
                scope.targets().stream().allMatch(Target::isPod)
                        && scope.operations().containsAll(List.of("CREATE", "UPDATE")),
                "for the creation and update of pods");
        boolean pins = entry.path("mutateDigest").asBoolean(true);
        requireSupported(
                pins || !entry.path("verifyDigest").asBoolean(true), "with mutateDigest, or without verifyDigest");
        ObjectNode result = scope.draft().spec().putObject(VERIFY_IMAGES_FIELD);
        List<String> keys = parsePublicKeys(entry.at("/attestors/0"));
        parseImageReferences(entry, "imageReferences").forEach(result.putArray("images")::add);
        parseImageReferences(entry, "skipImageReferences")
                .forEach(each -> result.withArrayProperty("excludeImages").add(each));
        keys.forEach(result.putArray("publicKeys")::add);
        result.put("pinDigest", pins);
        scope.draft().matchConstraints().remove("resourceRules");
        scope.draft()
                .addNote(
                        "also covers image volumes; add its registries to imageVerification.registries in the chart of the webhook service");
    }

    private static List<String> parseImageReferences(JsonNode entry, String field) {
        List<String> references = Fields.strings(entry, field);
        requireSupported(
                references.stream().allMatch(IMAGE_REFERENCE_PATTERN.asMatchPredicate()),
                "with " + field + " of the form HOST/PREFIX*, without a tag");
        return references;
    }

    private static List<String> parsePublicKeys(JsonNode attestors) {
        Fields.rejectUnknownFields(attestors, VERIFY_IMAGES_FIELD + ".attestors", "count", "entries");
        List<String> all = new ArrayList<>();
        for (JsonNode entry : Fields.list(attestors, "entries")) {
            JsonNode keys = entry.path("keys");
            Fields.rejectUnknownFields(entry, VERIFY_IMAGES_FIELD + ".attestors.entries", "keys", "signatureAlgorithm");
            Fields.rejectUnknownFields(
                    keys,
                    VERIFY_IMAGES_FIELD + ".attestors.entries.keys",
                    "publicKeys",
                    "signatureAlgorithm",
                    "rekor",
                    "ctlog");
            requireSupported(
                    entry.findValues("signatureAlgorithm").stream()
                            .allMatch(each -> each.asString("").equals("sha256")),
                    "with SHA-256");
            requireSupported(
                    keys.at("/rekor/ignoreTlog").asBoolean(false),
                    "with rekor.ignoreTlog, because signatures by a key are not checked against a transparency log");
            List<String> entryKeys = PUBLIC_KEY_PATTERN
                    .matcher(keys.path("publicKeys").asString(""))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            requireSupported(!entryKeys.isEmpty(), "with PEM keys in publicKeys");
            all.addAll(entryKeys);
        }
        requireSupported(attestors.path("count").asInt(all.size()) == 1, "if one signature is enough");
        return all;
    }

    private static void requireSupported(boolean condition, String restriction) {
        if (!condition) {
            throw new NotConvertibleException(VERIFY_IMAGES_FIELD + " is supported only " + restriction);
        }
    }
}
