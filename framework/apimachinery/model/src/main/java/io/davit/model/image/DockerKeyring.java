package io.davit.model.image;

import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The registry credentials of some pull secrets. Not thread-safe.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/containers/images/#config-json">Interpretation of config.json</a>
 */
public final class DockerKeyring {

    private final List<Entry> entries = new ArrayList<>();

    /** A login for a registry. Fields that are not set are empty. */
    public record Credential(String username, String password, String identityToken) {

        /** Omits the secrets. */
        @Override
        public String toString() {
            return "Credential[" + username + "]";
        }
    }

    /** @param path a prefix of repositories that ends with a slash, or empty */
    private record Entry(String host, String path, Credential credential) {}

    /**
     * Adds the credentials of a Secret.
     *
     * @param data returns the Base64 value for a key of the Secret, or the empty string
     * @return false if the Secret is malformed; the cause is dropped, because it would quote the Secret
     */
    public boolean add(UnaryOperator<String> data) {
        try {
            String legacy = data.apply(".dockercfg");
            JsonNode auths = legacy.isEmpty()
                    ? decodeJson(data.apply(".dockerconfigjson")).path("auths")
                    : decodeJson(legacy);
            entries.addAll(auths.propertyStream()
                    .map(each -> parseEntry(each.getKey(), each.getValue()))
                    .toList());
            return true;
        } catch (JacksonException | IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the credentials to try: the most specific first, and otherwise in the order of the Secrets. */
    public List<Credential> lookup(ImageReference image) {
        ImageReference normalized = image.normalized();
        return entries.stream()
                .filter(each -> matchesHost(each.host, normalized.registry())
                        && (normalized.repository() + "/").startsWith(each.path))
                .sorted(Comparator.comparing(Entry::host)
                        .thenComparing(Entry::path)
                        .reversed())
                .map(Entry::credential)
                .distinct()
                .toList();
    }

    private static JsonNode decodeJson(String base64) {
        return Json.mapper().readTree(Base64.getMimeDecoder().decode(base64));
    }

    private static Entry parseEntry(String url, JsonNode login) {
        String[] scope = (url.replaceFirst("^https?://", "").replaceFirst("(/v[12])?/?$", "") + "/").split("/", 2);
        byte[] auth = Base64.getMimeDecoder().decode(login.path("auth").asString(""));
        String[] pair = new String(auth, StandardCharsets.UTF_8).split(":", 2);
        String token = login.path("identitytoken").asString("");
        // Next to a token, auth holds only a placeholder for the user, which a runtime would prefer to the token.
        boolean usesAuth = pair.length == 2 && (token.isEmpty() || !pair[1].isEmpty());
        return new Entry(
                ImageReference.normalizedRegistry(scope[0]),
                scope[1],
                usesAuth
                        ? new Credential(pair[0], pair[1], token)
                        : new Credential(
                                login.path("username").asString(""),
                                login.path("password").asString(""),
                                token));
    }

    /** A wildcard matches within one label of the host name. The port must be the same. */
    private static boolean matchesHost(String pattern, String host) {
        String[] globs = pattern.split("\\.|(?=:)", -1);
        String[] labels = host.split("\\.|(?=:)", -1);
        return globs.length == labels.length
                && IntStream.range(0, globs.length).allMatch(i -> matchesLabel(globs[i], labels[i]));
    }

    private static boolean matchesLabel(String glob, String label) {
        String[] parts = glob.split("\\*", -1);
        if (parts.length == 1 || label.startsWith(":")) {
            return glob.equals(label);
        }
        int end = 0;
        for (String part : parts) {
            int start = label.indexOf(part, end);
            if (start < 0) {
                return false;
            }
            end = start + part.length();
        }
        return label.startsWith(parts[0]) && label.endsWith(parts[parts.length - 1]);
    }
}
