package io.davit.backup.restore;

import io.davit.model.text.YamlTabs;
import io.davit.operator.client.ApiResource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Maps the namespaces in the rendered manifest of a Helm release, and removes the objects that stay with the original release: cluster-scoped ones, and
 * those in namespaces that are not mapped. All other text is unchanged.
 *
 * @param resourceResolver finds a resource by {@code apiVersion} and {@code kind}
 * @param onRemoved receives the kind and name of each removed object
 */
record HelmManifest(
        NamespaceMapping mapping,
        BiFunction<String, String, Optional<ApiResource>> resourceResolver,
        Consumer<String> onRemoved) {

    private static final String NAMESPACE_FIELD = "namespace";

    String mapManifest(String manifest) {
        return Stream.of(manifest.split("(?m)^(?=---)")).map(this::mapDocument).collect(Collectors.joining());
    }

    private String mapDocument(String yaml) {
        Optional<Node> root;
        try {
            root = new Compose(LoadSettings.builder().build()).composeString(YamlTabs.toSpaces(yaml));
        } catch (YamlEngineException e) {
            onRemoved.accept("a document that cannot be parsed");
            return "";
        }
        if (!(root.orElse(null) instanceof MappingNode object)) {
            return yaml;
        }
        Node metadata = findField(object, "metadata").orElse(object);
        if (!isInMappedNamespace(object, metadata)) {
            onRemoved.accept(scalarValue(object, "kind") + " " + scalarValue(metadata, "name"));
            return "";
        }
        Map<ScalarNode, String> edits =
                new TreeMap<>(Comparator.comparingInt(HelmManifest::startIndex).reversed());
        recordEdit(metadata, NAMESPACE_FIELD, mapping::targetNamespace, edits);
        if (scalarValue(object, "kind").equals("RoleBinding")
                && findField(object, "subjects").orElse(null) instanceof SequenceNode subjects) {
            for (Node subject : subjects.getValue()) {
                recordEdit(subject, NAMESPACE_FIELD, mapping::targetNamespace, edits);
                recordEdit(subject, "name", mapping::mapSubject, edits);
            }
        }
        StringBuilder result = new StringBuilder(yaml);
        edits.forEach((node, value) -> result.replace(
                yaml.offsetByCodePoints(0, startIndex(node)),
                yaml.offsetByCodePoints(0, node.getEndMark().orElseThrow().getIndex()),
                node.getAnchor().map(anchor -> "&" + anchor.getValue() + " ").orElse("") + '"' + value + '"'));
        return result.toString();
    }

    /** Returns whether the object is certain to be in a mapped namespace. A YAML merge key could hide its namespace. */
    private boolean isInMappedNamespace(Node object, Node metadata) {
        Optional<Boolean> namespaced = resourceResolver
                .apply(scalarValue(object, "apiVersion"), scalarValue(object, "kind"))
                .map(ApiResource::namespaced);
        String namespace = scalarValue(metadata, NAMESPACE_FIELD);
        return namespace.isEmpty()
                ? namespaced.orElse(false) && findField(metadata, "<<").isEmpty()
                : namespaced.orElse(true) && mapping.isMapped(namespace);
    }

    private static void recordEdit(
            Node parent, String name, UnaryOperator<String> change, Map<ScalarNode, String> edits) {
        if (findField(parent, name).orElse(null) instanceof ScalarNode scalar) {
            String value = change.apply(scalar.getValue());
            if (!value.equals(scalar.getValue())) {
                edits.put(scalar, value);
            }
        }
    }

    private static int startIndex(Node node) {
        return node.getStartMark().orElseThrow().getIndex();
    }

    private static String scalarValue(Node parent, String name) {
        return findField(parent, name).orElse(null) instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    /** Returns a field's value. If the key is duplicated, the last one wins. */
    private static Optional<Node> findField(Node parent, String name) {
        List<NodeTuple> fields = parent instanceof MappingNode map ? map.getValue() : List.of();
        return fields.reversed().stream()
                .filter(field -> field.getKeyNode() instanceof ScalarNode key
                        && key.getValue().equals(name))
                .map(NodeTuple::getValueNode)
                .findFirst();
    }
}
