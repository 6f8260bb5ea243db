package io.davit.admission.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.check.ManifestCheck;
import io.davit.admission.image.ImageVerifier;
import io.davit.admission.image.Verification;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.mutation.MutatingPolicyChain;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class ImageSignaturesTest {

    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final String PUBLIC_KEYS_YAML = """
            publicKeys: ['-----BEGIN PUBLIC KEY-----
              MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEwwZCs2M+b14K4GqcJ28OirK8EkAt
              M/lIl7OovZi4l4ZWmneWNw3jbBGyGnRp+d/ldCnbH8T+EOtPp0rlZxq8TA==
              -----END PUBLIC KEY-----']""";
    private static final String IMAGE_RULE_YAML =
            "images: [example.com/*, docker.io/library/*], excludeImages: ['*/debug'], " + PUBLIC_KEYS_YAML;

    private final KnownObjects knownObjects = new KnownObjects();
    private ImageVerifier verifier = (image, _, _, _) -> CompletableFuture.completedFuture(
            image.repository().equals("signed")
                    ? new Verification.Verified(DIGEST)
                    : new Verification.Failed("unsigned"));

    @ParameterizedTest
    @CsvSource({
        "nginx,DENY",
        "index.docker.io/nginx:1,DENY",
        "EXAMPLE.com:443/a/b,DENY",
        "example.com./a,DENY",
        "example.com:0443/a,DENY",
        "example.com/../a,DENY",
        "example.com/signed@sha256:1,DENY",
        "example.com/debug:1,ALLOW",
        "example.community/a,ALLOW"
    })
    void matchesEquivalentImageReferences(String image, Result.Outcome outcome) {
        assertThat(admit(IMAGE_RULE_YAML, Action.Deny, request(podSpecYaml(image), null))
                        .outcome())
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "containers: [{image: %s}]",
                "initContainers: [{image: %s}]",
                "ephemeralContainers: [{image: %s}]",
                "volumes: [{image: {reference: %s}}]"
            })
    void verifiesAndPinsEveryImageField(String spec) {
        ReviewedRequest signed = request(spec.formatted("example.com/signed:1"), null);
        assertThat(admit(IMAGE_RULE_YAML, Action.Deny, signed).messages()).isEmpty();
        assertThat(String.valueOf(signed.object(signed.objectVersion())))
                .contains("\"example.com/signed:1@" + DIGEST + "\"");
        assertThat(admit(IMAGE_RULE_YAML, Action.Deny, request(spec.formatted("nginx"), null))
                        .messages())
                .containsExactly("image nginx is not verified: unsigned");
    }

    @Test
    void requiresImageDigestsOnlyInDenyMode() {
        ReviewedRequest request = request(podSpecYaml("example.com/signed"), null);
        assertThat(admit(IMAGE_RULE_YAML, Action.Audit, request).messages()).isEmpty();
        assertThat(admit(IMAGE_RULE_YAML + ", pinDigest: false", Action.Deny, request)
                        .messages())
                .isEmpty();
        assertThat(compile(IMAGE_RULE_YAML, Action.Deny)
                        .validate(request, knownObjects)
                        .getFirst()
                        .messages())
                .singleElement()
                .asString()
                .contains("was not pinned");
    }

    @Test
    void verifiesOnlyTheImagesThatAnUpdateChanges() {
        assertThat(admit(IMAGE_RULE_YAML, Action.Deny, request(podSpecYaml("nginx"), podSpecYaml("nginx")))
                        .messages())
                .isEmpty();
        assertThat(admit(IMAGE_RULE_YAML, Action.Deny, request(podSpecYaml("nginx:2"), podSpecYaml("nginx")))
                        .outcome())
                .isEqualTo(Result.Outcome.DENY);
    }

    @Test
    void deniesWhenVerificationTimesOut() {
        verifier = (_, _, _, _) -> new CompletableFuture<>();
        assertThat(admit(IMAGE_RULE_YAML, Action.Deny, request(podSpecYaml("nginx"), null))
                        .messages())
                .singleElement()
                .asString()
                .contains("still in progress");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KEYS | images: Required
            images: [nginx*], KEYS | must be a registry and repository
            images: [docker.io/nginx], KEYS | must be a registry and repository
            images: ["example.com/a:*"], KEYS | without a tag
            images: ["*"], pinDigests: true, KEYS | unknown field
            images: ["*"] | specify publicKeys or keyless
            images: ["*"], publicKeys: [secret] | must be one public key
            images: ["*"], keyless: {trustedRoot: "{}"} | specify whose to trust
            images: ["*"], keyless: {trustedRoot: "<html>"} | trusted_root.json
            images: ["*"], keyless: {identities: [{issuer: a}]} | either subject or subjectRegExp
            images: ["*"], keyless: {identities: [{issuer: a, subjectRegExp: "("}]} | missing closing
            """)
    void rejectsAnInvalidRule(String rule, String message) {
        assertThatThrownBy(() -> compile(rule.replace("KEYS", PUBLIC_KEYS_YAML), Action.Deny))
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }

    @Test
    void reportsThatSignaturesCannotBeVerifiedOffline() {
        try (ManifestCheck check = new ManifestCheck()) {
            assertThat(check.check(List.of(policy(IMAGE_RULE_YAML)), List.of(podManifest(podSpecYaml("nginx")))))
                    .singleElement()
                    .matches(each -> each.isUnchecked() && !each.isRejected());
            assertThat(check.check(
                            List.of(policy(IMAGE_RULE_YAML)),
                            List.of(podManifest(podSpecYaml("only the webhook service verifies signatures")))))
                    .as("an invalid reference is rejected, whatever it says")
                    .singleElement()
                    .matches(each -> each.isRejected());
        }
        assertThatThrownBy(() -> PolicyExport.export(
                        PolicyResources.expand(List.of(policy(IMAGE_RULE_YAML)), Action.Deny),
                        List.of(),
                        Clock.systemUTC()))
                .hasMessageContaining("spec.verifyImages has no effect");
    }

    @Test
    void aTagKeepsItsDigestUnlessItIsKnownToHaveMoved() {
        String pinned = podSpecYaml("nginx:1@" + DIGEST);
        ReviewedRequest again = request(podSpecYaml("nginx:1"), pinned);
        verifier = ImageVerifier.failing(_ -> "the registry is down");

        assertThat(admit(IMAGE_RULE_YAML, Action.Deny, again).messages()).isEmpty();
        assertThat(String.valueOf(again.object(again.objectVersion()))).contains(DIGEST);
        assertThat(again.warnings()).containsExactly("image nginx:1 keeps its digest: the registry is down");
        assertThat(admit(IMAGE_RULE_YAML, Action.Deny, request(podSpecYaml("nginx:2"), pinned))
                        .outcome())
                .isEqualTo(Result.Outcome.DENY);

        verifier = (_, _, _, _) ->
                CompletableFuture.completedFuture(new Verification.Failed("unsigned", "sha256:" + "b".repeat(64)));
        assertThat(admit(IMAGE_RULE_YAML, Action.Deny, request(podSpecYaml("nginx:1"), pinned))
                        .outcome())
                .isEqualTo(Result.Outcome.DENY);
    }

    private Result admit(String rule, Action action, ReviewedRequest request) {
        PolicySet policies = compile(rule, action);
        MutatingPolicyChain.apply(policies, request, knownObjects, _ -> Optional.empty());
        return policies.validate(request, knownObjects).getFirst();
    }

    private PolicySet compile(String rule, Action action) {
        return new PolicySet(
                PolicyManifestValidator.validate(PolicyResources.expand(List.of(policy(rule)), action), List.of()),
                List.of(),
                Clock.systemUTC(),
                verifier);
    }

    private ReviewedRequest request(String spec, @Nullable String oldSpec) {
        ObjectNode pod = podManifest(spec).object();
        ObjectNode review = ReviewedRequest.identifyingFields(Workload.POD_VERSION.resource(), pod)
                .put("uid", "1")
                .put("operation", oldSpec == null ? "CREATE" : "UPDATE");
        review.set("object", pod)
                .set("oldObject", oldSpec == null ? null : podManifest(oldSpec).object());
        return new ReviewedRequest(review, knownObjects::namespace, _ -> new DenyAllAuthorizer());
    }

    private static String podSpecYaml(String image) {
        return "containers: [{name: a, image: '" + image + "'}]";
    }

    private static Manifest podManifest(String spec) {
        return manifest("{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: shop}, spec: {" + spec + "}}");
    }

    private static Manifest policy(String rule) {
        return manifest(
                "{apiVersion: davit.io/v1, kind: ValidatingPolicy, metadata: {name: signed}, spec: {verifyImages: {"
                        + rule + "}}}");
    }

    private static Manifest manifest(String yaml) {
        return Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8))
                .getFirst();
    }
}
