package io.davit.registry.subresource;

import io.davit.kinds.codec.KindCodec;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.subresource.TokenGrant.BoundObject;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.StrictDecoding;
import io.davit.registry.write.WriteOptions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code token} subresource, which issues service account tokens.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/kubernetes-api/authentication-resources/token-request-v1/">TokenRequest</a>
 */
public final class TokenSubresource {

    /** The default audience: this API server. */
    public static final String API_SERVER_AUDIENCE = "https://kubernetes.default.svc";

    private static final GroupVersionKind KIND = new GroupVersionKind("authentication.k8s.io", "v1", "TokenRequest");
    private static final GroupResource TOKEN_REQUEST_RESOURCE = new GroupResource(KIND.group(), KIND.kind());
    private static final FieldPath EXPIRATION_SECONDS_PATH = FieldPath.of("spec", "expirationSeconds");
    private static final Map<String, String> RESOURCE_BY_BINDABLE_KIND =
            Map.of("Pod", "pods", "Secret", "secrets", "Node", "nodes");

    private static final long MIN_EXPIRATION_SECONDS = 600;
    private static final long MAX_EXPIRATION_SECONDS = 1L << 32;
    private static final long DEFAULT_EXPIRATION_SECONDS = 3600;

    /* The expiration that admission requests for pods. Such a token stays valid for a year, for programs that read it
    only once; the kubelet rotates it after an hour. */
    private static final long POD_TOKEN_EXPIRATION_SECONDS = 3607;
    private static final Duration EXTENDED_EXPIRATION = Duration.ofDays(365);

    private final AdmissionChain admissionChain;
    private final Catalog catalog;
    private final TokenGrant.Issuer issuer;
    private final Clock clock;

    public TokenSubresource(AdmissionChain admissionChain, Catalog catalog, TokenGrant.Issuer issuer, Clock clock) {
        this.admissionChain = admissionChain;
        this.catalog = catalog;
        this.issuer = issuer;
        this.clock = clock;
    }

    /** Returns the TokenRequest with a token in its status. A dry run also issues a token, as in upstream. */
    public ObjectNode create(ResourceTarget account, Body body, WriteOptions options) {
        var decoded = body.decode(requireCodec());
        StrictDecoding.reportErrors(
                KIND, new Decoded(decoded.object(), decoded.warnings(), decoded.strictErrorMessage()), options);
        ObjectNode request = decoded.object();
        Meta meta = Meta.of(request);
        BodyNamespace.requireMatchesUrl(account, request);
        meta.node().removeIf(field -> field.isContainer() && field.isEmpty());
        Attributes attributes = options.attributes(Operation.CREATE, account, request, null);
        admissionChain.admit(attributes);
        BoundObject serviceAccount = resolveServiceAccount(account, meta);
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        meta.name(account.name());
        meta.namespace(account.namespace());
        meta.set("uid", serviceAccount.uid());
        meta.set("creationTimestamp", now.toString());
        ObjectNode spec = applySpecDefaults(request);
        admissionChain.validate(attributes);
        String id = UUID.randomUUID().toString();
        request.set("status", issueTokenAndBuildStatus(id, account, serviceAccount, spec, now));
        options.annotate().accept("authentication.kubernetes.io/issued-credential-id", "JTI=" + id);
        return request;
    }

    private BoundObject resolveServiceAccount(ResourceTarget account, Meta requested) {
        if (!requested.name().isEmpty() && !requested.name().equals(account.name())) {
            FieldErrors errors = new FieldErrors();
            errors.invalid(
                    FieldPath.of("metadata", "name"),
                    requested.name(),
                    "must match the service account name if specified");
            throw ApiException.invalid(KIND.group(), KIND.kind(), account.name(), errors.causes());
        }
        CachedObject cached = account.servedVersion().storage().cache().get(account.key());
        if (cached == null) {
            throw ApiException.notFound(account.groupResource(), account.name());
        }
        String uid = Meta.of(cached.tree()).uid();
        if (!requested.uid().isEmpty() && !requested.uid().equals(uid)) {
            throw ApiException.conflict(
                    TOKEN_REQUEST_RESOURCE,
                    account.name(),
                    "the UID in the token request (" + requested.uid()
                            + ") does not match the UID of the service account (" + uid + ")");
        }
        return new BoundObject(account.name(), uid);
    }

    /** Returns the spec with defaults applied. */
    private static ObjectNode applySpecDefaults(ObjectNode request) {
        JsonNode requested = request.path("spec");
        JsonNode seconds = requested.path("expirationSeconds");
        ObjectNode spec = Json.object();
        if (requested.path("audiences").isEmpty()) {
            spec.putArray("audiences").add(API_SERVER_AUDIENCE);
        } else {
            spec.set("audiences", requested.path("audiences"));
        }
        spec.put("expirationSeconds", seconds.isNumber() ? seconds.asLong() : DEFAULT_EXPIRATION_SECONDS);
        JsonNode bound = requested.get("boundObjectRef");
        spec.set("boundObjectRef", bound == null ? NullNode.getInstance() : bound);
        request.set("spec", spec);
        validateExpiration(spec.path("expirationSeconds").asLong());
        return spec;
    }

