package io.davit.registry.write;

import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.registry.resource.Decoded;

/** Reports strict decoding errors. */
public final class StrictDecoding {

    private StrictDecoding() {}

    /** Warns or rejects according to {@code fieldValidation}. */
    public static void reportErrors(GroupVersionKind kind, Decoded decoded, WriteOptions options) {
        if (decoded.strictError().isEmpty()) {
            return;
        }
        switch (options.fieldValidation()) {
            case IGNORE -> {}
            case WARN -> decoded.warnings().forEach(options.warn());
            case STRICT ->
                throw ApiException.badRequest(kind.kind() + " in version \"" + kind.version()
                        + "\" cannot be handled as a " + kind.kind() + ": " + decoded.strictError());
        }
    }
}
