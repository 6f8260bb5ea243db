package io.davit.apiserver.security;

import io.davit.apiserver.webhook.ReviewClient;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Authenticates bearer tokens by sending a {@code TokenReview} to a webhook.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#webhook-token-authentication">Webhook
 *     Token Authentication</a>
 */
public final class WebhookTokenAuthenticator implements Authenticator, AutoCloseable {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final String apiVersion;
    private final ReviewClient client;

    /**
     * @param apiVersion the version of {@code authentication.k8s.io} that the webhook accepts
     */
    public WebhookTokenAuthenticator(WebhookTarget target, String apiVersion) {
        this.apiVersion = "authentication.k8s.io/" + apiVersion;
        this.client = new ReviewClient(target, REQUEST_TIMEOUT);
    }

    @Override
    public boolean waits(Credentials credentials) {
        return !credentials.token().isEmpty();
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        if (credentials.token().isEmpty()) {
            return null;
        }
        JsonNode status = client.fetchStatus(buildReview(credentials));
        JsonNode user = status.path("user");
        String name = user.path("username").asString("");
        if (!status.path("authenticated").asBoolean(false) || name.isEmpty()) {
            return null;
        }
        Map<String, List<String>> extra = new TreeMap<>();
        user.path("extra").properties().forEach(each -> extra.put(each.getKey(), toStrings(each.getValue())));
        Caller caller = new Caller(name, user.path("uid").asString(""), toStrings(user.path("groups")), extra);
        List<String> audiences = toStrings(status.path("audiences"));
        return audiences.isEmpty() ? Identity.of(caller) : new Identity(caller, audiences);
    }

    @Override
    public void close() {
        client.close();
    }

    private ObjectNode buildReview(Credentials credentials) {
        ObjectNode review = Json.object().put("apiVersion", apiVersion).put("kind", "TokenReview");
        ObjectNode spec = review.putObject("spec").put("token", credentials.token());
        ArrayNode audiences = spec.putArray("audiences");
        credentials.audiences().forEach(audiences::add);
        return review;
    }

    private static List<String> toStrings(JsonNode list) {
        List<String> strings = new ArrayList<>();
        list.forEach(each -> strings.add(each.asString("")));
        return strings;
    }
}