    private static void validateExpiration(long seconds) {
        FieldErrors errors = new FieldErrors();
        if (seconds < MIN_EXPIRATION_SECONDS) {
            errors.invalid(EXPIRATION_SECONDS_PATH, seconds, "may not specify a duration less than 10 minutes");
        }
        if (seconds > MAX_EXPIRATION_SECONDS) {
            errors.invalid(EXPIRATION_SECONDS_PATH, seconds, "may not specify a duration larger than 2^32 seconds");
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(KIND.group(), KIND.kind(), "", errors.causes());
        }
    }

    private ObjectNode issueTokenAndBuildStatus(
            String id, ResourceTarget account, BoundObject serviceAccount, ObjectNode spec, Instant now) {
        Map<String, BoundObject> bound = resolveBoundObjects(account, spec.path("boundObjectRef"));
        List<String> audiences = new ArrayList<>();
        spec.path("audiences").forEach(each -> audiences.add(each.asString("")));
        long seconds = spec.path("expirationSeconds").asLong();
        boolean extended = bound.containsKey("pod")
                && seconds == POD_TOKEN_EXPIRATION_SECONDS
                && audiences.equals(List.of(API_SERVER_AUDIENCE));
        Duration requested = Duration.ofSeconds(seconds);
        String token = issuer.issue(new TokenGrant(
                id,
                account.namespace(),
                serviceAccount,
                bound,
                audiences,
                now,
                extended ? EXTENDED_EXPIRATION : requested,
                extended ? requested : Duration.ZERO));
        return Json.object()
                .put("token", token)
                .put("expirationTimestamp", now.plus(requested).toString());
    }

    /** Resolves the bound object and, for a pod, its node. */
    private Map<String, BoundObject> resolveBoundObjects(ResourceTarget account, JsonNode reference) {
        if (!reference.isObject()) {
            return Map.of();
        }
        String version = reference.path("apiVersion").asString("");
        String kind = reference.path("kind").asString("");
        String resource = version.indexOf('/') < 0 ? RESOURCE_BY_BINDABLE_KIND.get(kind) : null;
        if (resource == null) {
            throw ApiException.badRequest("cannot bind token to object of type " + formatKind(version, kind));
        }
        String name = reference.path("name").asString("");
        if (name.isEmpty()) {
            throw ApiException.badRequest("Name parameter required.");
        }
        ObjectNode object = findCoreObject(resource, account.namespace(), name);
        if (object == null) {
            throw ApiException.notFound(new GroupResource("", resource), name);
        }
        Map<String, BoundObject> bound = new LinkedHashMap<>();
        if (kind.equals("Pod")) {
            requireMatchingServiceAccount(object, account.name());
            String node = object.path("spec").path("nodeName").asString("");
            if (!node.isEmpty()) {
                ObjectNode found = findCoreObject("nodes", "", node);
                bound.put(
                        "node",
                        new BoundObject(
                                node, found == null ? "" : Meta.of(found).uid()));
            }
        }
        String uid = Meta.of(object).uid();
        String expected = reference.path("uid").asString("");
        if (!expected.isEmpty() && !expected.equals(uid)) {
            throw ApiException.conflict(
                    new GroupResource("", kind),
                    name,
                    "the UID in the bound object reference (" + expected
                            + ") does not match the UID in record. The object might have been deleted and then recreated");
        }
        bound.put(resource.substring(0, resource.length() - 1), new BoundObject(name, uid));
        return bound;
    }

    private static void requireMatchingServiceAccount(ObjectNode pod, String account) {
        if (!pod.path("spec").path("serviceAccountName").asString("").equals(account)) {
            throw ApiException.badRequest("cannot bind token for serviceaccount " + Json.quote(account)
                    + " to pod running with different serviceaccount name.");
        }
    }

    private @Nullable ObjectNode findCoreObject(String resource, String namespace, String name) {
        CachedObject cached = catalog.get(
                new GroupVersionResource("", "v1", resource), resource.equals("nodes") ? "" : namespace, name);
        return cached == null ? null : cached.tree();
    }

    /** As Go prints a GroupVersionKind. */
    private static String formatKind(String version, String kind) {
        return (version.contains("/") ? version : "/" + version) + ", Kind=" + kind;
    }

    private static KindCodec requireCodec() {
        KindCodec codec = KindCodec.forKind(KIND);
        if (codec == null) {
            throw new IllegalStateException("no types for " + KIND);
        }
        return codec;
    }
}
