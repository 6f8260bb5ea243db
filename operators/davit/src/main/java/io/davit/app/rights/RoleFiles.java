package io.davit.app.rights;

import io.davit.apiserver.files.SavedText;
import io.davit.app.client.ClientException;
import io.davit.model.json.Json;
import io.davit.model.text.YamlTabs;
import io.davit.rbac.Rule;
import io.davit.rbac.usage.HeldRule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Rights as files say them, each with its line. */
final class RoleFiles {

    /** Of the charts that Davit makes: the rules for the whole cluster, and those for the watched namespaces. */
    private static final Path RULES = Path.of("files", "rbac");

    /** What a chart's template adds for the election of a leader, if there is one. */
    private static final HeldRule LEASE = new HeldRule(
            new Rule(
                    List.of("get", "create", "update"),
                    List.of("coordination.k8s.io"),
                    List.of("leases"),
                    List.of(),
                    List.of()),
            "",
            "");

    private final String name;
    private final List<String> lines;
    private final Iterable<Node> documents;

    private RoleFiles(Path file) {
        this.name = file.toString();
        String text = SavedText.read("the file", file);
        this.lines = text.lines().toList();
        this.documents = new Compose(LoadSettings.builder().build()).composeAllFromString(YamlTabs.toSpaces(text));
    }

    /**
     * The rights in a chart that Davit has made.
     *
     * @param watched the namespaces that its release watches; empty for all
     */
    static List<HeldRule> chart(Path folder, Collection<String> watched) {
        Path rules = folder.resolve(RULES);
        if (!Files.isDirectory(rules)) {
            throw new ClientException(folder + " is no chart made by Davit, which has " + RULES
                    + ": write other charts to a file with helm template, and name that");
        }
        if (Files.exists(folder.resolve("templates").resolve("webhooks.yaml"))) {
            throw new ClientException(
                    folder + " grants rights for its webhooks in a template: write the chart to a file"
                            + " with helm template, and name that");
        }
        List<HeldRule> held = new ArrayList<>(List.of(LEASE));
        held.addAll(rules(rules.resolve("cluster.yaml"), Set.of("")));
        held.addAll(rules(rules.resolve("watched.yaml"), watched.isEmpty() ? Set.of("") : watched));
        return held;
    }

    private static List<HeldRule> rules(Path file, Collection<String> namespaces) {
        return new RoleFiles(file).rules(namespaces);
    }

    private List<HeldRule> rules(Collection<String> namespaces) {
        List<HeldRule> held = new ArrayList<>();
        try {
            for (Node document : documents) {
                if (document instanceof SequenceNode rules) {
                    for (Node rule : rules.getValue()) {
                        namespaces.forEach(each -> held.add(new HeldRule(Rule.of(tree(rule)), each, place(rule))));
                    }
                }
            }
        } catch (YamlEngineException e) {
            throw unreadable(e);
        }
        return held;
    }

    /** The roles and bindings among objects, such as {@code helm template} and {@code kubectl get -o yaml} write. */
    static RoleBook objects(Path file) {
        RoleFiles read = new RoleFiles(file);
        RoleBook book = new RoleBook();
        try {
            read.documents.forEach(document -> read.add(document, book));
        } catch (YamlEngineException e) {
            throw read.unreadable(e);
        }
        return book;
    }

    private void add(Node object, RoleBook book) {
        if (object instanceof MappingNode members) {
            List<Node> items = elements(members, "items");
            items.forEach(item -> add(item, book));
            List<Node> rules = elements(members, "rules");
            if (items.isEmpty() && tree(members) instanceof ObjectNode tree) {
                book.add(tree, index -> place(rules.get(index)));
            }
        }
    }

    private ClientException unreadable(YamlEngineException problem) {
        return new ClientException(name + " is no YAML: " + problem.getMessage(), problem);
    }

    private static List<Node> elements(MappingNode object, String member) {
        for (NodeTuple each : object.getValue()) {
            if (each.getKeyNode() instanceof ScalarNode key
                    && key.getValue().equals(member)
                    && each.getValueNode() instanceof SequenceNode list) {
                return list.getValue();
            }
        }
        return List.of();
    }

    /** The line, with the comment above it, which in a chart tells what needs the rule. */
    private String place(Node rule) {
        int line = rule.getStartMark().map(Mark::getLine).orElse(0);
        String above = line == 0 ? "" : lines.get(line - 1).strip();
        return name + ":" + (line + 1) + (above.startsWith("#") ? "  " + above : "");
    }

    /** With texts only: rights have nothing else. */
    private static JsonNode tree(Node node) {
        return switch (node) {
            case MappingNode mapping -> {
                ObjectNode object = Json.object();
                mapping.getValue().forEach(each -> {
                    if (each.getKeyNode() instanceof ScalarNode key) {
                        object.set(key.getValue(), tree(each.getValueNode()));
                    }
                });
                yield object;
            }
            case SequenceNode sequence -> {
                ArrayNode list = Json.array();
                sequence.getValue().forEach(each -> list.add(tree(each)));
                yield list;
            }
            case ScalarNode scalar -> Json.mapper().getNodeFactory().stringNode(scalar.getValue());
            default -> Json.object();
        };
    }
}
