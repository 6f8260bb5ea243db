package io.davit.admission.registry;

import com.google.common.hash.Hashing;
import io.davit.model.image.ImageReference;
import io.davit.model.json.Json;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A short session with the repository of one image, which logs in when the registry asks for it. Not thread-safe.
 *
 * @see <a href="https://github.com/opencontainers/distribution-spec/blob/main/spec.md">OCI Distribution Specification</a>
 */
public final class ImageRepository {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Pattern DIGEST_PATTERN = Pattern.compile("sha256:[0-9a-f]{64}");
    private static final Pattern CHALLENGE_PARAMETER_PATTERN = Pattern.compile("(realm|service)=\"([^\"]*)\"");

    private final RegistryTransport transport;
    private final ImageReference image;
    private final Credentials credentials;
    private final long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
    private final Authorization authorization;
    private final Map<String, Future<HttpResponse<byte[]>>> prefetched = new HashMap<>();
    private boolean hasLoggedIn;

    /** Provides the {@code Authorization} headers with which to try to log in. */
    public interface Credentials {
        List<String> get() throws RegistryException;
    }

    /** The {@code Authorization} header that last worked. Sessions with the same repository and credentials may share it. */
    public static final class Authorization {
        private volatile String header = "";
    }

    public ImageRepository(
            RegistryTransport transport, ImageReference image, Credentials credentials, Authorization authorization) {
        this.authorization = authorization;
        this.transport = transport;
        this.image = image;
        this.credentials = credentials;
    }

    /** Returns the image's digest, which for a multi-platform image is that of its index. */
    public String resolveDigest() throws RegistryException {
        if (image.hasDigest()) {
            return image.version();
        }
        String path = "manifests/" + image.version();
        Optional<String> reported = requireSuccess(send("HEAD", path))
                .headers()
                .firstValue("Docker-Content-Digest")
                .filter(DIGEST_PATTERN.asMatchPredicate());
        return reported.isPresent()
                ? reported.get()
                : "sha256:"
                        + Hashing.sha256()
                                .hashBytes(requireSuccess(send("GET", path)).body());
    }

