package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.List;
import java.util.Map;

/** Validates the {@code env} and {@code envFrom} of a container. */
final class EnvRules {

    private static final List<String> SOURCES =
            List.of("fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef");

    private EnvRules() {}

    static void check(Field env, Map<String, Field> volumes, FieldValidator fieldValidator) {
        for (Field variable : env.items()) {
            fieldValidator.requireString(variable.get("name"), Names::relaxedEnvVarName);
            Field from = variable.get("valueFrom");
            if (from.isPresent()) {
                validateSource(variable, from, volumes, fieldValidator);
            }
        }
    }

    private static void validateSource(
            Field variable, Field from, Map<String, Field> volumes, FieldValidator fieldValidator) {
        if (from.get("fieldRef").isPresent()) {
            DownwardApiRules.validateField(from.get("fieldRef"), DownwardApiRules.ENV_FIELD_PATHS, fieldValidator);
        }
        if (from.get("resourceFieldRef").isPresent()) {
            DownwardApiRules.validateResource(from.get("resourceFieldRef"), false, fieldValidator);
        }
        for (String kind : List.of("configMapKeyRef", "secretKeyRef")) {
            if (from.get(kind).isPresent()) {
                validateKey(from.get(kind), fieldValidator);
            }
        }
        if (from.get("fileKeyRef").isPresent()) {
            validateFileKey(from.get("fileKeyRef"), volumes, fieldValidator);
        }
        long sources =
                SOURCES.stream().filter(kind -> from.get(kind).isPresent()).count();
        if (sources == 0) {
            fieldValidator
                    .errors()
                    .invalid(
                            from.path(),
                            "",
                            "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or"
                                    + " `fileKeyRef`");
        } else if (!variable.get("value").text().isEmpty()) {
            fieldValidator.errors().invalid(from.path(), "", "may not be specified when `value` is not empty");
        } else if (sources > 1) {
            fieldValidator.errors().invalid(from.path(), "", "may not have more than one field specified at a time");
        }
    }

    private static void validateKey(Field selector, FieldValidator fieldValidator) {
        fieldValidator.validateString(selector.get("name"), Names::dns1123Subdomain);
        fieldValidator.requireString(selector.get("key"), Names::configMapKey);
    }

    private static void validateFileKey(Field selector, Map<String, Field> volumes, FieldValidator fieldValidator) {
        fieldValidator.requireString(selector.get("key"), Names::relaxedEnvVarName);
        Field volume = selector.get("volumeName");
        fieldValidator.requireNonEmpty(volume);
        if (fieldValidator.requireNonEmpty(selector.get("path"))) {
            PodFieldChecks.validateRelativeAndNotReserved(selector.get("path"), fieldValidator);
        }
        Field source = volumes.get(volume.text());
        if (source == null) {
            fieldValidator.errors().notFound(volume.path(), volume.text());
        } else if (source.get("emptyDir").isAbsent()) {
            fieldValidator.invalidString(volume, "referenced volume must be of type emptyDir");
        }
    }

    static void checkEnvFrom(Field envFrom, FieldValidator fieldValidator) {
        for (Field each : envFrom.items()) {
            if (!each.get("prefix").text().isEmpty()) {
                fieldValidator.validateString(each.get("prefix"), Names::relaxedEnvVarName);
            }
            int sources = 0;
            for (String kind : List.of("configMapRef", "secretRef")) {
                if (each.get(kind).isPresent()) {
                    sources++;
                    fieldValidator.requireString(each.get(kind).get("name"), Names::dns1123Subdomain);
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
