package io.davit.test.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Determines which object a request modifies. */
final class WriteRequestParser {

    /** API groups for Events, Leases and reviews, whose writes do not affect reconciliation. */
    private static final Set<String> IGNORED_GROUPS =
            Set.of("events.k8s.io", "coordination.k8s.io", "authentication.k8s.io", "authorization.k8s.io");

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    private final KindResolver kindResolver;
    private final String testNamespace;
    private final String target;

    /**
     * @param testNamespace the run's namespace
     * @param target empty for the test's own cluster
     */
    WriteRequestParser(KindResolver kindResolver, String testNamespace, String target) {
        this.target = target;
        this.kindResolver = kindResolver;
        this.testNamespace = testNamespace;
    }

    /** Returns null for a request that is not a relevant write. */
    @Nullable
    Write parse(String method, URI uri, @Nullable String contentType, byte[] body) {
        ApiPath path = ApiPath.parse(uri.getPath());
        boolean dryRun = uri.getQuery() != null && uri.getQuery().contains("dryRun=");
        if (path == null || dryRun || method.equals("GET")) {
            return null;
        }
        String kind = kindResolver.kindFor(path.apiVersion(), path.resource());
        if (IGNORED_GROUPS.contains(path.apiVersion().split("/")[0])
                || (path.apiVersion().equals("v1") && path.resource().equals("events"))) {
            return null;
        }
        String name = path.name().isEmpty() ? parseName(body) : path.name();
        if (method.equals("POST") && kind.equals("Secret") && name.endsWith(ApiProxy.STATE_KEY)) {
            return null;
        }
        return new Write(
                toVerb(method, contentType),
                path.subresource(),
                path.apiVersion(),
                kind,
                path.namespace() == null ? null : normalizeName(path.namespace()),
                normalizeName(name),
                target);
    }

    /** Returns the write with the object name from the response. */
    Write withCreatedName(Write write, byte[] response) {
        if (!write.name().endsWith(Write.ANY_NAME)) {
            return write;
        }
        return new Write(
                write.verb(),
                write.part(),
                write.apiVersion(),
                write.kind(),
                write.namespace(),
                normalizeName(parseName(response)),
                target);
    }

    private static String toVerb(String method, @Nullable String contentType) {
        return switch (method) {
            case "POST" -> "create";
            case "PUT" -> "update";
            case "DELETE" -> "delete";
            default -> contentType != null && contentType.contains("apply-patch") ? "apply" : "patch";
        };
    }

    private static String parseName(byte[] object) {
        try {
            JsonNode metadata = OBJECT_MAPPER.readTree(object).path("metadata");
            return metadata.path("name").asText(metadata.path("generateName").asText() + Write.ANY_NAME);
        } catch (IOException e) {
            return Write.ANY_NAME;
        }
    }

    private String normalizeName(String name) {
        return name.replace(testNamespace, Write.HOME);
    }
}
