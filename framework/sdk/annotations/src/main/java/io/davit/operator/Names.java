package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Shortens names and label values to their length limit, which is 63 characters for most kinds. The format must never
 * change, because selectors contain the results.
 */
final class Names {

    private static final int MAX_LENGTH = 63;
    private static final int HASH_LENGTH = 10;

    /** The controllers of StatefulSets and CronJobs append up to 11 characters, and use the result as a label value. */
    private static final int MAX_WORKLOAD_NAME_LENGTH = 52;

    /** Cached, because fabric8 derives the plural with regular expressions. */
    private static final ClassValue<String> RESOURCE_NAMES = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> kind) {
            return HasMetadata.getFullResourceName(kind);
        }
    };

    private Names() {}

    /** Returns the string unchanged if it fits, otherwise a prefix followed by a hash of the full string. */
    static String truncate(String value) {
        return value.length() <= MAX_LENGTH ? value : withHashSuffix(value, value, MAX_LENGTH);
    }

    /**
     * Returns the name unchanged if it is valid for the kind, otherwise a prefix without dots followed by a hash of the
     * full name.
     */
    static String toValidName(String name, Class<? extends HasMetadata> kind) {
        return switch (RESOURCE_NAMES.get(kind)) {
            case "services", "namespaces" -> toDnsLabel(name, MAX_LENGTH);
            case "statefulsets.apps" -> toDnsLabel(name, MAX_WORKLOAD_NAME_LENGTH);
            case "cronjobs.batch" ->
                name.length() <= MAX_WORKLOAD_NAME_LENGTH ? name : withHashSuffix(name, name, MAX_WORKLOAD_NAME_LENGTH);
            case "jobs.batch" -> truncate(name);
            default -> name;
        };
    }

    private static String toDnsLabel(String name, int limit) {
        return name.length() <= limit && name.indexOf('.') < 0
                ? name
                : withHashSuffix(name.replace('.', '-'), name, limit);
    }

    private static String withHashSuffix(String readableName, String fullName, int limit) {
        String prefix = readableName.substring(0, Math.min(readableName.length(), limit - HASH_LENGTH - 1));
        while (!Character.isLetterOrDigit(prefix.charAt(prefix.length() - 1))) {
            prefix = prefix.substring(0, prefix.length() - 1);
        }
        return prefix + "-" + hash(fullName);
    }

    private static String hash(String value) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(value.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest).substring(0, HASH_LENGTH);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
