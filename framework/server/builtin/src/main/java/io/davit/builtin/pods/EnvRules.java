package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.List;
import java.util.Map;

/** Validates the {@code env} and {@code envFrom} of a container. */
final class EnvRules {

    private static final List<String> VALUE_FROM_FIELDS =
            List.of("fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef");

    private EnvRules() {}

    static void validateEnv(Field env, Map<String, Field> volumes, FieldValidator fieldValidator) {
        for (Field variable : env.items()) {
            fieldValidator.validateRequiredString(variable.get("name"), Names::relaxedEnvVarName);
            Field valueFrom = variable.get("valueFrom");
            if (valueFrom.isPresent()) {
                validateValueFrom(variable, valueFrom, volumes, fieldValidator);
            }
        }
    }

    private static void validateValueFrom(
            Field variable, Field valueFrom, Map<String, Field> volumes, FieldValidator fieldValidator) {
        if (valueFrom.get("fieldRef").isPresent()) {
            DownwardApiRules.validateFieldRef(
                    valueFrom.get("fieldRef"), DownwardApiRules.ENV_FIELD_PATHS, fieldValidator);
        }
        if (valueFrom.get("resourceFieldRef").isPresent()) {
            DownwardApiRules.validateResourceFieldRef(valueFrom.get("resourceFieldRef"), false, fieldValidator);
        }
        for (String kind : List.of("configMapKeyRef", "secretKeyRef")) {
            if (valueFrom.get(kind).isPresent()) {
                validateKeySelector(valueFrom.get(kind), fieldValidator);
            }
        }
        if (valueFrom.get("fileKeyRef").isPresent()) {
            validateFileKeySelector(valueFrom.get("fileKeyRef"), volumes, fieldValidator);
        }
        long sources = VALUE_FROM_FIELDS.stream()
                .filter(kind -> valueFrom.get(kind).isPresent())
                .count();
        if (sources == 0) {
            fieldValidator
                    .errors()
                    .invalid(
                            valueFrom.path(),
                            "",
                            "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or"
                                    + " `fileKeyRef`");
        } else if (!variable.get("value").text().isEmpty()) {
            fieldValidator.errors().invalid(valueFrom.path(), "", "may not be specified when `value` is not empty");
        } else if (sources > 1) {
            fieldValidator
                    .errors()
                    .invalid(valueFrom.path(), "", "may not have more than one field specified at a time");
        }
    }

    private static void validateKeySelector(Field selector, FieldValidator fieldValidator) {
        fieldValidator.validateString(selector.get("name"), Names::dns1123Subdomain);
        fieldValidator.validateRequiredString(selector.get("key"), Names::configMapKey);
    }

    private static void validateFileKeySelector(
            Field selector, Map<String, Field> volumes, FieldValidator fieldValidator) {
        fieldValidator.validateRequiredString(selector.get("key"), Names::relaxedEnvVarName);
        Field volume = selector.get("volumeName");
        fieldValidator.requireNonEmpty(volume);
        if (fieldValidator.requireNonEmpty(selector.get("path"))) {
            PodFieldChecks.validateLocalNonReservedPath(selector.get("path"), fieldValidator);
        }
        Field source = volumes.get(volume.text());
        if (source == null) {
            fieldValidator.errors().notFound(volume.path(), volume.text());
        } else if (source.get("emptyDir").isAbsent()) {
            fieldValidator.reportInvalidString(volume, "referenced volume must be of type emptyDir");
        }
    }

    static void validateEnvFrom(Field envFrom, FieldValidator fieldValidator) {
        for (Field each : envFrom.items()) {
            if (!each.get("prefix").text().isEmpty()) {
                fieldValidator.validateString(each.get("prefix"), Names::relaxedEnvVarName);
            }
            int sources = 0;
            for (String kind : List.of("configMapRef", "secretRef")) {
                if (each.get(kind).isPresent()) {
                    sources++;
                    fieldValidator.validateRequiredString(each.get(kind).get("name"), Names::dns1123Subdomain);
                }
            }
            if (sources == 0) {
                fieldValidator
                        .errors()
                        .invalid(envFrom.path(), "", "must specify one of: `configMapRef` or `secretRef`");
            } else if (sources > 1) {
                fieldValidator
                        .errors()
                        .invalid(envFrom.path(), "", "may not have more than one field specified at a time");
            }
        }
    }
}
