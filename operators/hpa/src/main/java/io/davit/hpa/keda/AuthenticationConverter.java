package io.davit.hpa.keda;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the TriggerAuthentication of one trigger to a Secret reference. No credential becomes part of the result. */
final class AuthenticationConverter {

    private static final String AUTHENTICATION_REF_FIELD = "authenticationRef";

    private record SecretKeyRef(String secret, String key) {}

    private final ConversionContext context;
    private final KedaFieldReader trigger;
    private final String secretNamespace;
    private final Map<String, SecretKeyRef> unmappedSecretKeys = new TreeMap<>();
    private final Map<String, SecretKeyRef> mappedSecretKeys = new TreeMap<>();

    AuthenticationConverter(ConversionContext context, KedaFieldReader trigger) {
        this.context = context;
        this.trigger = trigger;
        KedaFieldReader reference = trigger.readObject(AUTHENTICATION_REF_FIELD);
        boolean isClusterWide = reference.readString("kind", "").equals("ClusterTriggerAuthentication");
        this.secretNamespace = isClusterWide ? context.kedaNamespace : context.namespace;
        if (trigger.has(AUTHENTICATION_REF_FIELD)) {
            String kind = isClusterWide ? "ClusterTriggerAuthentication" : "TriggerAuthentication";
            String name = reference.readRequiredString("name");
            context.find(kind, isClusterWide ? "" : context.namespace, name)
                    .ifPresentOrElse(
                            found -> readAuthenticationSpec(
                                    new KedaFieldReader(found.path("spec"), kind + " " + name + ": spec", context)),
                            () -> trigger.addError(
                                    AUTHENTICATION_REF_FIELD, "%s %s is missing or unreadable".formatted(kind, name)));
        }
    }

    private void readAuthenticationSpec(KedaFieldReader spec) {
        for (KedaFieldReader entry : spec.readList("secretTargetRef")) {
            unmappedSecretKeys.put(
                    entry.readRequiredString("parameter"),
                    new SecretKeyRef(entry.readRequiredString("name"), entry.readRequiredString("key")));
        }
        if (!spec.consume("podIdentity").path("provider").asText("none").equals("none")) {
            spec.addError("podIdentity", "has no equivalent: use a proxy that authenticates with the cloud provider");
        }
        spec.rejectUnreadFields();
    }

    /** Returns a parameter that KEDA keeps in a Secret, but that is not a credential. */
    String readParameter(String parameter, String fallback) {
        SecretKeyRef source = unmappedSecretKeys.remove(parameter);
        if (source == null) {
            return fallback;
        }
        Optional<String> value = context.find("Secret", secretNamespace, source.secret())
                .flatMap(secret -> secretValue(secret, source.key()));
        if (value.isEmpty()) {
            trigger.addError(
                    AUTHENTICATION_REF_FIELD,
                    "the parameter %s is in the key %s of Secret %s, which is missing or unreadable"
                            .formatted(parameter, source.key(), source.secret()));
        }
        return value.orElse(fallback).strip();
    }

    private static Optional<String> secretValue(JsonNode secret, String key) {
        try {
            return Optional.ofNullable(secret.path("stringData").path(key).textValue())
                    .or(() -> Optional.ofNullable(secret.path("data").path(key).textValue())
                            .map(encoded ->
                                    new String(Base64.getDecoder().decode(encoded.strip()), StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    void mapRequiredParameter(String parameter, String targetKey) {
        if (!unmappedSecretKeys.containsKey(parameter)) {
            trigger.addError(
                    AUTHENTICATION_REF_FIELD, "needs the parameter %s in a secretTargetRef".formatted(parameter));
        }
        mapOptionalParameter(parameter, targetKey);
    }

    void mapOptionalParameter(String parameter, String targetKey) {
        SecretKeyRef source = unmappedSecretKeys.remove(parameter);
        if (source != null) {
            mappedSecretKeys.put(targetKey, source);
        }
    }

    void mapPassword() {
        mapRequiredParameter("username", "username");
        mapOptionalParameter("password", "password");
    }

    void mapCertificate() {
        mapRequiredParameter("cert", "tls.crt");
        mapRequiredParameter("key", "tls.key");
    }

    /** References the existing Secret if it is the only one and in the same namespace, and otherwise a new one. */
    void addSecretRefTo(ObjectNode converted, int number) {
        if (unmappedSecretKeys.containsKey("keyPassword")) {
            trigger.addError(AUTHENTICATION_REF_FIELD, "keyPassword has no equivalent: store the key unencrypted");
        }
        unmappedSecretKeys
                .keySet()
                .forEach(parameter ->
                        trigger.warn(AUTHENTICATION_REF_FIELD, "the parameter %s is not used".formatted(parameter)));
        List<String> secrets = mappedSecretKeys.values().stream()
                .map(SecretKeyRef::secret)
                .distinct()
                .toList();
        if (secrets.isEmpty()) {
            return;
        }
        String name = secrets.getFirst();
        if (secrets.size() == 1 && secretNamespace.equals(context.namespace)) {
            mappedSecretKeys.forEach((targetKey, source) ->
                    converted.withObjectProperty("secretKeys").put(targetKey, source.key()));
        } else {
            name = context.scaledObject.at("/metadata/name").asText() + "-trigger-" + number;
            context.kubectlCommands.add(createSecretCommand(name));
            trigger.warn(
                    AUTHENTICATION_REF_FIELD,
                    "the credentials must be copied to Secret %s, and again whenever they are rotated".formatted(name));
        }
        converted.putObject("secretRef").put("name", name);
        context.kubectlCommands.add("%s label --overwrite secret %s hpa.davit.io/credentials=true"
                .formatted(kubectlCommand(context.namespace), requireShellSafe(name)));
    }

    private String createSecretCommand(String name) {
        StringBuilder command = new StringBuilder(
                kubectlCommand(context.namespace) + " create secret generic " + requireShellSafe(name));
        mappedSecretKeys.forEach((targetKey, source) -> command.append(
                " --from-file=%s=<(%s get secret %s -o go-template='{{index .data \"%s\" | base64decode}}')"
                        .formatted(
                                requireShellSafe(targetKey),
                                kubectlCommand(secretNamespace),
                                requireShellSafe(source.secret()),
                                requireShellSafe(source.key()))));
        return command.toString();
    }

    private String kubectlCommand(String namespace) {
        return namespace.isEmpty() ? "kubectl" : "kubectl -n " + requireShellSafe(namespace);
    }

    /** An administrator runs the commands, but a tenant may have written the names in them. */
    private String requireShellSafe(String text) {
        if (!text.matches("[A-Za-z0-9_.][-A-Za-z0-9_.]*")) {
            trigger.addError(AUTHENTICATION_REF_FIELD, "has an invalid name, namespace or key");
        }
        return text;
    }
}
