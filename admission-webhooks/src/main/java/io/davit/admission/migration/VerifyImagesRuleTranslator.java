package io.davit.admission.migration;

import com.google.common.collect.Lists;
import io.davit.admission.migration.KindResolver.Target;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates a Kyverno rule that requires cosign signatures into one image rule for each required signature.
 *
 * @param trustedRoot the content of Sigstore's {@code trusted_root.json}; empty if the user gave none
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/verify-images/">Verify Images Rules</a>
 */
record VerifyImagesRuleTranslator(VariableScope scope, String trustedRoot) {

    static final String VERIFY_IMAGES_FIELD = "verifyImages";

    private static final String ATTESTOR_PATH = VERIFY_IMAGES_FIELD + ".attestors.entries";
    private static final Pattern PUBLIC_KEY_PATTERN =
            Pattern.compile("-----BEGIN PUBLIC KEY-----[^-{]+-----END PUBLIC KEY-----");

    /** Kyverno also matches tags. These references accept all of them. */
    private static final Pattern IMAGE_REFERENCE_PATTERN =
            Pattern.compile("(\\*:)?\\*|[\\w*.:-]+/([\\w*./-]*/)?[\\w.-]*(\\*?:)?\\*");

    /** Kyverno does not add {@code library/} to these. */
    private static final Pattern OFFICIAL_IMAGE_PATTERN = Pattern.compile("docker\\.io/\\w[^/]*");

    void translate(List<JsonNode> entries) {
        requireSupported(
                scope.targets().stream().allMatch(Target::isPod)
                        && scope.operations().containsAll(List.of("CREATE", "UPDATE")),
                "for the creation and update of pods");
        requireSupported(
                entries.stream()
                                .map(each -> each.path("failureAction"))
                                .distinct()
                                .count()
                        == 1,
                "if all entries have the same failureAction");
        entries.forEach(this::translateEntry);
        scope.draft().matchConstraints().remove("resourceRules");
        scope.draft()
                .addNote(
                        "also covers image volumes; add its registries to imageVerification.registries in the chart of the webhook service");
    }

    private void translateEntry(JsonNode entry) {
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
                entry.path("type").asString("Cosign").matches("Cosign|SigstoreBundle"), "for cosign's signatures");
        requireSupported(Fields.isSet(entry.path("attestors")), "with attestors");
        ObjectNode images = Json.object();
        parseImageReferences(entry, "imageReferences").forEach(images.putArray("images")::add);
        parseImageReferences(entry, "skipImageReferences")
                .forEach(each -> images.withArrayProperty("excludeImages").add(each));
        boolean pins = entry.path("mutateDigest").asBoolean(true);
        if (pins || !entry.path("verifyDigest").asBoolean(true)) {
            images.put("pinDigest", pins);
        } else {
            scope.draft()
                    .addNote("a signed image without a digest is not a violation; with the action Deny, it is pinned");
        }
        Fields.list(entry, "attestors").forEach(attestors -> translateAttestors(attestors, images));
    }

    private List<String> parseImageReferences(JsonNode entry, String field) {
        List<String> globs = new ArrayList<>();
        for (String reference : Fields.strings(entry, field)) {
            requireSupported(
                    IMAGE_REFERENCE_PATTERN.matcher(reference).matches(),
                    "with " + field + " that match every tag, such as HOST/PREFIX* or HOST/NAME:*");
            String glob = reference.replaceFirst(":\\*$", "");
            boolean isOfficial = OFFICIAL_IMAGE_PATTERN.matcher(glob).matches();
            if (isOfficial) {
                globs.add(glob.replace("/", "/library/"));
            }
            if (!isOfficial || glob.endsWith("*")) {
                globs.add(glob);
            }
            if (!glob.endsWith("*")) {
                scope.draft().addNote("a reference that ends in :* also matches a digest without a tag");
            }
        }
        return globs;
    }

    private void translateAttestors(JsonNode attestors, ObjectNode images) {
        Fields.rejectUnknownFields(attestors, VERIFY_IMAGES_FIELD + ".attestors", "count", "entries");
        List<Consumer<ObjectNode>> signers = new ArrayList<>();
        for (JsonNode entry : Fields.list(attestors, "entries")) {
            Fields.rejectUnknownFields(entry, ATTESTOR_PATH, "keys", "keyless", "signatureAlgorithm");
            requireSupported(
                    entry.findValues("signatureAlgorithm").stream()
                            .allMatch(each -> each.asString("").equals("sha256")),
                    "with SHA-256");
            if (Fields.requireOneOf(entry, List.of("keys", "keyless")).equals("keys")) {
                parsePublicKeys(entry.path("keys"))
                        .forEach(key -> signers.add(
                                rule -> rule.withArrayProperty("publicKeys").add(key)));
            } else {
                ObjectNode identity = parseIdentity(entry.path("keyless"));
                signers.add(rule -> rule.withObjectProperty("keyless")
                        .put("trustedRoot", trustedRoot)
                        .withArrayProperty("identities")
                        .add(identity));
            }
        }
        int count = attestors.path("count").asInt(signers.size());
        requireSupported(
                !signers.isEmpty() && (count == 1 || count == signers.size()),
                "if one or all of the attestors must sign");
        for (List<Consumer<ObjectNode>> alternatives : count == 1 ? List.of(signers) : Lists.partition(signers, 1)) {
            ObjectNode rule = images.deepCopy();
            alternatives.forEach(each -> each.accept(rule));
            scope.draft().addImageRule(rule);
        }
    }

    private List<String> parsePublicKeys(JsonNode keys) {
        Fields.rejectUnknownFields(keys, ATTESTOR_PATH + ".keys", "publicKeys", "signatureAlgorithm", "rekor", "ctlog");
        if (!keys.at("/rekor/ignoreTlog").asBoolean(false)) {
            scope.draft().addNote("a signature by a key is accepted even if no transparency log has recorded it");
        }
        List<String> found = PUBLIC_KEY_PATTERN
                .matcher(keys.path("publicKeys").asString(""))
                .results()
                .map(MatchResult::group)
                .toList();
        requireSupported(!found.isEmpty(), "with PEM keys in publicKeys");
        return found;
    }

    private ObjectNode parseIdentity(JsonNode keyless) {
        Fields.rejectUnknownFields(keyless, ATTESTOR_PATH + ".keyless", "issuer", "subject", "subjectRegExp", "rekor");
        String field = Fields.requireOneOf(keyless, List.of("subject", "subjectRegExp"));
        String subject = keyless.path(field).asString("");
        String issuer = keyless.path("issuer").asString("");
        requireSupported(
                !Wildcards.containsWildcard(issuer) && !(issuer + subject).contains("{{"),
                "with an exact issuer, and without variables");
        requireSupported(
                !keyless.at("/rekor/ignoreTlog").asBoolean(false), "with a transparency log for keyless signatures");
        requireSupported(
                !trustedRoot.isEmpty(),
                "with --trusted-root for keyless signatures; cosign initialize downloads the file");
        ObjectNode identity = Json.object().put("issuer", issuer);
        if (field.equals("subjectRegExp")) {
            // Kyverno accepts a match anywhere in the subject.
            return identity.put(field, ".*(?:" + subject + ").*");
        }
        return Wildcards.containsWildcard(subject)
                ? identity.put("subjectRegExp", Wildcards.toRegex(subject))
                : identity.put(field, subject);
    }

    private static void requireSupported(boolean condition, String restriction) {
        if (!condition) {
            throw new NotConvertibleException(VERIFY_IMAGES_FIELD + " is supported only " + restriction);
        }
    }
}
