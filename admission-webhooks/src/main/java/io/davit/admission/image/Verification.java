package io.davit.admission.image;

/** The result of verifying an image's signatures. */
public sealed interface Verification {

    /** A trusted signer signed the digest. */
    record Verified(String digest) implements Verification {}

    /** The image has no trusted signature, or none could be read. */
    record Failed(String reason) implements Verification {}
}
