package io.davit.generator.template;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.re2j.Pattern;
import io.davit.generator.yaml.YamlDocuments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Renders a chart as {@code helm template} does, for the oldest Kubernetes version that the chart supports. The release
 * has the chart's name.
 */
public final class ChartRenderer {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    private final SortedMap<String, String> files;
    private final Map<String, Object> metadata;

    /** @param files the file contents by path within the chart */
    public ChartRenderer(Map<String, String> files) {
        this.files = new TreeMap<>(files);
        this.metadata = parseDocument("Chart.yaml", fileContent("Chart.yaml"));
    }

    /** Returns a field of {@code Chart.yaml}, or the empty string. */
    public String metadata(String field) {
        return Arguments.asString(metadata.get(field));
    }

    /** Returns the minimum Kubernetes version, such as {@code 1.25.0}. */
    public String kubeVersion() {
        String constraint = metadata("kubeVersion");
        return constraint.matches(">= ?1\\.\\d+.*") ? "1." + constraint.split("\\D+", 4)[2] + ".0" : "1.22.0";
    }

    /** Returns the content of a file, or the empty string. */
    public String fileContent(String path) {
        return files.getOrDefault(path, "");
    }

    /**
     * Returns the objects of each template, by its path.
     *
     * @param values YAML documents that override the chart's values, and each other in this order
     * @throws IllegalArgumentException if the chart cannot be rendered
     */
    public SortedMap<String, List<ObjectNode>> render(String namespace, List<String> values) {
        if (files.keySet().stream().anyMatch(path -> path.startsWith("charts/"))
                || metadata.containsKey("dependencies")) {
            throw new TemplateException("subcharts are not supported");
        }
        TemplateEngine templates = new TemplateEngine();
        Map<String, Object> root = rootContext(namespace, mergeValues(values));
        SortedMap<String, List<ObjectNode>> objects = new TreeMap<>();
        List<String> paths = files.keySet().stream()
                .filter(path -> path.startsWith("templates/") && !path.endsWith("/NOTES.txt"))
                .toList();
        paths.forEach(path ->
                runWithFileContext(path, () -> templates.add(metadata("name") + "/" + path, fileContent(path))));
        for (String path : paths) {
            if (!path.contains("/_")) {
                runWithFileContext(
                        path,
                        () -> objects.put(path, parseObjects(templates.render(metadata("name") + "/" + path, root))));
            }
        }
        files.forEach((path, text) -> {
            if (path.startsWith("crds/")) {
                objects.put(path, parseObjects(text));
            }
        });
        return objects;
    }

    private static void runWithFileContext(String path, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            throw new TemplateException(path + ": " + e.getMessage());
        }
    }

    private static List<ObjectNode> parseObjects(String text) {
        List<ObjectNode> objects = new ArrayList<>();
        for (Object document : YamlDocuments.parse("the output", text)) {
            if (!(OBJECT_MAPPER.valueToTree(document) instanceof ObjectNode object)
                    || !object.at("/metadata/name").isValueNode()) {
                throw new TemplateException("the output has a document without metadata.name");
            }
            objects.add(object);
        }
        return objects;
    }

    private Map<String, Object> mergeValues(List<String> overrides) {
        Map<String, Object> values = parseDocument("values.yaml", fileContent("values.yaml"));
        Map<String, Object> schema = parseDocument("values.schema.json", fileContent("values.schema.json"));
        for (String text : overrides) {
            Map<String, Object> override = parseDocument("the values file", text);
            rejectUnknownValues("", override, schema);
            HelmFunctions.merge(values, override);
        }
        removeNulls(values);
        return values;
    }

    /** Rejects a misspelled value, as Helm does. */
    private static void rejectUnknownValues(String prefix, Map<String, Object> values, Map<String, Object> schema) {
        Map<String, Object> properties = Arguments.asMap(schema.get("properties"));
        values.forEach((name, value) -> {
            if (!properties.containsKey(name) && Boolean.FALSE.equals(schema.get("additionalProperties"))) {
                throw new TemplateException("the chart has no value " + prefix + name);
            }
            if (value instanceof Map && properties.get(name) instanceof Map<?, ?> nested) {
                rejectUnknownValues(prefix + name + ".", Arguments.asMap(value), Arguments.asMap(nested));
            }
        });
    }

    private static void removeNulls(Map<String, Object> values) {
        values.values().removeIf(Objects::isNull);
        values.values().stream().filter(Map.class::isInstance).forEach(nested -> removeNulls(Arguments.asMap(nested)));
    }

    private static Map<String, Object> parseDocument(String source, String text) {
        return Arguments.asMap(
                YamlDocuments.parse(source, text).stream().findFirst().orElseGet(LinkedHashMap::new));
    }

    private Map<String, Object> rootContext(String namespace, Map<String, Object> values) {
        TemplateFunction get = in -> fileContent(in.asString(0));
        TemplateFunction glob = in -> globFiles(in.asString(0));
        TemplateFunction hasApiVersion = in -> false;
        String name = metadata("name");
        return new HashMap<>(Map.of(
                "Values", values,
                "Release",
                        new BuiltInObject(Map.of(
                                "Name",
                                name,
                                "Namespace",
                                namespace,
                                "Service",
                                "Helm",
                                "IsInstall",
                                true,
                                "IsUpgrade",
                                false,
                                "Revision",
                                1)),
                "Chart",
                        new BuiltInObject(Map.of(
                                "Name",
                                name,
                                "Version",
                                metadata("version"),
                                "AppVersion",
                                metadata("appVersion"),
                                "Description",
                                metadata("description"))),
                "Files", new BuiltInObject(Map.of("Get", get, "Glob", glob)),
                "Template", new BuiltInObject(Map.of("BasePath", name + "/templates")),
                "Capabilities",
                        new BuiltInObject(Map.of(
                                "APIVersions", new BuiltInObject(Map.of("Has", hasApiVersion)),
                                "HelmVersion", new BuiltInObject(Map.of("Version", "v4.0.0")),
                                "KubeVersion", new BuiltInObject(Map.of("Version", "v" + kubeVersion()))))));
    }

    private BuiltInObject globFiles(String glob) {
        if (!glob.matches("[^?\\[{]*")) {
            throw new TemplateException(".Files.Glob supports only * and **, not " + glob);
        }
        Pattern pattern =
                Pattern.compile(Pattern.quote(glob).replace("\\*\\*", ".*").replace("\\*", "[^/]*"));
        BuiltInObject matching = new BuiltInObject(files);
        matching.keySet().removeIf(path -> !pattern.matches(path));
        return matching;
    }
}
