package io.davit.admission.manifest;

import io.davit.kinds.codec.YamlBody;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Accounts for every document of the input: each is either a manifest or skipped for a stated reason. */
public final class Documents {

    private static final String LIST_KIND = "List";
    private static final List<String> TYPE_FIELDS = List.of("apiVersion", "kind");

    private final List<Manifest> manifests = new ArrayList<>();
    private final List<SkippedDocument> skipped = new ArrayList<>();

    /**
     * Parses multi-document YAML or JSON. A {@code List} is expanded into its items.
     *
     * @param file the name to use in messages
     */
    public static Documents parse(String file, byte[] content) {
        Documents documents = new Documents();
        try {
            YamlBody.readAll(content).forEach(each -> documents.add(file, each));
        } catch (YamlBody.InvalidYamlException e) {
            documents.skip(new SkippedDocument(file, 1, "is not valid YAML: " + e.message(), true));
        }
        return documents;
    }

    /** Parses a file found in a directory, where a syntax error matters only in a file that could be a manifest. */
    static Documents parseDiscovered(String file, byte[] content) {
        Documents documents = parse(file, content);
        // Dropping NUL bytes makes the search work for UTF-16.
        String characters = new String(content, StandardCharsets.ISO_8859_1).replace("\0", "");
        if (Stream.of("apiVersion", "kind", "metadata").noneMatch(characters::contains)) {
            documents.skipped.replaceAll(each -> new SkippedDocument(each.file(), each.line(), each.reason(), false));
        }
        return documents;
    }

    public List<Manifest> manifests() {
        return List.copyOf(manifests);
    }

    public List<SkippedDocument> skipped() {
        return List.copyOf(skipped);
    }

    /**
     * Returns the manifests, ignoring content that is not meant for a cluster.
     *
     * @throws UnreadableManifestException for the first invalid document
     */
    public List<Manifest> validManifests() {
        for (SkippedDocument each : skipped) {
            if (each.invalid()) {
                throw each.toException();
            }
        }
        return manifests();
    }

    public void addAll(Documents others) {
        manifests.addAll(others.manifests);
        skipped.addAll(others.skipped);
    }

    void add(Manifest manifest) {
        manifests.add(manifest);
    }

    void skip(SkippedDocument document) {
        skipped.add(document);
    }

    private void add(String file, YamlBody document) {
        if (!document.duplicateKeyErrors().isEmpty() && looksLikeKubernetesObject(document.root())) {
            String reason = "has duplicate keys: " + String.join(", ", document.duplicateKeyErrors());
            skip(new SkippedDocument(file, document.startLine(), reason, true));
        } else if (!document.root().isNull()) {
            collectManifests(file, document.startLine(), document.root(), false);
        }
    }

    private void collectManifests(String file, int line, JsonNode node, boolean item) {
        if (node instanceof ObjectNode object && missingFields(object).isEmpty()) {
            String kind = object.path("kind").asString("");
            if (kind.endsWith(LIST_KIND)
                    && (object.path("items").isArray() || object.path("items").isNull())) {
                object.path("items").forEach(each -> collectManifests(file, line, withTypeMeta(each, object), true));
            } else {
                add(new Manifest(file, line, object));
            }
        } else if (node.isArray() && node.valueStream().anyMatch(Documents::looksLikeKubernetesObject)) {
            String reason = "is an array of objects: separate them with ---, or make them the items of a List";
            skip(new SkippedDocument(file, line, reason, true));
        } else if (item || looksLikeKubernetesObject(node)) {
            String reason = "has no " + String.join(" and no ", missingFields(node)) + "; "
                    + (node.isObject() ? "its fields are " + String.join(", ", node.propertyNames()) : "not an object");
            skip(new SkippedDocument(file, line, reason, true));
        } else {
            skip(new SkippedDocument(file, line, "is not a Kubernetes object", false));
        }
    }

    /** The items of a typed list, such as a PodList, may omit {@code apiVersion} and {@code kind}. */
    private static JsonNode withTypeMeta(JsonNode item, ObjectNode list) {
        String kind = list.path("kind").asString("");
        if (item instanceof ObjectNode object
                && TYPE_FIELDS.stream().noneMatch(object::has)
                && !kind.equals(LIST_KIND)) {
            object.set("apiVersion", list.get("apiVersion"));
            object.put("kind", kind.substring(0, kind.length() - LIST_KIND.length()));
        }
        return item;
    }

    private static List<String> missingFields(JsonNode node) {
        return TYPE_FIELDS.stream()
                .filter(field -> !node.path(field).isString()
                        || node.path(field).asString("").isBlank())
                .toList();
    }

    /** Chart.yaml has only an {@code apiVersion}, and chart values may have a {@code kind}, so one is not enough. */
    private static boolean looksLikeKubernetesObject(JsonNode node) {
        return Stream.of("apiVersion", "kind", "metadata", "spec", "items")
                        .filter(field -> node.propertyNames().stream().anyMatch(field::equalsIgnoreCase))
                        .count()
                > 1;
    }
}
