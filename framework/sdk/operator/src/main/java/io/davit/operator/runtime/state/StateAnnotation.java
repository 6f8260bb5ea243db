package io.davit.operator.runtime.state;

import io.davit.model.internal.FinishedTasksAnnotation;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.apply.TargetOwnershipMetadata;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * The annotation {@code <operator>/external-state}, with the value {@code v1:<owner>:<key>:<ciphertext>}.
 *
 * <p>AES-GCM authenticates the operator and the resource's kind, namespace and name. The UID is omitted, because a
 * restore changes it. The owner is a hash of the same data, which distinguishes a copied value from a corrupt one.
 */
public final class StateAnnotation {
    /** The suffix of the annotation with a resource's members, which methods must not see either. */
    public static final String MEMBER_STATE_SUFFIX = "/member-state";

    /** The suffix of the annotation with a resource's place in a paced rollout. */
    public static final String ROLLOUT_STATE_SUFFIX = "/rollout-state";

    static final String ANNOTATION_SUFFIX = "/external-state";
    private static final String UNRECORDED_SUFFIX = "/unrecorded-calls";

    /** The endings of the annotations that the runtime writes for itself. */
    public static final List<String> BOOKKEEPING_SUFFIXES = List.of(
            ANNOTATION_SUFFIX,
            UNRECORDED_SUFFIX,
            MEMBER_STATE_SUFFIX,
            ROLLOUT_STATE_SUFFIX,
            FinishedTasksAnnotation.SUFFIX,
            OwnershipMetadata.OWNER_DIGEST_SUFFIX,
            TargetOwnershipMetadata.OWNER_ID_SUFFIX,
            TargetOwnershipMetadata.PLACEMENTS_SUFFIX,
            TargetOwnershipMetadata.NAMESPACE_PROOFS_SUFFIX,
            InstallationMark.ANNOTATION_SUFFIX);

    private static final Pattern VALUE_PATTERN = Pattern.compile("v1:([-0-9a-f]{36}):([-._a-zA-Z0-9]{1,253}):(.+)");
    private static final int NONCE_BYTES = 12;
    private static final int GCM_TAG_BITS = 128;

    private final String operatorName;
    private final String kind;
    private final StateKeys encryptionKeys;

    /** @param kind such as {@code accounts.example.org} */
    public StateAnnotation(String operatorName, String kind, StateKeys encryptionKeys) {
        this.operatorName = operatorName;
        this.kind = kind;
        this.encryptionKeys = encryptionKeys;
    }

    /** Returns the annotations without the state of any operator. */
    public static Map<String, String> annotationsWithoutState(ObjectMeta metadata) {
        Map<String, String> annotations =
                new LinkedHashMap<>(Objects.requireNonNullElse(metadata.getAnnotations(), Map.of()));
        annotations.keySet().removeIf(StateAnnotation::isBookkeeping);
        return annotations;
    }

    /** Returns whether the runtime writes this annotation for itself. */
    public static boolean isBookkeeping(String name) {
        return BOOKKEEPING_SUFFIXES.stream().anyMatch(name::endsWith);
    }

    public StateKeys keys() {
        return encryptionKeys;
    }

    public String kind() {
        return kind;
    }

    /** Returns the annotation that lists the methods which were begun while the record was unknown. */
    String unrecordedCallsKey() {
        return operatorName + UNRECORDED_SUFFIX;
    }

    /** Returns the name of the key that has encrypted the resource's own record. */
    public Optional<String> keyNameOf(HasMetadata resource) {
        return Optional.ofNullable(rawValue(resource.getMetadata()))
                .map(VALUE_PATTERN::matcher)
                .filter(parts -> parts.matches() && parts.group(1).equals(resourceFingerprint(Key.of(resource))))
                .map(parts -> parts.group(2));
    }

    public String operatorName() {
        return operatorName;
    }

    public String annotationKey() {
        return operatorName + ANNOTATION_SUFFIX;
    }

    /** Returns the annotation's value, or null if the resource has none. */
    public @Nullable String rawValue(ObjectMeta metadata) {
        return metadata.getAnnotations() == null
                ? null
                : metadata.getAnnotations().get(annotationKey());
    }

    public String encrypt(Key resource, StateRecord state) {
        String key = encryptionKeys.currentKeyName();
        byte[] nonce = new byte[NONCE_BYTES];
        encryptionKeys.random().nextBytes(nonce);
        try {
            byte[] ciphertext = newCipher(
                            Cipher.ENCRYPT_MODE, encryptionKeys.findKey(key).orElseThrow(), nonce, resource)
                    .doFinal(state.toBytes());
            byte[] data = ByteBuffer.allocate(NONCE_BYTES + ciphertext.length)
                    .put(nonce)
                    .put(ciphertext)
                    .array();
            return String.join(
                    ":",
                    "v1",
                    resourceFingerprint(resource),
                    key,
                    Base64.getEncoder().encodeToString(data));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    /** Reads the record. One that was copied from another resource counts as empty. */
    public StoredState read(Key resource, ObjectMeta metadata) {
        String value = rawValue(metadata);
        if (value == null) {
            return new StoredState.Known(StateRecord.empty());
        }
        Matcher parts = VALUE_PATTERN.matcher(value);
        if (!parts.matches()) {
            return new StoredState.Corrupt();
        }
        if (!parts.group(1).equals(resourceFingerprint(resource))) {
            return new StoredState.Known(StateRecord.empty());
        }
        SecretKey key = encryptionKeys.findKey(parts.group(2)).orElse(null);
        if (key == null) {
            return new StoredState.KeyMissing(parts.group(2));
        }
        try {
            byte[] data = Base64.getDecoder().decode(parts.group(3));
            return new StoredState.Known(StateRecord.parse(newCipher(Cipher.DECRYPT_MODE, key, data, resource)
                    .doFinal(data, NONCE_BYTES, data.length - NONCE_BYTES)));
        } catch (GeneralSecurityException | IllegalArgumentException | IOException e) {
            return new StoredState.Corrupt();
        }
    }

    private Cipher newCipher(int mode, SecretKey key, byte[] nonce, Key resource) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(GCM_TAG_BITS, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(associatedData(resource));
        return cipher;
    }

    String resourceFingerprint(Key resource) {
        return UUID.nameUUIDFromBytes(associatedData(resource)).toString();
    }

    private byte[] associatedData(Key resource) {
        return String.join(
                        "/", operatorName, kind, Objects.requireNonNullElse(resource.namespace(), ""), resource.name())
                .getBytes(StandardCharsets.UTF_8);
    }
}