    /** Requests a tag and both forms of a digest's referrers in one round trip. A failure is reported when its result is fetched. */
    public void prefetch(String tag, String digest) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String path :
                    List.of("manifests/" + tag, "referrers/" + digest, "manifests/" + digest.replace(':', '-'))) {
                prefetched.put(path, threads.submit(() -> send("GET", path)));
            }
        }
    }

    private HttpResponse<byte[]> get(String path) throws RegistryException {
        Future<HttpResponse<byte[]>> response = prefetched.get(path);
        if (response == null) {
            return send("GET", path);
        }
        if (response.state() == Future.State.FAILED && response.exceptionNow() instanceof RegistryException e) {
            throw e;
        }
        return response.resultNow();
    }

    /** Returns the manifest with a tag, or an empty object if there is none. */
    public JsonNode fetchManifest(String tag) throws RegistryException {
        HttpResponse<byte[]> response = get("manifests/" + tag);
        return response.statusCode() == HttpURLConnection.HTTP_NOT_FOUND ? Json.object() : parseJson(response);
    }

    public JsonNode fetchManifest(JsonNode descriptor) throws RegistryException {
        return fetchManifest(digestOf(descriptor));
    }

    public byte[] fetchBlob(JsonNode descriptor) throws RegistryException {
        return requireSuccess(send("GET", "blobs/" + digestOf(descriptor))).body();
    }

    /** Returns the descriptors of the manifests that refer to a digest. Registries without that API keep them in a tag. */
    public JsonNode fetchReferrers(String digest) throws RegistryException {
        HttpResponse<byte[]> response = get("referrers/" + digest);
        boolean unsupported = Set.of(400, 404, 405, 406).contains(response.statusCode());
        return (unsupported ? fetchManifest(digest.replace(':', '-')) : parseJson(response)).path("manifests");
    }

    private static String digestOf(JsonNode descriptor) throws RegistryException {
        String digest = descriptor.path("digest").asString("");
        if (!DIGEST_PATTERN.matcher(digest).matches()) {
            throw new RegistryException("the registry returned an invalid digest");
        }
        return digest;
    }

    private HttpResponse<byte[]> send(String method, String path) throws RegistryException {
        String url = transport.allowedRegistries().baseUrl(image.registry()) + "/v2/" + image.repository() + "/" + path;
        String sent = authorization.header;
        HttpResponse<byte[]> response = transport.send(method, url, sent, deadlineNanos);
        if (!requiresLogin(response, url)) {
            return response;
        }
        synchronized (this) {
            if (!hasLoggedIn) {
                // Not every registry repeats its challenge when it rejects an expired token.
                boolean lacksChallenge =
                        !sent.isEmpty() && challengeOf(response).isEmpty();
                response =
                        logIn(method, url, lacksChallenge ? transport.send(method, url, "", deadlineNanos) : response);
                hasLoggedIn = !isDenied(response);
                return response;
            }
        }
        String current = authorization.header;
        return current.equals(sent) ? response : transport.send(method, url, current, deadlineNanos);
    }

    /** The target of a redirect may not ask for the registry's credentials. */
    private static boolean requiresLogin(HttpResponse<?> response, String url) {
        return isDenied(response)
                && response.uri().getAuthority().equals(URI.create(url).getAuthority());
    }

    private static String challengeOf(HttpResponse<?> response) {
        return response.headers().firstValue("WWW-Authenticate").orElse("");
    }

    /** Repeats a request with each login until one is accepted. */
    private HttpResponse<byte[]> logIn(String method, String url, HttpResponse<byte[]> challenged)
            throws RegistryException {
        if (!requiresLogin(challenged, url)) {
            authorization.header = "";
            return challenged;
        }
        String challenge = challengeOf(challenged);
        List<String> logins = new ArrayList<>(credentials.get());
        logins.add("");
        for (String login : logins) {
            String header = challenge.toLowerCase(Locale.ROOT).startsWith("bearer ")
                    ? fetchBearerToken(challenge, login)
                    : login;
            HttpResponse<byte[]> response =
                    header.isEmpty() ? challenged : transport.send(method, url, header, deadlineNanos);
            if (!isDenied(response)) {
                authorization.header = header;
                return response;
            }
        }
        return challenged;
    }

    /** Exchanges a login, which is empty for anonymous access, for a token. Returns an empty string if it is denied. */
    private String fetchBearerToken(String challenge, String login) throws RegistryException {
        Map<String, String> parameters = new HashMap<>();
        CHALLENGE_PARAMETER_PATTERN
                .matcher(challenge)
                .results()
                .forEach(each -> parameters.put(each.group(1), each.group(2)));
        String realm = parameters.getOrDefault("realm", "");
        String url = "%s%sservice=%s&scope=repository:%s:pull"
                .formatted(
                        realm,
                        realm.contains("?") ? "&" : "?",
                        URLEncoder.encode(parameters.getOrDefault("service", ""), StandardCharsets.UTF_8),
                        image.repository());
        HttpResponse<byte[]> response = transport.send("GET", url, login, deadlineNanos);
        if (isDenied(response)) {
            return "";
        }
        JsonNode body = parseJson(response);
        return "Bearer "
                + body.path(body.hasNonNull("token") ? "token" : "access_token").asString("");
    }

    private static boolean isDenied(HttpResponse<?> response) {
        return response.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED
                || response.statusCode() == HttpURLConnection.HTTP_FORBIDDEN;
    }

    private static HttpResponse<byte[]> requireSuccess(HttpResponse<byte[]> response) throws RegistryException {
        if (isDenied(response)) {
            throw new RegistryException(
                    "the registry denied access; check the chart values imageVerification.pullSecrets and podPullSecrets");
        }
        return switch (response.statusCode()) {
            case HttpURLConnection.HTTP_OK -> response;
            case HttpURLConnection.HTTP_NOT_FOUND -> throw new RegistryException("not found in the registry");
            default -> throw new RegistryException("the registry returned HTTP " + response.statusCode());
        };
    }

    private static JsonNode parseJson(HttpResponse<byte[]> response) throws RegistryException {
        try {
            return Json.mapper().readTree(requireSuccess(response).body());
        } catch (JacksonException e) {
            throw new RegistryException("the registry returned invalid JSON");
        }
    }
}
