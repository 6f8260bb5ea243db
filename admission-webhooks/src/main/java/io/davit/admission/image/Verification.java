package io.davit.admission.image;

import org.jspecify.annotations.Nullable;

/** The result of verifying an image's signatures. */
public sealed interface Verification {

    /** A trusted signer signed the digest. */
    record Verified(String digest) implements Verification {}

    /** Nothing was verified, because only the webhook service contacts registries. */
    record Skipped() implements Verification {}

    /**
     * The image has no trusted signature, or none could be read.
     *
     * @param digest the digest that was rejected; null if the registry did not tell
     */
    record Failed(String reason, @Nullable String digest) implements Verification {

        public Failed(String reason) {
            this(reason, null);
        }
    }
}
