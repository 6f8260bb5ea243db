package io.davit.hpa.reading;

import io.davit.crds.autoscaling.Trigger;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.kafka.KafkaSecurity;
import io.davit.hpa.redis.RedisServer;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The credentials in the Secret of a trigger. */
final class TriggerCredentials {

    /** The label with which a Secret's owner allows Autoscalers to use it. */
    static final String CREDENTIALS_LABEL = "hpa.davit.io/credentials";

    private static final String HEADER_KEY_PREFIX = "header.";
    private static final String CONNECTION_URL_KEY = "connection-url";
    private static final List<String> CREDENTIAL_KEYS =
            List.of("token", "username", CONNECTION_URL_KEY, "ca.crt", "tls.crt");

    private final String secretName;
    private final Map<String, String> data;

    private TriggerCredentials(String secretName, Map<String, String> data) {
        this.secretName = secretName;
        this.data = data;
    }

    /** Reads the Secret uncached, so that the operator needs no permission to list Secrets and sees rotations at once. */
    static TriggerCredentials read(ClusterClient api, String namespace, @Nullable LocalObjectReference reference)
            throws MissingException {
        if (reference == null) {
            return new TriggerCredentials("", Map.of());
        }
        String name = reference.getName();
        Secret secret;
        try {
            secret = api.get(Secret.class, namespace, name)
                    .filter(found -> "true"
                            .equals(Objects.requireNonNullElse(
                                            found.getMetadata().getLabels(), Map.<String, String>of())
                                    .get(CREDENTIALS_LABEL)))
                    .orElseThrow(() -> new MissingException(
                            "Secret %s does not exist or lacks the label %s=true".formatted(name, CREDENTIALS_LABEL)));
        } catch (KubernetesClientException e) {
            throw new MissingException("cannot read Secret %s: %s".formatted(name, e.getMessage()));
        }
        return new TriggerCredentials(
                name,
                Objects.requireNonNullElse(secret.getData(), Map.<String, String>of()).keySet().stream()
                        .collect(Collectors.toUnmodifiableMap(key -> key, key -> Resources.text(secret, key))));
    }

    /** Returns only the keys that a trigger's {@code secretKeys} lists, under the names of their uses. */
    TriggerCredentials selectKeys(@Nullable Map<String, String> keys) throws MissingException {
        if (keys == null) {
            return this;
        }
        Map<String, String> selected = new HashMap<>();
        for (Map.Entry<String, String> key : keys.entrySet()) {
            String value = data.get(key.getValue());
            if (value == null) {
                throw invalidSecretError("has no key " + key.getValue());
            }
            selected.put(key.getKey(), value);
        }
        return new TriggerCredentials(secretName, Map.copyOf(selected));
    }

    /** Defaults the username and password to those in a connection URL, whose other parts are ignored. */
    TriggerCredentials withLoginOfConnectionUrl() throws MissingException {
        String url = data.get(CONNECTION_URL_KEY);
        if (url == null) {
            return this;
        }
        Map<String, String> all = new HashMap<>(data);
        try {
            Endpoint.Login.of(new URI(url.strip()).parseServerAuthority()).ifPresent(login -> {
                all.putIfAbsent("username", login.username());
                all.putIfAbsent("password", login.password());
            });
        } catch (URISyntaxException e) {
            throw invalidSecretError("has an invalid " + CONNECTION_URL_KEY + ": " + e.getReason());
        }
        return new TriggerCredentials(secretName, Map.copyOf(all));
    }

    Map<String, String> data() {
        return data;
    }

    /** Returns the trigger's endpoint with these credentials. */
    Endpoint toEndpoint(Trigger trigger) throws MissingException {
        if (trigger.url() == null) {
            throw new MissingException("the trigger has no url");
        }
        if (trigger.secretRef() != null
                && trigger.custom() == null
                && data.keySet().stream()
                        .noneMatch(key -> CREDENTIAL_KEYS.contains(key) || key.startsWith(HEADER_KEY_PREFIX))) {
            throw invalidSecretError("has none of the keys " + String.join(", ", CREDENTIAL_KEYS) + " and header.NAME");
        }
        return new Endpoint(Endpoint.parseUrl(trigger.url()), buildHeaders(trigger), tls());
    }

    KafkaSecurity toKafkaSecurity(Trigger.Kafka kafka) throws MissingException {
        String username = data.getOrDefault("username", "").strip();
        if (kafka.sasl() != null && (username.isEmpty() || password().isEmpty())) {
            throw invalidSecretError("must have a username and a password for SASL");
        }
        return new KafkaSecurity(kafka.tls() ? tls() : null, kafka.sasl(), username, password());
    }

    RedisServer toRedisServer(Trigger trigger) throws MissingException {
        URI url = RedisServer.parseUrl(Objects.requireNonNull(trigger.url()));
        return new RedisServer(
                new Endpoint(url, Map.of(), tls()),
                data.getOrDefault("username", "").strip(),
                password());
    }

    private Endpoint.Tls tls() throws MissingException {
        if (data.containsKey("tls.crt") != data.containsKey("tls.key")) {
            throw invalidSecretError("must have both tls.crt and tls.key, or neither");
        }
        return new Endpoint.Tls(data.get("ca.crt"), data.get("tls.crt"), data.get("tls.key"));
    }

    private String password() {
        return data.getOrDefault("password", "").replaceFirst("\r?\n$", "");
    }

    private Map<String, String> buildHeaders(Trigger trigger) throws MissingException {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(Objects.requireNonNullElse(trigger.headers(), Map.of()));
        data.forEach((key, value) -> {
            if (key.startsWith(HEADER_KEY_PREFIX)) {
                headers.put(key.substring(HEADER_KEY_PREFIX.length()), value.strip());
            }
        });
        String token = data.get("token");
        String user = data.get("username");
        if (token != null && user != null) {
            throw invalidSecretError("must have either token or username, not both");
        } else if (token != null) {
            headers.put("Authorization", "Bearer " + token.strip());
        } else if (user != null) {
            headers.put("Authorization", Endpoint.basicAuthorization(user.strip(), password()));
        }
        try {
            headers.forEach(Endpoint::checkHeader);
        } catch (IllegalArgumentException e) {
            throw invalidSecretError("is invalid: " + e.getMessage());
        }
        return headers;
    }

    private MissingException invalidSecretError(String problem) {
        return new MissingException("Secret " + secretName + " " + problem);
    }
}
