package io.davit.apiserver.discovery;

import io.davit.apiserver.negotiation.ContentNegotiator;
import io.davit.apiserver.negotiation.Encoding;
import io.davit.apiserver.negotiation.MediaTypes;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import io.davit.apiserver.negotiation.Transform;
import io.davit.apiserver.status.Statuses;
import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves the discovery paths: the root, {@code /version}, {@code /api}, {@code /apis}, groups and group versions. */
public final class DiscoveryHandler {

    private static final String AGGREGATED_MEDIA_PARAMETERS = ";g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
    private static final NegotiatedFormat PRETTY_JSON_FORMAT =
            new NegotiatedFormat(Encoding.JSON, Transform.NONE, true);

    private final Discovery discovery;
    private final Collection<String> additionalRootPaths;
    private volatile byte @Nullable [] cachedAggregatedCoreJson;
    private volatile byte @Nullable [] cachedAggregatedGroupsJson;

    /**
     * @param additionalRootPaths the paths that the root lists in addition to discovery
     */
    public DiscoveryHandler(Discovery discovery, Collection<String> additionalRootPaths) {
        this.discovery = discovery;
        this.additionalRootPaths = List.copyOf(additionalRootPaths);
    }

    /**
     * Returns the response for a decoded path, or null for an unknown path, which gets {@link Statuses#PAGE_NOT_FOUND_BODY}.
     *
     * @param serverAddress the host and port that the client used
     * @param ifNoneMatch the {@code If-None-Match} header, or empty
     */
    public @Nullable DocumentResponse handle(
            String method, String path, ContentNegotiator negotiation, String serverAddress, String ifNoneMatch) {
        if (path.equals("/") || path.equals("/index.html")) {
            return handleRoot();
        }
        if (path.equals("/version") || path.equals("/version/")) {
            requireGet(method);
            negotiation.requireAcceptable(List.of(Encoding.JSON.mediaType()));
            return DocumentResponse.of(
                    200,
                    PRETTY_JSON_FORMAT.contentType(),
                    ResponseSerializer.serialize(ServerVersion.document(), PRETTY_JSON_FORMAT));
        }
        if (path.startsWith("/version/")) {
            throw Statuses.pathNotFound();
        }
        if (path.equals("/api") || path.equals("/api/")) {
            requireGet(method);
            negotiation.requireAcceptable(MediaTypes.OBJECT_MEDIA_TYPES);
            return aggregatedResponse(
                    negotiation,
                    ifNoneMatch,
                    this::aggregatedCoreJson,
                    () -> discovery.coreVersionsDocument(serverAddress));
        }
        if (path.startsWith("/api/")) {
            return handleResources(method, negotiation, pathSegments(path), true);
        }
        if (path.equals("/apis") || path.equals("/apis/")) {
            return aggregatedResponse(
                    negotiation, ifNoneMatch, this::aggregatedGroupsJson, discovery::groupListDocument);
        }
        return path.startsWith("/apis/") ? handleGroup(method, negotiation, pathSegments(path)) : null;
    }

    private @Nullable DocumentResponse handleGroup(String method, ContentNegotiator negotiation, List<String> parts) {
        String name = parts.size() > 1 ? parts.get(1) : "";
        ObjectNode group = discovery.groupDocument(name);
        if (group == null) {
            return null;
        }
        if (parts.size() > 2) {
            return handleResources(method, negotiation, parts, false);
        }
        return legacyResponse(negotiation, group);
    }

    private @Nullable DocumentResponse handleResources(
            String method, ContentNegotiator negotiation, List<String> parts, boolean isCore) {
        GroupVersion version = new GroupVersion(
                isCore ? "" : parts.get(1), parts.size() > (isCore ? 1 : 2) ? parts.get(isCore ? 1 : 2) : "");
        ObjectNode document = parts.size() == (isCore ? 2 : 3) ? discovery.resourceListDocument(version) : null;
        if (document == null) {
            if (discovery.isCustomGroup(version.group())) {
                return null;
            }
            throw Statuses.pathNotFound();
        }
        checkBuiltInRoute(method, negotiation, version.group());
        return legacyResponse(negotiation, document);
    }

    /**
     * Applies the checks of upstream's router to built-in group versions. Custom group versions and all groups accept
     * any method.
     */
    private void checkBuiltInRoute(String method, ContentNegotiator negotiation, String group) {
        if (!discovery.isCustomGroup(group)) {
            requireGet(method);
            negotiation.requireAcceptable(MediaTypes.OBJECT_MEDIA_TYPES);
        }
    }

    private static void requireGet(String method) {
        if (!method.equals("GET")) {
            throw Statuses.methodNotAllowed();
        }
    }

    private static DocumentResponse legacyResponse(ContentNegotiator negotiation, ObjectNode document) {
        NegotiatedFormat format = negotiation.untransformedFormat();
        return DocumentResponse.of(200, format.contentType(), ResponseSerializer.serialize(document, format));
    }

    private static DocumentResponse aggregatedResponse(
            ContentNegotiator negotiation,
            String ifNoneMatch,
            Supplier<byte[]> aggregated,
            Supplier<ObjectNode> legacyDocument) {
        NegotiatedFormat format = negotiation.aggregatedDiscoveryFormat();
        if (format == null) {
            return legacyResponse(negotiation, legacyDocument.get());
        }
        byte[] json = aggregated.get();
        String tag = "\"" + HexFormat.of().withUpperCase().formatHex(StorageVersionHash.digest("SHA-512", json)) + "\"";
        Map<String, String> headers = Map.of("ETag", tag, "Vary", "Accept", "Cache-Control", "public");
        if (ifNoneMatch.equals(tag)) {
            return new DocumentResponse(304, "", new byte[0], headers);
        }
        byte[] body = format.encoding() == Encoding.JSON && !format.pretty()
                ? ResponseSerializer.appendNewline(json)
                : ResponseSerializer.serialize(Json.parse(json), format);
        return new DocumentResponse(200, format.contentType() + AGGREGATED_MEDIA_PARAMETERS, body, headers);
    }

    private byte[] aggregatedCoreJson() {
        byte[] bytes = cachedAggregatedCoreJson;
        if (bytes == null) {
            bytes = Json.bytes(discovery.aggregatedCoreDocument());
            cachedAggregatedCoreJson = bytes;
        }
        return bytes;
    }

    private byte[] aggregatedGroupsJson() {
        byte[] bytes = cachedAggregatedGroupsJson;
        if (bytes == null) {
            bytes = Json.bytes(discovery.aggregatedGroupsDocument());
            cachedAggregatedGroupsJson = bytes;
        }
        return bytes;
    }

    private DocumentResponse handleRoot() {
        TreeSet<String> paths = new TreeSet<>(discovery.paths());
        paths.addAll(additionalRootPaths);
        ObjectNode document = Json.object();
        ArrayNode list = document.putArray("paths");
        paths.forEach(list::add);
        return DocumentResponse.of(
                200, PRETTY_JSON_FORMAT.contentType(), ResponseSerializer.serialize(document, PRETTY_JSON_FORMAT));
    }

    /** Splits a path into segments, ignoring trailing slashes. */
    private static List<String> pathSegments(String path) {
        int end = path.length();
        while (end > 1 && path.charAt(end - 1) == '/') {
            end--;
        }
        return new ArrayList<>(List.of(path.substring(1, end).split("/", -1)));
    }
}
