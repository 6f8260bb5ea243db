package io.davit.test;

import io.davit.kinds.codec.YamlBody;
import io.davit.model.json.Json;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads a test's manifests, given inline or as a file name, as {@code kubectl apply} does. */
final class ManifestReader {

    private static final Pattern FILE_NAME_PATTERN = Pattern.compile("(\\S+|[^:{\\n]+)\\.(?i:ya?ml|json)");

    private ManifestReader() {}

    /** The objects, one or more, as they were written. */
    static List<GenericKubernetesResource> read(
            String yamlOrFileName, Class<?> test, KubernetesSerialization serialization) {
        return readTrees(yamlOrFileName, test).stream()
                .map(object -> serialization.unmarshal(Json.text(object), GenericKubernetesResource.class))
                .toList();
    }

    static List<ObjectNode> readTrees(String yamlOrFileName, Class<?> test) {
        boolean isFile = FILE_NAME_PATTERN.matcher(yamlOrFileName).matches();
        byte[] content = isFile ? readFile(yamlOrFileName, test) : yamlOrFileName.getBytes(StandardCharsets.UTF_8);
        List<ObjectNode> objects = parseDocuments(content, isFile ? yamlOrFileName : "the manifest").stream()
                .filter(document -> !document.isNull())
                .flatMap(ManifestReader::objectsIn)
                .map(ObjectNode.class::cast)
                .toList();
        if (objects.isEmpty()) {
            throw new IllegalArgumentException("no object in '" + yamlOrFileName + "'");
        }
        return objects;
    }

    /** Several JSON objects may follow each other without a separator, which is not YAML. */
    private static List<JsonNode> parseDocuments(byte[] content, String source) {
        try (MappingIterator<JsonNode> values =
                JsonMapper.shared().readerFor(JsonNode.class).readValues(content)) {
            return values.readAll();
        } catch (JacksonException notJson) {
            try {
                return YamlBody.readAll(content).stream().map(YamlBody::root).toList();
            } catch (YamlBody.InvalidYamlException e) {
                throw new IllegalArgumentException("cannot read %s: %s".formatted(source, e.message()), e);
            }
        }
    }

    /** Returns the object, or the items of a list. Those of a typed list, such as a PodList, may omit their kind. */
    private static Stream<JsonNode> objectsIn(JsonNode document) {
        String kind = document.path("kind").asString("");
        if (kind.endsWith("List") && document.has("items")) {
            return document.path("items").valueStream().flatMap(item -> {
                if (item instanceof ObjectNode object && !kind.equals("List") && !item.has("kind")) {
                    object.put("kind", kind.substring(0, kind.length() - "List".length()))
                            .set("apiVersion", document.path("apiVersion"));
                }
                return objectsIn(item);
            });
        }
        if (kind.isEmpty()
                || !document.path("apiVersion").isString()
                || !document.path("metadata").isObject()) {
            throw new IllegalArgumentException("no object with apiVersion, kind and metadata:\n" + Json.text(document));
        }
        return Stream.of(document);
    }

    private static byte[] readFile(String name, Class<?> test) {
        try (InputStream in = test.getResourceAsStream(name)) {
            if (in == null) {
                String expected = name.startsWith("/")
                        ? name
                        : "/" + test.getPackageName().replace('.', '/') + "/" + name;
                throw new IllegalArgumentException("no file '%s' in the package of %s: put it at src/test/resources%s"
                        .formatted(name, test.getSimpleName(), expected));
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }
}
