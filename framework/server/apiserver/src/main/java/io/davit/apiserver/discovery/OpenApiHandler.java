package io.davit.apiserver.discovery;

import io.davit.apiserver.negotiation.OpenApiFormat;
import io.davit.apiserver.request.Query;
import io.davit.kinds.openapi.OpenApi;
import io.davit.kinds.openapi.OpenApiDocument;
import io.davit.model.json.Json;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves {@code /openapi/v2}, {@code /openapi/v3} and its subpaths. A document's hash is its {@code ETag}. A request
 * with an outdated hash is redirected to the current one.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/kubernetes-api/#openapi-interface-definition">OpenAPI
 *     interface definition</a>
 */
public final class OpenApiHandler {

    public static final String V2_PATH = "/openapi/v2";
    private static final String V3_PATH = "/openapi/v3";
    private static final String JSON_MEDIA_TYPE = "application/json";
    private static final byte[] EMPTY_BODY = new byte[0];
    private static final DateTimeFormatter HTTP_DATE_FORMAT =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'UTC'", Locale.ROOT);

    private OpenApiHandler() {}

    /**
     * Returns the response for {@code /openapi/v3} or a subpath, or null for any other path. {@link #serveV2} serves {@code
     * /openapi/v2}.
     *
     * @param extensionUrls the URLs of the extension servers' documents, by their names in the index
     * @param accept the {@code Accept} header, or empty
     * @param ifNoneMatch the {@code If-None-Match} header, or empty
     * @param now the start of the cache lifetime of a document that is requested by hash
     */
    public static @Nullable DocumentResponse handle(
            OpenApi documents,
            Map<String, String> extensionUrls,
            String path,
            Query query,
            String accept,
            String ifNoneMatch,
            Instant now) {
        if (path.equals(V3_PATH)) {
            return DocumentResponse.of(200, "text/plain; charset=utf-8", rootDocument(documents, extensionUrls));
        }
        if (!path.startsWith(V3_PATH + "/")) {
            return null;
        }
        String name = path.substring(V3_PATH.length() + 1);
        String hash = documents.v3Hash(name);
        if (hash == null) {
            return DocumentResponse.of(404, "", EMPTY_BODY);
        }
        String requestedHash = query.firstValue("hash");
        if (!requestedHash.isEmpty() && !requestedHash.equals(hash)) {
            Map<String, String> headers =
                    Map.of("Location", path + "?hash=" + hash, "ETag", toEtag(hash), "Vary", "Accept");
            return new DocumentResponse(301, JSON_MEDIA_TYPE, EMPTY_BODY, headers);
        }
        OpenApiDocument document = documents.v3Document(name);
        return document == null
                ? DocumentResponse.of(404, "", EMPTY_BODY)
                : serveDocument(
                        document,
                        "v3",
                        accept,
                        ifNoneMatch,
                        requestedHash.isEmpty() ? Map.of() : immutableCacheHeaders(now));
    }

    /** Serves the given document as {@code /openapi/v2}. */
    public static DocumentResponse serveV2(OpenApiDocument document, String accept, String ifNoneMatch) {
        return serveDocument(document, "v2", accept, ifNoneMatch, Map.of());
    }

    private static byte[] rootDocument(OpenApi documents, Map<String, String> extensionUrls) {
        if (extensionUrls.isEmpty()) {
            return documents.v3Index();
        }
        ObjectNode root = (ObjectNode) Json.parse(documents.v3Index());
        extensionUrls.forEach(
                (name, url) -> root.withObjectProperty("paths").putObject(name).put("serverRelativeURL", url));
        return Json.bytes(root);
    }

    private static DocumentResponse serveDocument(
            OpenApiDocument document, String version, String accept, String ifNoneMatch, Map<String, String> caching) {
        OpenApiFormat format = OpenApiFormat.negotiate(accept, version);
        if (format == null) {
            return new DocumentResponse(406, "", EMPTY_BODY, Map.of("Vary", "Accept"));
        }
        String tag = toEtag(document.hash());
        Map<String, String> headers = new LinkedHashMap<>(caching);
        headers.put("ETag", tag);
        headers.put("Vary", "Accept");
        List<String> clientEtags = List.of(ifNoneMatch.split(", *"));
        boolean notModified =
                clientEtags.contains("*") || clientEtags.contains(tag) || clientEtags.contains("W/" + tag);
        if (notModified) {
            return new DocumentResponse(304, "", EMPTY_BODY, headers);
        }
        byte[] body = format == OpenApiFormat.JSON ? document.json() : document.protobuf();
        return new DocumentResponse(200, format.contentType(version), body, headers);
    }

    private static String toEtag(String hash) {
        return "\"" + hash + "\"";
    }

    /**
     * Returns the cache headers for a document that is requested by hash, which is immutable. Client caches rely on
     * {@code Expires}.
     */
    private static Map<String, String> immutableCacheHeaders(Instant now) {
        String inAYear = HTTP_DATE_FORMAT.format(now.atOffset(ZoneOffset.UTC).plusYears(1));
        return Map.of("Cache-Control", "public, immutable", "Expires", inAYear);
    }
}
