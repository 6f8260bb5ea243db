package io.davit.standalone.chart;

import io.davit.kinds.codec.YamlBody;
import io.davit.model.GroupResource;
import io.davit.operator.runtime.boot.StartFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.Resource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files of a Helm chart that are not templates, as the build has packaged them.
 *
 * <p>A standalone application installs these files. Deriving them again at runtime would give it other permissions than
 * it has in a cluster.
 *
 * @param documents the YAML documents of each file, by its path in the chart
 */
public record PackagedChart(String name, SortedMap<String, List<JsonNode>> documents) {

    /** The name of the project's own chart. The others belong to bundled operators. */
    private static final String APPLICATION = "application";

    private static final String DIRECTORY = "META-INF/davit/charts/";

    /**
     * Returns the application's chart and those of the bundled operators that it runs, sorted by name. The auto-configuration of the
     * operator with the chart NAME is the bean {@code davit-NAME-operator}.
     */
    public static List<PackagedChart> findAll(ApplicationContext context) throws IOException {
        Map<String, PackagedChart> charts = new TreeMap<>();
        for (Resource file : context.getResources("classpath*:" + DIRECTORY + "*/**/*.yaml")) {
            String url = file.getURL().toString();
            String[] chartAndPath = url.substring(url.lastIndexOf(DIRECTORY) + DIRECTORY.length())
                    .split("/", 2);
            charts.computeIfAbsent(chartAndPath[0], name -> new PackagedChart(name, new TreeMap<>()))
                    .documents()
                    .putIfAbsent(chartAndPath[1], parse(file));
        }
        if (!charts.containsKey(APPLICATION)) {
            throw new StartFailure(
                    "The application's CRDs and permissions are not on its class path.",
                    "Build it with Davit's Maven or Gradle plugin, which generates them.");
        }
        return charts.values().stream()
                .filter(chart ->
                        chart.name().equals(APPLICATION) || context.containsBean("davit-" + chart.name() + "-operator"))
                .toList();
    }

    private static List<JsonNode> parse(Resource file) throws IOException {
        try {
            return YamlBody.readAll(file.getContentAsByteArray()).stream()
                    .map(YamlBody::root)
                    .toList();
        } catch (YamlBody.InvalidYamlException e) {
            throw new StartFailure(
                    "%s is invalid: %s".formatted(file.getDescription(), e.message()),
                    "Correct the file in src/main/chart.");
        }
    }

    public static PackagedChart ofApplication(List<PackagedChart> charts) {
        return charts.stream()
                .filter(chart -> chart.name().equals(APPLICATION))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the project's version as a semantic version. */
    public String version() {
        return objects("Chart.yaml").findFirst().orElseThrow().path("version").asString();
    }

    /** Returns copies of the objects in the files whose path has the prefix. */
    Stream<ObjectNode> objects(String prefix) {
        return documents.entrySet().stream()
                .filter(file -> file.getKey().startsWith(prefix))
                .flatMap(file -> file.getValue().stream())
                .filter(JsonNode::isObject)
                .map(object -> (ObjectNode) object.deepCopy());
    }

    /** Returns the RBAC rules of the scopes {@code cluster}, {@code watched} or {@code own}. */
    Stream<JsonNode> rules(String... scopes) {
        return Stream.of(scopes)
                .flatMap(scope -> documents.getOrDefault("files/rbac/" + scope + ".yaml", List.of()).stream())
                .flatMap(JsonNode::valueStream);
    }

    /** Returns the resources and subresources that a rule names together with one of the verbs. */
    public Stream<GroupResource> resourcesWithVerb(String... verbs) {
        return rules("cluster", "watched", "own")
                .filter(rule -> strings(rule.path("verbs")).anyMatch(List.of(verbs)::contains))
                .flatMap(rule -> strings(rule.path("apiGroups"))
                        .flatMap(group ->
                                strings(rule.path("resources")).map(resource -> new GroupResource(group, resource))));
    }

    static Stream<String> strings(JsonNode array) {
        return array.valueStream().map(JsonNode::asString);
    }
}
