package io.davit.apiserver.request;

import io.davit.model.error.ApiException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Percent-decoding of paths and queries (RFC 3986), as UTF-8. */
final class PercentDecoder {

    private PercentDecoder() {}

    /** Decodes a path, keeping {@code +}. An invalid escape is a bad request. */
    static String decodePath(String raw) {
        String decoded = decode(raw, false);
        if (decoded == null) {
            throw ApiException.badRequest("the path has an invalid percent-encoding");
        }
        return decoded;
    }

    /** Decodes a query name or value, in which {@code +} is a space. Returns null for an invalid escape. */
    static @Nullable String decodeQuery(String raw) {
        return decode(raw, true);
    }

    private static @Nullable String decode(String raw, boolean plusIsSpace) {
        if (raw.indexOf('%') < 0) {
            return plusIsSpace ? raw.replace('+', ' ') : raw;
        }
        byte[] bytes = raw.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream decoded = new ByteArrayOutputStream(bytes.length);
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '%') {
                int high = i + 2 < bytes.length ? Character.digit(bytes[i + 1], 16) : -1;
                int low = i + 2 < bytes.length ? Character.digit(bytes[i + 2], 16) : -1;
                if (high < 0 || low < 0) {
                    return null;
                }
                decoded.write(high << 4 | low);
                i += 2;
            } else {
                decoded.write(plusIsSpace && bytes[i] == '+' ? ' ' : bytes[i]);
            }
        }
        return decoded.toString(StandardCharsets.UTF_8);
    }
}
