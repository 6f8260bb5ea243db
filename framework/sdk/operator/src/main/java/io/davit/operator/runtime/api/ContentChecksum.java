package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HexFormat;
import java.util.List;

/**
 * The checksum of ConfigMaps and Secrets in a pod template. It must stay the same across releases, because a change
 * restarts all pods.
 */
public final class ContentChecksum {

    private static final String REDACTED_UID_PREFIX = "redacted-";
    private static final int DIGEST_LENGTH = 16;

    private ContentChecksum() {}

    public static String compute(List<ObjectNode> objects) {
        long checksum = Digest.EMPTY_ARRAY;
        for (ObjectNode object : objects) {
            checksum = Digest.append(checksum, digestOf(object));
        }
        return HexFormat.of().toHexDigits(checksum);
    }

    /**
     * Returns the UID for a copy of the object with other data, which gives that copy the checksum of the original. An
     * API server assigns no such UID. It also takes the place of a Secret's salt, so the copy allows no guessing.
     *
     * @param number distinguishes objects with the same data
     */
    public static String uidForRedactedCopy(ObjectNode original, int number) {
        return REDACTED_UID_PREFIX + HexFormat.of().toHexDigits(digestOf(original)) + "-" + number;
    }

    /** A Secret's UID is the salt, so that those who can read only the pods cannot test guesses of its data. */
    private static long digestOf(ObjectNode object) {
        String uid = object.at("/metadata/uid").textValue();
        if (uid != null && uid.startsWith(REDACTED_UID_PREFIX)) {
            return HexFormat.fromHexDigitsToLong(
                    uid, REDACTED_UID_PREFIX.length(), REDACTED_UID_PREFIX.length() + DIGEST_LENGTH);
        }
        ObjectNode data = object.objectNode().setAll(object);
        data.retain("data", "binaryData");
        boolean secret = object.path("apiVersion").asText().equals("v1")
                && object.path("kind").asText().equals("Secret");
        return Digest.compute(secret ? data.put("uid", uid) : data);
    }
}
