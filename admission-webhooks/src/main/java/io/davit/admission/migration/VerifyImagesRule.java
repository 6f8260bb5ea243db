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
final class VerifyImagesRule {

    static final String FIELD = "verifyImages";

    private static final Pattern KEY = Pattern.compile("-----BEGIN PUBLIC KEY-----[^-{]+-----END PUBLIC KEY-----");

    /** Kyverno also matches tags, and does not add {@code library/} to Docker Hub's images. Neither matters for these. */
    private static final Pattern REFERENCE = Pattern.compile(
            "\\*|docker\\.io/((?!library/)[\\w.-]+/[\\w./-]*)?\\*|(?!(index\\.)?docker\\.io/)[\\w-]+[.:][\\w.:-]+/[\\w./-]*\\*");

    private VerifyImagesRule() {}

    static void translate(List<JsonNode> entries, Scope scope) {
        JsonNode entry = entries.getFirst();
        Fields.allowOnly(
                entry,
                FIELD,
                "type",
                "imageReferences",
                "skipImageReferences",
                "attestors",
                "mutateDigest",
                "verifyDigest",
                "required",
                "useCache",
                "failureAction");
        require(
                entries.size() == 1 && Fields.list(entry, "attestors").size() == 1,
                "with one entry and one set of attestors");
        require(entry.path("type").asString("Cosign").equals("Cosign"), "with the type Cosign");
        require(
                scope.targets().stream().allMatch(Target::isPod)
                        && scope.operations().containsAll(List.of("CREATE", "UPDATE")),
                "for the creation and update of pods");
        boolean pins = entry.path("mutateDigest").asBoolean(true);
        require(pins || !entry.path("verifyDigest").asBoolean(true), "with mutateDigest, or without verifyDigest");
        ObjectNode result = scope.draft().spec().putObject(FIELD);
        List<String> keys = publicKeys(entry.at("/attestors/0"));
        imageReferences(entry, "imageReferences").forEach(result.putArray("images")::add);
        imageReferences(entry, "skipImageReferences")
                .forEach(each -> result.withArrayProperty("excludeImages").add(each));
        keys.forEach(result.putArray("publicKeys")::add);
        result.put("pinDigest", pins);
        scope.draft().constraints().remove("resourceRules");
        scope.draft()
                .addNote(
                        "also covers image volumes; add its registries to imageVerification.registries in the chart of the webhook service");
    }

    private static List<String> imageReferences(JsonNode entry, String field) {
        List<String> references = Fields.strings(entry, field);
        require(
                references.stream().allMatch(REFERENCE.asMatchPredicate()),
                "with " + field + " of the form HOST/PREFIX*, without a tag");
        return references;
    }

    private static List<String> publicKeys(JsonNode attestors) {
        Fields.allowOnly(attestors, FIELD + ".attestors", "count", "entries");
        List<String> all = new ArrayList<>();
        for (JsonNode entry : Fields.list(attestors, "entries")) {
            JsonNode keys = entry.path("keys");
            Fields.allowOnly(entry, FIELD + ".attestors.entries", "keys", "signatureAlgorithm");
            Fields.allowOnly(
                    keys, FIELD + ".attestors.entries.keys", "publicKeys", "signatureAlgorithm", "rekor", "ctlog");
            require(
                    entry.findValues("signatureAlgorithm").stream()
                            .allMatch(each -> each.asString("").equals("sha256")),
                    "with SHA-256");
            require(
                    keys.at("/rekor/ignoreTlog").asBoolean(false),
                    "with rekor.ignoreTlog, because signatures by a key are not checked against a transparency log");
            List<String> own = KEY.matcher(keys.path("publicKeys").asString(""))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            require(!own.isEmpty(), "with PEM keys in publicKeys");
            all.addAll(own);
        }
        require(attestors.path("count").asInt(all.size()) == 1, "if one signature is enough");
        return all;
    }

    private static void require(boolean condition, String restriction) {
        if (!condition) {
            throw new NotConvertibleException(FIELD + " is supported only " + restriction);
        }
    }
}
