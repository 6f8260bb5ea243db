package io.davit.admission.image;

import io.davit.admission.signature.Signer;
import io.davit.model.image.ImageReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Verifies the signatures of images. */
public interface ImageVerifier {

    /** Starts to verify an image of a pod. */
    CompletableFuture<Verification> verify(
            ImageReference image, List<Signer> signers, String namespace, JsonNode podSpec);

    /** Returns whether a registry may be contacted. */
    default boolean allows(String registry) {
        return false;
    }

    /** Returns how long a review waits for its verifications. */
    default Duration timeout() {
        return Duration.ZERO;
    }

    static ImageVerifier offline() {
        return (_, _, _, _) -> CompletableFuture.completedFuture(new Verification.Skipped());
    }

    /** Returns a verifier that contacts no registry, and fails every image. */
    static ImageVerifier failing(Function<ImageReference, String> reason) {
        return (image, _, _, _) -> CompletableFuture.completedFuture(new Verification.Failed(reason.apply(image)));
    }
}
