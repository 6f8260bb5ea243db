package io.davit.admission.verdict;

import io.davit.admission.image.ImageRule;
import io.davit.admission.image.ImageVerifier;
import io.davit.admission.image.PodImage;
import io.davit.admission.image.Verification;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.registry.AllowedRegistries;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.policy.BoundPolicy;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.PolicyExpression;
import io.davit.policy.PolicyRequest;
import io.davit.policy.ValidatingPolicy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Implements {@code spec.verifyImages} as an ordinary validation, and an ordinary mutation that pins digests. Matching,
 * actions, exceptions and reports therefore work as for any policy.
 *
 * <p>Only the validation decides, so a skipped mutation admits nothing. A slow verification is reported as a violation
 * before the webhook times out, because a timeout could admit the image.
 */
record ImageSignatures(ImageRule rule, ImageVerifier verifier) {

    private static final String VERIFY_IMAGES_FIELD = "verifyImages";
    private static final String FAILURES_VARIABLE = "unverifiedImages";
    private static final String DIGEST_PATCH_VARIABLE = "imagePins";
    private static final String SKIPPED_REASON = "only the webhook service verifies signatures";

    /**
     * Replaces the field with a validation and an annotation, which the API server's own validation accepts.
     *
     * @throws io.davit.admission.manifest.UnreadableManifestException if the field is invalid
     */
    static void expandVerifyImages(Manifest resource, ObjectNode policy, ObjectNode binding) {
        if (!(policy.get("spec") instanceof ObjectNode spec) || !spec.has(VERIFY_IMAGES_FIELD)) {
            return;
        }
        JsonNode field = spec.remove(VERIFY_IMAGES_FIELD);
        parseRule(resource, field);
        JsonNode match = spec.path("matchConstraints");
        if (match.has("resourceRules")
                || spec.has("validations")
                || spec.has("variables")
                || (spec.hasNonNull("matchConstraints") && !match.isObject())) {
            throw resource.toRejectionException(
                    "spec.verifyImages: applies to pods, and cannot be combined with matchConstraints.resourceRules, variables or validations");
        }
        if (!field.hasNonNull("pinDigest")) {
            ((ObjectNode) field)
                    .put(
                            "pinDigest",
                            binding.at("/spec/validationActions")
                                    .valueStream()
                                    .anyMatch(action -> action.asString("").equals(Action.Deny.name())));
        }
        Meta.of(policy).annotation(PolicyObjects.VERIFY_IMAGES_ANNOTATION, Json.text(field));
        spec.withArray("/matchConstraints/resourceRules").add(Json.parse("""
                {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"],
                 "resources": ["pods", "pods/ephemeralcontainers"]}"""));
        spec.putArray("variables")
                .addObject()
                .put("name", FAILURES_VARIABLE)
                .put("expression", Json.quote(SKIPPED_REASON));
        spec.putArray("validations")
                .addObject()
                .put("expression", "variables." + FAILURES_VARIABLE + " == ''")
                .put("messageExpression", "variables." + FAILURES_VARIABLE)
                .put("message", "each image must have a trusted signature");
    }

    /** Returns null unless the policy was {@linkplain #expandVerifyImages expanded}. */
    static @Nullable ImageSignatures of(Manifest policy, ImageVerifier verifier) {
        String field = Meta.of(policy.object()).annotations().get(PolicyObjects.VERIFY_IMAGES_ANNOTATION);
        if (field == null) {
            return null;
        }
        if (!policy.object().at("/spec/validations/0/expression").asString("").contains(FAILURES_VARIABLE)) {
            throw PolicyOptions.invalidAnnotation(
                    policy,
                    PolicyObjects.VERIFY_IMAGES_ANNOTATION,
                    "is reserved; use spec.verifyImages of a ValidatingPolicy");
        }
        return new ImageSignatures(parseRule(policy, Json.parse(field)), verifier);
    }

    private static ImageRule parseRule(Manifest policy, JsonNode field) {
        FieldErrors errors = new FieldErrors();
        ImageRule rule = new ImageRule(new Section(field, FieldPath.of("spec", VERIFY_IMAGES_FIELD), errors));
        if (!errors.isEmpty()) {
            throw policy.toRejectionException(errors.inOneLine());
        }
        return rule;
    }

    /** Returns a warning if the rule names a registry that may not be contacted. */
    Optional<String> findRegistryWarning() {
        return rule.registries().stream()
                .filter(each -> !verifier.allows(each))
                .findFirst()
                .map(each -> AllowedRegistries.rejectionMessage(each) + ", so none of its images can be verified");
    }

    /** Returns the policy's variables, which read a {@linkplain #withVariables request}. */
    Map<String, PolicyExpression> variables() {
        return Map.of(FAILURES_VARIABLE, variableExpression(FAILURES_VARIABLE));
    }

