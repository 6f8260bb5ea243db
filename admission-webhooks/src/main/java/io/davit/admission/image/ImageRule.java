package io.davit.admission.image;

import com.google.re2j.Pattern;
import io.davit.admission.signature.KeySigner;
import io.davit.admission.signature.KeylessSigner;
import io.davit.admission.signature.Signer;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldPath;
import io.davit.model.image.ImageReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The {@code verifyImages} field of a ValidatingPolicy: which images need a signature, and by whom. */
public final class ImageRule {

    private final List<String> imageGlobs;
    private final Pattern includePattern;
    private final Pattern excludePattern;
    private final List<Signer> signers;
    private final boolean pinsDigests;

    /** Reads the rule, and records its errors in the section. */
    public ImageRule(Section rule) {
        imageGlobs = parseGlobs(rule, "images");
        if (imageGlobs.isEmpty()) {
            rule.errors().required(rule.at("images"), "specify patterns such as ghcr.io/acme/*, or * for all images");
        }
        includePattern = compileGlobs(imageGlobs);
        excludePattern = compileGlobs(parseGlobs(rule, "excludeImages"));
        signers = parseSigners(rule);
        pinsDigests = rule.flag("pinDigest");
        rule.end();
    }

    /** Rejects a pattern that no normalized name can match, because it would silently verify nothing. */
    private static List<String> parseGlobs(Section rule, String field) {
        List<String> globs = rule.texts(field);
        for (String glob : globs) {
            boolean possible = Stream.of("x", "x/x", "1", "library/x")
                    .map(filler -> glob.replaceFirst("^\\*", "x.x*").replace("*", filler))
                    .anyMatch(name -> ImageReference.parse(name)
                            .filter(image -> image.name().equals(name))
                            .isPresent());
            if (!possible) {
                rule.errors()
                        .invalid(
                                rule.at(field),
                                glob,
                                "must be a registry and repository without a tag, such as ghcr.io/acme/* or docker.io/library/nginx");
            }
        }
        return globs;
    }

    private static Pattern compileGlobs(List<String> globs) {
        return Pattern.compile(globs.stream()
                .map(glob -> Pattern.quote(glob).replace("\\*", ".*"))
                .collect(Collectors.joining("|")));
    }

    private static List<Signer> parseSigners(Section rule) {
        List<Signer> signers = new ArrayList<>();
        List<String> keys = rule.texts("publicKeys");
        for (int i = 0; i < keys.size(); i++) {
            FieldPath path = rule.at("publicKeys").index(i);
            KeySigner.parse(keys.get(i))
                    .ifPresentOrElse(
                            signers::add,
                            () -> rule.errors()
                                    .invalid(path, "must be one public key in PEM format, as in cosign.pub"));
        }
        if (rule.has("keyless")) {
            KeylessSigner.of(rule.section("keyless")).ifPresent(signers::add);
        } else if (keys.isEmpty()) {
            rule.errors().required(rule.at("publicKeys"), "specify publicKeys or keyless");
        }
        return List.copyOf(signers);
    }

    public boolean pinsDigests() {
        return pinsDigests;
    }

    /** Returns the registries that the patterns name without a wildcard. */
    public List<String> registries() {
        return imageGlobs.stream()
                .map(glob -> glob.split("/", 2)[0])
                .filter(host -> !host.contains("*"))
                .distinct()
                .toList();
    }

    /**
     * Verifies the matching images of a pod concurrently.
     *
     * @param selected the images to consider
     * @param deadlineNanos in terms of {@link System#nanoTime()}; an image that is not verified by then fails
     */
    public Map<PodImage, Verification> verify(
            ImageVerifier verifier, String namespace, JsonNode pod, Predicate<PodImage> selected, long deadlineNanos) {
        Map<PodImage, Future<Verification>> started = new LinkedHashMap<>();
        for (PodImage each : PodImage.findAll(pod)) {
            if (!selected.test(each)) {
                continue;
            }
            ImageReference image = ImageReference.parse(each.image()).orElse(null);
            if (image == null) {
                started.put(
                        each,
                        CompletableFuture.completedFuture(
                                new Verification.Failed("it is not a valid image reference")));
            } else if (includePattern.matches(image.name()) && !excludePattern.matches(image.name())) {
                started.put(each, verifier.verify(image, signers, namespace, pod.path("spec")));
            }
        }
        Map<PodImage, Verification> results = new LinkedHashMap<>();
        started.forEach((image, result) -> results.put(image, await(result, deadlineNanos)));
        return results;
    }

    private static Verification await(Future<Verification> result, long deadlineNanos) {
        try {
            return result.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return new Verification.Failed("verification is still in progress; try again");
        } catch (ExecutionException e) {
            return new Verification.Failed("verification failed; see the log of the webhook service");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Verification.Failed("the service is shutting down");
        }
    }
}
