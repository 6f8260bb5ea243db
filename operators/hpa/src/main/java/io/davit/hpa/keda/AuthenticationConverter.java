package io.davit.hpa.keda;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.hpa.keda.ParameterSource.DataKey;
import io.davit.hpa.keda.ParameterSource.Literal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the TriggerAuthentication of one trigger to a Secret reference. No credential becomes part of the result. */
final class AuthenticationConverter {

    private static final String AUTHENTICATION_REF_FIELD = "authenticationRef";

    private final ConversionContext context;
    private final KedaFieldReader trigger;
    private final String secretNamespace;
    private final Map<String, ParameterSource> unmappedSecretKeys = new TreeMap<>();
    private final Map<String, ParameterSource> mappedSecretKeys = new TreeMap<>();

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
                    new DataKey(
                            "Secret",
                            secretNamespace,
                            entry.readRequiredString("name"),
                            entry.readRequiredString("key")));
        }
        if (!spec.consume("podIdentity").path("provider").asText("none").equals("none")) {
            spec.addError("podIdentity", "has no equivalent: use a proxy that authenticates with the cloud provider");
        }
        spec.rejectUnreadFields();
    }

    /** Adds the parameters that the trigger's metadata has, directly or as {@code NAMEFromEnv}. */
    void addFromMetadata(KedaFieldReader metadata, String... parameters) {
        for (String parameter : parameters) {
            String field = parameter + "FromEnv";
            String variable = metadata.readString(field, "");
            if (metadata.has(parameter)) {
                unmappedSecretKeys.put(
                        parameter,
                        new Literal(
                                "ScaledObject",
                                context.scaledObject.at("/metadata/name").asText(),
                                metadata.pathOf(parameter),
                                metadata.readRequiredString(parameter)));
            } else if (!variable.isEmpty() && !has(parameter)) {
                new TargetEnvironment(context)
                        .find(variable)
                        .ifPresentOrElse(
                                source -> unmappedSecretKeys.put(parameter, source),
                                () -> metadata.addError(
                                        field,
                                        "cannot resolve %s: the target Deployment or StatefulSet must be readable, and set it to a constant or from a Secret or ConfigMap"
                                                .formatted(variable)));
            }
        }
    }

    boolean has(String parameter) {
        return unmappedSecretKeys.containsKey(parameter);
    }

    /** Returns a parameter that KEDA may keep in a Secret, but that is not a credential. */
    String readParameter(String parameter, String fallback) {
        String value = peekParameter(parameter).orElse(fallback);
        ignoreParameter(parameter);
        return value;
    }

    /** Returns a parameter, which can still be mapped. */
    Optional<String> peekParameter(String parameter) {
        ParameterSource source = unmappedSecretKeys.get(parameter);
        if (source == null) {
            return Optional.empty();
        }
        Optional<String> value = source.read(context);
        if (value.isEmpty()) {
            trigger.addError(
                    AUTHENTICATION_REF_FIELD,
                    "the parameter %s is in %s, which is missing or unreadable".formatted(parameter, source));
        }
        return value.map(String::strip);
    }

    void ignoreParameter(String parameter) {
        unmappedSecretKeys.remove(parameter);
    }

    void mapRequiredParameter(String parameter, String targetKey) {
        if (!unmappedSecretKeys.containsKey(parameter)) {
            trigger.addError(
                    AUTHENTICATION_REF_FIELD, "needs the parameter %s in a secretTargetRef".formatted(parameter));
        }
        mapOptionalParameter(parameter, targetKey);
    }

    void mapOptionalParameter(String parameter, String targetKey) {
        ParameterSource source = unmappedSecretKeys.remove(parameter);
        if (source != null) {
            mappedSecretKeys.put(targetKey, source);
        }
    }

    void mapPassword() {
        mapRequiredParameter("username", "username");
        mapOptionalParameter("password", "password");
    }

    void mapOptionalTls() {
        mapOptionalParameter("ca", "ca.crt");
        mapOptionalParameter("cert", "tls.crt");
        mapOptionalParameter("key", "tls.key");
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
        if (mappedSecretKeys.isEmpty()) {
            return;
        }
        Map<String, DataKey> local = new TreeMap<>();
        mappedSecretKeys.forEach((targetKey, source) -> {
            if (source instanceof DataKey key
                    && key.isSecret()
                    && key.namespace().equals(context.namespace)) {
                local.put(targetKey, key);
            }
        });
        List<String> secrets =
                local.values().stream().map(DataKey::name).distinct().toList();
        String name;
        if (secrets.size() == 1 && local.size() == mappedSecretKeys.size()) {
            name = secrets.getFirst();
            local.forEach((targetKey, source) ->
                    converted.withObjectProperty("secretKeys").put(targetKey, source.key()));
        } else {
            name = context.scaledObject.at("/metadata/name").asText() + "-trigger-" + number;
            context.kubectlCommands.add(createSecretCommand(name));
            trigger.warn(
                    AUTHENTICATION_REF_FIELD,
                    "the credentials must be copied to Secret %s, and again whenever they are rotated".formatted(name));
        }
        converted.putObject("secretRef").put("name", name);
        context.kubectlCommands.add(
                "%s label --overwrite secret %s hpa.davit.io/credentials=true --field-manager=davit-admin"
                        .formatted(kubectlCommand(context.namespace), requireShellSafe(name)));
    }

    private String createSecretCommand(String name) {
        StringBuilder command = new StringBuilder(
                kubectlCommand(context.namespace) + " create secret generic " + requireShellSafe(name));
        mappedSecretKeys.forEach((targetKey, source) ->
                command.append(" --from-file=%s=<(%s)".formatted(requireShellSafe(targetKey), printCommand(source))));
        return command.toString();
    }

    private String printCommand(ParameterSource source) {
        return switch (source) {
            case DataKey key ->
                "%s get %s %s -o go-template='{{index .data \"%s\"%s}}'"
                        .formatted(
                                kubectlCommand(key.namespace()),
                                key.kind().toLowerCase(Locale.ROOT),
                                requireShellSafe(key.name()),
                                requireShellSafe(key.key()),
                                key.isSecret() ? " | base64decode" : "");
            case Literal field ->
                "%s get %s %s -o jsonpath='{.%s}'"
                        .formatted(
                                kubectlCommand(context.namespace),
                                field.kind().toLowerCase(Locale.ROOT),
                                requireShellSafe(field.name()),
                                field.path());
        };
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
