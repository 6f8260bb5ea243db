package io.davit.admission.signature;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Someone whose signatures a policy trusts. Equal signers accept the same signatures. */
public sealed interface Signer permits KeySigner, KeylessSigner {

    /**
     * Returns whether this signer signed a payload in the simple signing format.
     *
     * @param annotations those of the payload's layer
     */
    boolean hasSigned(byte[] payload, byte[] signature, JsonNode annotations);

    /** Returns the in-toto statement in a Sigstore bundle, if this signer signed it. */
    Optional<byte[]> verifiedStatement(byte[] bundle);
}
