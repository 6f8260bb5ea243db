package io.davit.builtin.config;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoJson;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for Secrets. Each built-in type requires certain keys, and the type is immutable. */
final class SecretStrategy extends KindStrategy {

    private static final String SERVICE_ACCOUNT_NAME_ANNOTATION = "kubernetes.io/service-account.name";
    private static final String TLS_SECRET_TYPE = "kubernetes.io/tls";

    SecretStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        Field stringData = Field.of(object).get("stringData");
        for (Field.Entry entry : stringData.entries()) {
            byte[] bytes = entry.value().text().getBytes(StandardCharsets.UTF_8);
            Defaulting.ensureObject(object, "data")
                    .put(entry.key(), Base64.getEncoder().encodeToString(bytes));
        }
        object.remove("stringData");
        Defaulting.defaultStringIfEmpty(object, "type", "Opaque");
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field data = Field.of(object).get("data");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        DataRules.validateKeys(data, fieldValidator);
        if (DataRules.totalDecodedBytes(data) > DataRules.MAX_DATA_BYTES) {
            errors.tooLong(data.path(), DataRules.MAX_DATA_BYTES);
        }
        switch (Field.of(object).get("type").text()) {
            case "kubernetes.io/service-account-token" ->
                fieldValidator.requireNonEmpty(
                        Field.of(object).get("metadata", "annotations").getMapValue(SERVICE_ACCOUNT_NAME_ANNOTATION));
            case "kubernetes.io/dockercfg" -> validateJson(data.getMapValue(".dockercfg"), fieldValidator);
            case "kubernetes.io/dockerconfigjson" ->
                validateJson(data.getMapValue(".dockerconfigjson"), fieldValidator);
            case "kubernetes.io/basic-auth" -> {
                if (data.getMapValue("username").isAbsent()
                        && data.getMapValue("password").isAbsent()) {
                    fieldValidator.required(data.getMapValue("username"));
                    fieldValidator.required(data.getMapValue("password"));
                }
            }
            case "kubernetes.io/ssh-auth" -> fieldValidator.requireNonEmpty(data.getMapValue("ssh-privatekey"));
            case TLS_SECRET_TYPE -> {
                requirePresent(data.getMapValue("tls.crt"), fieldValidator);
                requirePresent(data.getMapValue("tls.key"), fieldValidator);
            }
            default -> {}
        }
    }

    private static void requirePresent(Field value, FieldValidator fieldValidator) {
        if (value.isAbsent()) {
            fieldValidator.required(value);
        }
    }

    private static void validateJson(Field value, FieldValidator fieldValidator) {
        if (value.isAbsent()) {
            fieldValidator.required(value);
            return;
        }
        String problem = GoJson.findJsonObjectError(DataRules.decodeBase64(value));
        if (!problem.isEmpty()) {
            fieldValidator.errors().invalid(value.path(), "<secret contents redacted>", problem);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        fieldValidator.validateImmutable(
                Field.of(object).get("type"), Field.of(old).get("type"));
        ImmutableData.validateUpdate(object, old, fieldValidator, "data");
        validate(object, errors);
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Field secret = Field.of(object);
        if (secret.get("type").textEquals(TLS_SECRET_TYPE)) {
            TlsKeyPairWarnings.findWarnings(
                            DataRules.decodeBase64(secret.get("data").getMapValue("tls.crt")),
                            DataRules.decodeBase64(secret.get("data").getMapValue("tls.key")))
                    .forEach(warn);
        }
    }
}