    /** Returns the mutation for the requests that a policy validates. It is reinvoked for injected sidecars. */
    BoundPolicy<MutatingPolicy> digestPinningPolicy(BoundPolicy<ValidatingPolicy> bound) {
        ValidatingPolicy policy = bound.policy();
        return new BoundPolicy<>(
                new MutatingPolicy(
                        policy.name(),
                        policy.matchConstraints(),
                        policy.paramKind(),
                        /* ignoresFailures= */ true,
                        /* reinvoked= */ true,
                        Map.of(),
                        policy.matchConditions(),
                        List.of(new MutatingPolicy.Mutation.Patch(variableExpression(DIGEST_PATCH_VARIABLE)))),
                bound.bindings());
    }

    private static PolicyExpression variableExpression(String variable) {
        return Lookups.compileVariableExpression(variable, variable);
    }

    /** Returns the request with variables that verify its images on first use. */
    PolicyRequest withVariables(PolicyRequest request) {
        return new VerifyingRequest(request);
    }

    /** A request that remembers the verifications of its images. */
    final class VerifyingRequest extends ForwardingRequest {

        private final PolicyRequest request;
        private final SingletonSupplier<Map<PodImage, Verification>> results;

        private VerifyingRequest(PolicyRequest request) {
            super(request);
            this.request = request;
            this.results = SingletonSupplier.of(() -> verifyChanged(request, _ -> true));
        }

        @Override
        public @Nullable Object variable(String name) {
            return switch (name) {
                case FAILURES_VARIABLE -> describeFailures(results.obtain(), needsDigests());
                case DIGEST_PATCH_VARIABLE -> buildDigestPatch(request);
                default -> null;
            };
        }

        /** The tag could move before the node pulls it. The pods of a template are pinned when they are created. */
        private boolean needsDigests() {
            ReviewedRequest origin = unwrap(request);
            return rule.pinsDigests()
                    && origin.isFromApiServer()
                    && origin.requestVersion().equals(Workload.POD_VERSION);
        }

        /** Returns the violation with another cause if it results only from skipped verifications. */
        Result.Violation classify(Result.Violation violation) {
            return violation.validation().isPresent()
                            && results.obtain().values().stream().allMatch(Verification.Skipped.class::isInstance)
                    ? violation.withCause(Result.Cause.SKIPPED_VERIFICATION)
                    : violation;
        }
    }

    private static String describeFailures(Map<PodImage, Verification> results, boolean needsDigests) {
        Set<String> failures = new LinkedHashSet<>();
        results.forEach((each, result) -> {
            if (result instanceof Verification.Failed failed) {
                failures.add("image " + each.image() + " is not verified: " + failed.reason());
            } else if (result instanceof Verification.Skipped) {
                failures.add("image " + each.image() + " is not verified: " + SKIPPED_REASON);
            } else if (needsDigests && !each.hasDigest()) {
                failures.add("image " + each.image() + " is signed, but was not pinned to its digest; try again");
            }
        });
        return String.join("; ", failures);
    }

    private Map<PodImage, Verification> verifyChanged(PolicyRequest request, Predicate<PodImage> selected) {
        ObjectNode old = request.oldObject(request.requestVersion());
        Set<PodImage> unchanged = old == null ? Set.of() : Set.copyOf(PodImage.findAll(old));
        return rule.verify(
                verifier,
                request.namespace(),
                Objects.requireNonNull(request.object(request.requestVersion())),
                selected.and(each -> !unchanged.contains(each)),
                ForwardingRequest.unwrap(request).deadlineNanos(verifier.timeout()));
    }

    /** A tag that is applied again keeps its digest, unless it is known to have moved and the template can follow it. */
    private ArrayNode buildDigestPatch(PolicyRequest request) {
        ReviewedRequest origin = ForwardingRequest.unwrap(request);
        Optional<Workload> workload = Workload.of(origin);
        ObjectNode old = origin.oldObject(origin.requestVersion());
        List<PodImage> stored = old == null
                ? List.of()
                : PodImage.findAll(
                        workload.map(each -> old.at(each.templatePointer())).orElse(old));
        ArrayNode patch = Json.array();
        if (old != null && workload.filter(Workload::hasImmutableTemplate).isPresent()) {
            PodImage.findAll(Objects.requireNonNull(request.object(request.requestVersion())))
                    .forEach(each -> each.findPinnedDigest(stored).ifPresent(digest -> pin(each, digest, patch)));
            return patch;
        }
        verifyChanged(request, each -> !each.hasDigest()).forEach((each, result) -> {
            switch (result) {
                case Verification.Verified(String digest) -> pin(each, digest, patch);
                case Verification.Skipped _ ->
                    each.findPinnedDigest(stored).ifPresent(digest -> pin(each, digest, patch));
                case Verification.Failed failed ->
                    each.findPinnedDigest(stored)
                            .filter(digest -> failed.digest() == null || digest.equals(failed.digest()))
                            .ifPresent(digest -> {
                                pin(each, digest, patch);
                                origin.addWarning("image " + each.image() + " keeps its digest: " + failed.reason());
                            });
            }
        });
        return patch;
    }

    private static void pin(PodImage image, String digest, ArrayNode patch) {
        patch.addObject().put("op", "replace").put("path", image.pointer()).put("value", image.image() + "@" + digest);
    }
}
