package io.davit.kinds.openapi;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Subresource;
import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The OpenAPI documents for a set of resources: one for v2, and one per group version for v3. Documents are built
 * lazily and cached; {@link #withResources} reuses those that a change does not affect.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/kubernetes-api/#openapi-interface-definition">OpenAPI
 *     interface definition</a>
 */
public final class OpenApi {

    /**
     * Increment this whenever the output for the same resources changes, because clients cache documents by hash for a
     * year.
     */
    private static final String FORMAT_VERSION = "3";

    private final List<ResourceDefinition> resources;
    private final Map<String, LazyDocument> v3Documents;
    private volatile @Nullable OpenApiDocument v2Document;

    private OpenApi(List<ResourceDefinition> resources, Map<String, LazyDocument> v3Documents) {
        this.resources = resources;
        this.v3Documents = v3Documents;
    }

    public static OpenApi of(List<ResourceDefinition> resources) {
        return new OpenApi(List.copyOf(resources), buildV3Documents(resources, Map.of()));
    }

    /** Returns the documents for a changed set of resources. */
    public OpenApi withResources(List<ResourceDefinition> newResources) {
        return new OpenApi(List.copyOf(newResources), buildV3Documents(newResources, v3Documents));
    }

    /** Returns the {@code /openapi/v3} index. Each URL has a {@code hash} parameter that changes with its document. */
    public byte[] v3Index() {
        ObjectNode root = Json.object();
        ObjectNode paths = root.putObject("paths");
        v3Documents.forEach((path, part) ->
                paths.putObject(path).put("serverRelativeURL", "/openapi/v3/" + path + "?hash=" + part.hash()));
        return Json.bytes(root);
    }

    /**
     * Returns the v3 document for a path such as {@code api/v1}, {@code apis/apps/v1}, {@code apis/apps}, {@code api},
     * {@code apis} or {@code version}, or null if there is none.
     */
    public @Nullable OpenApiDocument v3Document(String path) {
        LazyDocument part = v3Documents.get(path);
        return part == null ? null : part.document();
    }

    /** Returns a document's hash in {@link #v3Index} without building the document, or null if there is none. */
    public @Nullable String v3Hash(String path) {
        LazyDocument part = v3Documents.get(path);
        return part == null ? null : part.hash();
    }

    /** Returns the {@code /openapi/v2} document. */
    public OpenApiDocument v2Document() {
        OpenApiDocument cached = v2Document;
        if (cached == null) {
            List<ResourceDefinition> builtIn = builtInResources(resources);
            List<GroupVersion> groupVersions = DocumentWriter.groupVersions(builtIn);
            DocumentWriter writer = new DocumentWriter(OpenApiVersion.V2, groupVersions);
            writer.writeCoreDiscoveryPath();
            writer.writeGroupListPath();
            writer.writeVersionPath();
            DocumentWriter.groups(builtIn).stream()
                    .filter(group -> !group.isEmpty())
                    .forEach(writer::writeGroupPath);
            groupVersions.forEach(writer::writeGroupVersionPath);
            resources.forEach(writer::writeResourcePaths);
            cached = new OpenApiDocument(
                    OpenApiVersion.V2, Json.bytes(writer.buildDocument()), computeHash("v2", resources));
            v2Document = cached;
        }
        return cached;
    }

    private static Map<String, LazyDocument> buildV3Documents(
            List<ResourceDefinition> resources, Map<String, LazyDocument> cached) {
        Map<GroupVersion, List<ResourceDefinition>> byVersion = new LinkedHashMap<>();
        resources.forEach(definition -> byVersion
                .computeIfAbsent(definition.groupVersion(), unused -> new ArrayList<>())
                .add(definition));
        Map<String, LazyDocument> documents = new TreeMap<>();
        putCachedOrNewDocument(documents, cached, new LazyDocument("api", List.of()));
        putCachedOrNewDocument(documents, cached, new LazyDocument("apis", List.of()));
        putCachedOrNewDocument(documents, cached, new LazyDocument("version", List.of()));
        for (String group : DocumentWriter.groups(builtInResources(resources))) {
            if (!group.isEmpty()) {
                putCachedOrNewDocument(documents, cached, new LazyDocument("apis/" + group, List.of()));
            }
        }
        byVersion.forEach((groupVersion, definitions) -> putCachedOrNewDocument(
                documents,
                cached,
                new LazyDocument(
                        ResourceOperations.groupVersionPath(groupVersion).substring(1), definitions)));
        return documents;
    }

    /** Returns the built-in resources. Unlike custom resources, they also get paths for their groups and versions. */
    private static List<ResourceDefinition> builtInResources(List<ResourceDefinition> definitions) {
        return definitions.stream()
                .filter(definition -> !definition.isCustomResource())
                .toList();
    }

    private static void putCachedOrNewDocument(
            Map<String, LazyDocument> documents, Map<String, LazyDocument> cached, LazyDocument created) {
        LazyDocument before = cached.get(created.path);
        documents.put(
                created.path, before != null && before.definitions.equals(created.definitions) ? before : created);
    }

    private static String computeHash(String path, List<ResourceDefinition> definitions) {
        MessageDigest digest = sha256();
        digest.update((FORMAT_VERSION + path).getBytes(StandardCharsets.UTF_8));
        digest.update(BuiltInTypesFingerprint.fingerprint());
        for (ResourceDefinition definition : definitions) {
            digest.update(fingerprint(definition).getBytes(StandardCharsets.UTF_8));
        }
        return HexFormat.of().withUpperCase().formatHex(digest.digest());
    }

    /** Returns all properties of a resource that affect its document, for hashing. */
    private static String fingerprint(ResourceDefinition definition) {
        String names = String.join(
                "|",
                definition.kind().toString(),
                definition.plural(),
                definition.listKind(),
                String.valueOf(definition.namespaced()),
                definition.verbs().toString(),
                String.valueOf(definition.openApiReturnsDeletedObject()),
                definition.subresources().values().stream()
                        .map(OpenApi::fingerprint)
                        .toList()
                        .toString());
        return definition.isCustomResource()
                ? names
                        + definition.selectableFields()
                        + definition.schemaWithDescriptions().source()
                : names;
    }

    private static String fingerprint(Subresource part) {
        return part.name() + " " + part.kind() + " " + new TreeSet<>(part.verbs());
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** A lazily built v3 document. */
    private static final class LazyDocument {

        private final String path;
        private final List<ResourceDefinition> definitions;
        private volatile @Nullable OpenApiDocument document;
        private volatile @Nullable String hash;

        LazyDocument(String path, List<ResourceDefinition> definitions) {
            this.path = path;
            this.definitions = definitions;
        }

        String hash() {
            String cached = hash;
            if (cached == null) {
                cached = OpenApi.computeHash(path, definitions);
                hash = cached;
            }
            return cached;
        }

        OpenApiDocument document() {
            OpenApiDocument cached = document;
            if (cached == null) {
                cached = new OpenApiDocument(OpenApiVersion.V3, Json.bytes(buildDocument()), hash());
                document = cached;
            }
            return cached;
        }

        private ObjectNode buildDocument() {
            List<GroupVersion> groupVersions = DocumentWriter.groupVersions(builtInResources(definitions));
            DocumentWriter writer = new DocumentWriter(OpenApiVersion.V3, groupVersions);
            switch (path) {
                case "api" -> writer.writeCoreDiscoveryPath();
                case "apis" -> writer.writeGroupListPath();
                case "version" -> writer.writeVersionPath();
                default -> {
                    if (definitions.isEmpty()) {
                        writer.writeGroupPath(path.substring(path.indexOf('/') + 1));
                    }
                    groupVersions.forEach(writer::writeGroupVersionPath);
                    definitions.forEach(writer::writeResourcePaths);
                }
            }
            boolean custom = !definitions.isEmpty() && groupVersions.isEmpty();
            return custom ? writer.buildCustomResourceDocument() : writer.buildDocument();
        }
    }
}
