package io.davit.apiserver.negotiation;

import io.davit.apiserver.request.Query;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Negotiates the response format of a request.
 *
 * @param accept the {@code Accept} header, empty when there is none
 * @param userAgent the {@code User-Agent} header, empty when there is none
 * @param query the query, for the {@code pretty} parameter
 * @param supportsProtobuf whether the resource's objects support protobuf
 * @see <a
 *     href="https://kubernetes.io/docs/reference/using-api/api-concepts/#alternate-representations-of-resources">API
 *     concepts, alternate representations</a>
 */
public record ContentNegotiator(String accept, String userAgent, Query query, boolean supportsProtobuf) {

    private static final List<String> INTERACTIVE_USER_AGENTS = List.of("curl", "Wget", "Mozilla/5.0");
    private static final String NOT_ACCEPTABLE_PREFIX = "only the following media types are accepted: ";

    public ContentNegotiator(String accept, String userAgent, Query query) {
        this(accept, userAgent, query, true);
    }

    /** Returns a copy for a resource without protobuf support. Metadata and errors still support protobuf. */
    public ContentNegotiator withoutProtobuf() {
        return new ContentNegotiator(accept, userAgent, query, false);
    }

    private enum ResponseKind {
        PLAIN,
        RESOURCE,
        DISCOVERY
    }

    /** Negotiates the format of an object or list: any encoding, and the {@code meta.k8s.io} transformations. */
    public NegotiatedFormat resourceFormat() {
        NegotiatedFormat selected = negotiate(ResponseKind.RESOURCE);
        if (selected == null) {
            throw notAcceptable();
        }
        return selected;
    }

    /** Negotiates the format of a watch: like {@link #resourceFormat}, but only encodings that support framing. */
    public NegotiatedFormat watchFormat() {
        NegotiatedFormat selected = resourceFormat();
        if (!selected.encoding().supportsStreaming()) {
            throw new ApiException(
                    Reason.NOT_ACCEPTABLE,
                    NOT_ACCEPTABLE_PREFIX
                            + "application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch");
        }
        return selected;
    }

    /** Negotiates the format of a document without transformations, such as discovery. */
    public NegotiatedFormat untransformedFormat() {
        NegotiatedFormat selected = negotiate(ResponseKind.PLAIN);
        if (selected == null) {
            throw notAcceptable();
        }
        return selected;
    }

    /** Negotiates the format of an error: the requested one if it has no transformation, otherwise indented JSON. */
    public NegotiatedFormat errorFormat() {
        NegotiatedFormat selected = negotiate(ResponseKind.PLAIN);
        return selected == null ? new NegotiatedFormat(Encoding.JSON, Transform.NONE, true) : selected;
    }

    /** Negotiates the format of aggregated discovery. Returns null if the client accepts no supported version. */
    public @Nullable NegotiatedFormat aggregatedDiscoveryFormat() {
        return accept.isEmpty() ? null : negotiate(ResponseKind.DISCOVERY);
    }

    /**
     * Rejects a request whose {@code Accept} header matches none of the types that a built-in path produces. Parameters
     * are ignored.
     */
    public void requireAcceptable(List<String> produced) {
        if (accept.isEmpty() || produced.contains(accept)) {
            return;
        }
        for (String clause : accept.split(",")) {
            int semicolon = clause.indexOf(';');
            String type = (semicolon < 0 ? clause : clause.substring(0, semicolon)).strip();
            if (type.equals("*/*") || produced.contains("*/*") || produced.contains(type)) {
                return;
            }
        }
        throw new ApiException(
                Reason.NOT_ACCEPTABLE,
                "406: Not Acceptable\n\nAvailable representations: " + String.join(", ", produced),
                MediaTypes.EMPTY_DETAILS);
    }

    private @Nullable NegotiatedFormat negotiate(ResponseKind responseKind) {
        // fast path for the most common headers
        if (accept.isEmpty() || responseKind != ResponseKind.DISCOVERY && accept.equals(Encoding.JSON.mediaType())) {
            return new NegotiatedFormat(Encoding.JSON, Transform.NONE, isPretty());
        }
        for (AcceptClause clause : AcceptClause.parse(accept)) {
            for (Encoding encoding : Encoding.values()) {
                Transform transform = clause.matches(encoding) ? transformFor(clause, encoding, responseKind) : null;
                if (transform != null) {
                    boolean pretty =
                            isPretty() || "1".equals(clause.parameters().get("pretty"));
                    return new NegotiatedFormat(encoding, transform, pretty);
                }
            }
        }
        return null;
    }

    /** Returns the transformation that the clause requests, or null if it is unsupported. */
    private @Nullable Transform transformFor(AcceptClause clause, Encoding encoding, ResponseKind responseKind) {
        String kind = clause.parameters().get("as");
        String group = clause.parameters().getOrDefault("g", "");
        String version = clause.parameters().getOrDefault("v", "");
        String stream = clause.parameters().getOrDefault("stream", "");
        String serverVersion = clause.parameters().getOrDefault("sv", "");
        if (!serverVersion.isEmpty() && !(responseKind == ResponseKind.RESOURCE && serverVersion.equals("v1"))
                || !stream.isEmpty() && !(encoding.supportsStreaming() && stream.equals("watch"))) {
            return null;
        }
        boolean requestsTransform = kind != null || !group.isEmpty() || !version.isEmpty();
        return switch (responseKind) {
            case PLAIN -> requestsTransform ? null : Transform.NONE;
            case DISCOVERY ->
                "APIGroupDiscoveryList".equals(kind) && group.equals("apidiscovery.k8s.io") && version.equals("v2")
                        ? Transform.NONE
                        : null;
            case RESOURCE -> {
                if (requestsTransform) {
                    yield metaGroupTransform(kind, group, version, encoding);
                }
                yield encoding == Encoding.PROTOBUF && !supportsProtobuf ? null : Transform.NONE;
            }
        };
    }

    private static @Nullable Transform metaGroupTransform(
            @Nullable String kind, String group, String version, Encoding encoding) {
        if (kind == null || !group.equals("meta.k8s.io") || !version.equals("v1") && !version.equals("v1beta1")) {
            return null;
        }
        return switch (kind) {
            case "Table" -> encoding == Encoding.PROTOBUF ? null : new Transform.Table(version);
            case "PartialObjectMetadata" -> new Transform.Metadata(version);
            case "PartialObjectMetadataList" -> new Transform.MetadataList(version);
            default -> null;
        };
    }

    private boolean isPretty() {
        String requested = query.firstValue("pretty");
        if (!requested.isEmpty()) {
            return List.of("1", "t", "T", "true", "TRUE", "True").contains(requested);
        }
        for (String agent : INTERACTIVE_USER_AGENTS) {
            if (userAgent.startsWith(agent)) {
                return true;
            }
        }
        return false;
    }

    private static ApiException notAcceptable() {
        return new ApiException(Reason.NOT_ACCEPTABLE, NOT_ACCEPTABLE_PREFIX + MediaTypes.OBJECT_MEDIA_TYPES_CSV);
    }
}
