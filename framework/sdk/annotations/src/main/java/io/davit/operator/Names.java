package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Names and label values that fit: both end at 63 characters for most kinds. The form is permanent, since selectors contain it. */
final class Names {

    private static final int LIMIT = 63;
    private static final int HASH = 10;

    /** The controllers of StatefulSets and CronJobs append up to 11 characters, and use the result as a label value. */
    private static final int SUFFIXED_LIMIT = 52;

    private Names() {}

    /** The text itself if it fits, otherwise its beginning and a hash of the whole. */
    static String shortened(String text) {
        return text.length() <= LIMIT ? text : hashed(text, text, LIMIT);
    }

    /** The name itself if it is valid for the kind, otherwise its beginning without dots and a hash of the whole. */
    static String fitted(String name, Class<? extends HasMetadata> kind) {
        return switch (HasMetadata.getFullResourceName(kind)) {
            case "services", "namespaces" -> label(name, LIMIT);
            case "statefulsets.apps" -> label(name, SUFFIXED_LIMIT);
            case "cronjobs.batch" -> name.length() <= SUFFIXED_LIMIT ? name : hashed(name, name, SUFFIXED_LIMIT);
            case "jobs.batch" -> shortened(name);
            default -> name;
        };
    }

    private static String label(String name, int limit) {
        return name.length() <= limit && name.indexOf('.') < 0 ? name : hashed(name.replace('.', '-'), name, limit);
    }

    private static String hashed(String readable, String whole, int limit) {
        String start = readable.substring(0, Math.min(readable.length(), limit - HASH - 1));
        while (!Character.isLetterOrDigit(start.charAt(start.length() - 1))) {
            start = start.substring(0, start.length() - 1);
        }
        return start + "-" + hash(whole);
    }

    private static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest).substring(0, HASH);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
