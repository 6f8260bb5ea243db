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

    private static final String SERVICE_ACCOUNT_TOKEN_TYPE = "kubernetes.io/service-account.name";
    private static final String TLS_TYPE = "kubernetes.io/tls";

    SecretStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        Field plain = Field.of(object).get("stringData");
        for (Field.Entry entry : plain.entries()) {
            byte[] bytes = entry.value().text().getBytes(StandardCharsets.UTF_8);
            Defaulting.ensureObject(object, "data")
                    .put(entry.key(), Base64.getEncoder().encodeToString(bytes));
        }
        object.remove("stringData");
        Defaulting.defaultString(object, "type", "Opaque");
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field data = Field.of(object).get("data");
        FieldValidator fieldValidator = FieldValidator.into(errors);
        DataRules.validateKeys(data, fieldValidator);
        if (DataRules.binaryBytes(data) > DataRules.MAX_BYTES) {
            errors.tooLong(data.path(), DataRules.MAX_BYTES);
        }
        switch (Field.of(object).get("type").text()) {
            case "kubernetes.io/service-account-token" ->
                fieldValidator.requireNonEmpty(
                        Field.of(object).get("metadata", "annotations").key(SERVICE_ACCOUNT_TOKEN_TYPE));
            case "kubernetes.io/dockercfg" -> validateJson(data.key(".dockercfg"), fieldValidator);
            case "kubernetes.io/dockerconfigjson" -> validateJson(data.key(".dockerconfigjson"), fieldValidator);
            case "kubernetes.io/basic-auth" -> {
                if (data.key("username").isAbsent() && data.key("password").isAbsent()) {
                    fieldValidator.required(data.key("username"));
                    fieldValidator.required(data.key("password"));
                }
            }
            case "kubernetes.io/ssh-auth" -> fieldValidator.requireNonEmpty(data.key("ssh-privatekey"));
            case TLS_TYPE -> {
                requirePresent(data.key("tls.crt"), fieldValidator);
                requirePresent(data.key("tls.key"), fieldValidator);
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
        String problem = GoJson.objectProblem(new String(DataRules.decode(value), StandardCharsets.UTF_8));
        if (!problem.isEmpty()) {
            fieldValidator.errors().invalid(value.path(), "<secret contents redacted>", problem);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.into(errors);
        fieldValidator.validateImmutable(
                Field.of(object).get("type"), Field.of(old).get("type"));
        ImmutableData.check(object, old, fieldValidator, "data");
        validate(object, errors);
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Field secret = Field.of(object);
        if (secret.get("type").hasValue(TLS_TYPE)) {
            TlsPair.warnings(
                            DataRules.decode(secret.get("data").key("tls.crt")),
                            DataRules.decode(secret.get("data").key("tls.key")))
                    .forEach(warn);
        }
    }
}
