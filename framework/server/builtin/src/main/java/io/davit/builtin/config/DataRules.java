package io.davit.builtin.config;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Validates the keys and the total size of the data in ConfigMaps and Secrets. */
final class DataRules {

    /** The maximum total size of an object's values, in bytes. */
    static final int MAX_DATA_BYTES = 1024 * 1024;

    private DataRules() {}

    static void validateKeys(Field map, FieldValidator fieldValidator) {
        for (Field.Entry entry : map.entries()) {
            Names.configMapKey(entry.key())
                    .forEach(problem ->
                            fieldValidator.errors().invalid(entry.value().path(), entry.key(), problem));
        }
    }

    static long totalUtf8Bytes(Field map) {
        return map.entries().stream()
                .mapToLong(entry -> entry.value().text().getBytes(StandardCharsets.UTF_8).length)
                .sum();
    }

    static long totalDecodedBytes(Field map) {
        return map.entries().stream()
                .mapToLong(entry -> decodeBase64(entry.value()).length)
                .sum();
    }

    static byte[] decodeBase64(Field base64) {
        return Base64.getMimeDecoder().decode(base64.text());
    }
}
