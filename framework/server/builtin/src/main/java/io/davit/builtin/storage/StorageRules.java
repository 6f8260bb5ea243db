package io.davit.builtin.storage;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Validation shared by the storage kinds. */
final class StorageRules {

    static final int MAX_PARAMETERS = 512;
    static final int MAX_PARAMETER_BYTES = 256 * 1024;

    private static final Set<String> ACCESS_MODES =
            Set.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");

    private StorageRules() {}

    static void validateAccessModes(Field modes, FieldValidator fieldValidator) {
        boolean once = false;
        boolean other = false;
        for (String mode : modes.strings()) {
            if (!ACCESS_MODES.contains(mode)) {
                fieldValidator
                        .errors()
                        .notSupported(
                                modes.path(),
                                mode,
                                ACCESS_MODES.stream().sorted().toList());
            } else if (mode.equals("ReadWriteOncePod")) {
                once = true;
            } else {
                other = true;
            }
        }
        if (once && other) {
            fieldValidator.forbidden(modes, "may not use ReadWriteOncePod with other access modes");
        }
    }

    static void validateVolumeMode(Field mode, FieldValidator fieldValidator) {
        if (mode.isPresent()) {
            fieldValidator.validateOneOf(mode, "Block", "Filesystem");
        }
    }

    static void validateClassName(Field name, FieldValidator fieldValidator) {
        if (!name.isZeroValue()) {
            fieldValidator.validateString(name, Names::dns1123Subdomain);
        }
    }

    /** Validates a CSI driver name: a case-insensitive DNS subdomain of at most 63 characters. */
    static void validateDriverName(Field name, FieldValidator fieldValidator) {
        if (!fieldValidator.requireNonEmpty(name)) {
            return;
        }
        fieldValidator.validateMaxLength(name, Names.LABEL_MAX);
        Names.dns1123Subdomain(name.text().toLowerCase(Locale.ROOT))
                .forEach(problem -> fieldValidator.invalid(name, problem));
    }

    static void validateProvisioner(Field name, FieldValidator fieldValidator) {
        if (!fieldValidator.requireNonEmpty(name)) {
            return;
        }
        String lower = name.text().toLowerCase(Locale.ROOT);
        Labels.key(lower).forEach(problem -> fieldValidator.errors().invalid(name.path(), lower, problem));
    }

    static void validateParameters(Field parameters, FieldValidator fieldValidator) {
        if (parameters.size() > MAX_PARAMETERS) {
            fieldValidator.errors().tooLong(parameters.path(), MAX_PARAMETERS);
            return;
        }
        validateMapKeysAndSize(parameters, fieldValidator);
    }

    static void validateMapKeysAndSize(Field map, FieldValidator fieldValidator) {
        long bytes = 0;
        for (Field.Entry entry : map.entries()) {
            if (entry.key().isEmpty()) {
                fieldValidator.errors().invalid(map.path(), "", "field can not be empty.");
            }
            bytes += byteLength(entry.key()) + byteLength(entry.value().text());
        }
        if (bytes > MAX_PARAMETER_BYTES) {
            fieldValidator.errors().tooLong(map.path(), MAX_PARAMETER_BYTES);
        }
    }

    static void validateNoBacksteps(Field path, FieldValidator fieldValidator) {
        if (List.of(path.text().split("/", -1)).contains("..")) {
            fieldValidator.invalid(path, "must not contain '..'");
        }
    }

    /** Rejects a negative quantity. */
    static void validateNonNegativeQuantity(Field quantity, FieldValidator fieldValidator) {
        long value = quantity.quantity().value();
        if (value < 0) {
            fieldValidator.errors().invalid(quantity.path(), value, "must be a valid resource quantity");
        }
    }

    private static int byteLength(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
