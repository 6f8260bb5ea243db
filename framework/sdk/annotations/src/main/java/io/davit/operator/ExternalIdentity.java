package io.davit.operator;

import java.util.Optional;

/**
 * A parameter that identifies the external resource of an {@link External} method before its result is known. A {@link
 * Cleanup} method that names that method may take it too, to find what a call without a result has created.
 *
 * @param idempotencyKey a UUID for this resource and method. It is stored before the first call, and stays the same
 *     across retries, edits, restarts and restores, until the work is cleaned up or {@link Gone}.
 * @param externalName the existing external resource to import, from the annotation {@code davit.io/external-name}.
 *     This is user input: verify that the resource may manage it.
 * @param restored whether the previous result or the key may identify something that was deleted: the resource was
 *     restored from a copy, it returned to the selector during its cleanup, or the store of a standalone application may
 *     have gone back in time. It is true until a call succeeds.
 */
public record ExternalIdentity(String idempotencyKey, Optional<String> externalName, boolean restored) {

    public ExternalIdentity(String idempotencyKey, Optional<String> externalName) {
        this(idempotencyKey, externalName, false);
    }
}
