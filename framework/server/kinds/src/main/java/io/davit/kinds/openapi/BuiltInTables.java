package io.davit.kinds.openapi;

import io.davit.kinds.type.TypeTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;

/** A hash of the built-in type tables, which changes whenever their OpenAPI definitions may change. */
final class BuiltInTables {

    private BuiltInTables() {}

    static byte[] fingerprint() {
        return Holder.FINGERPRINT.clone();
    }

    private static byte[] read() {
        MessageDigest digest = OpenApi.sha256();
        for (String table : new String[] {"types.bin", "descriptions.bin"}) {
            try (InputStream in = TypeTable.class.getResourceAsStream(table)) {
                if (in == null) {
                    throw new IllegalStateException(table + " is missing: the build writes it");
                }
                digest.update(in.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return digest.digest();
    }

    private static final class Holder {
        private static final byte[] FINGERPRINT = read();
    }
}
