package io.davit.operator.runtime.state;

import io.davit.operator.cache.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The form of a {@link StateAnnotation} in a saved resource: {@code redacted:} and the record, without its secrets. */
public final class RedactedState {

    private static final String PREFIX = "redacted:";

    private RedactedState() {}

    /** Returns the name of the operator whose state an annotation has. */
    public static Optional<String> operatorOf(String annotationKey) {
        return annotationKey.endsWith(StateAnnotation.ANNOTATION_SUFFIX)
                ? Optional.of(
                        annotationKey.substring(0, annotationKey.length() - StateAnnotation.ANNOTATION_SUFFIX.length()))
                : Optional.empty();
    }

    /** Returns the annotation's value, in which each string that a method returned or a cleanup needs is replaced. */
    public static String of(StateRecord record, UnaryOperator<String> replacement) {
        return PREFIX + record.withStringsReplaced(replacement);
    }

    /** Returns a value without ciphertext that an operator rejects for the same reason: a missing key, or corruption. */
    public static String ofUnreadable(StateAnnotation annotation, Key resource, StoredState state) {
        return state instanceof StoredState.KeyMissing(String key)
                ? String.join(":", "v1", annotation.resourceFingerprint(resource), key, "redacted")
                : "redacted";
    }

    /** Encrypts a redacted record for the operator of a test. Returns any other value as it is. */
    public static String encrypt(StateAnnotation annotation, Key resource, String value) {
        if (!value.startsWith(PREFIX)) {
            return value;
        }
        try {
            return annotation.encrypt(
                    resource, StateRecord.parse(value.substring(PREFIX.length()).getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the annotation %s of %s is not valid JSON".formatted(annotation.annotationKey(), resource), e);
        }
    }
}
