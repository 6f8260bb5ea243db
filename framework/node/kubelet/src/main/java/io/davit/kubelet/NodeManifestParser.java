package io.davit.kubelet;

import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import io.davit.model.quantity.QuantityFormatException;
import io.davit.model.text.YamlTabs;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.databind.JsonNode;

/** Parses the nodes to simulate: one or more {@code v1} Nodes, as {@code kubectl get nodes -o yaml} prints them. */
final class NodeManifestParser {

    /**
     * Expands a manifest into this many nodes, numbered from 1. A range such as {@code 1-5} defines an autoscaled pool.
     */
    private static final String COUNT_ANNOTATION = "simulated.davit.io/count";

    private static final Pattern COUNT_PATTERN = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");
    private static final Set<String> LIST_KINDS = Set.of("List", "NodeList");
    private static final List<String> TAINT_EFFECTS =
            List.of(Taints.NO_SCHEDULE, Taints.PREFER_NO_SCHEDULE, Taints.NO_EXECUTE);

    private final FieldErrors errors = new FieldErrors();
    private final List<Node> nodes = new ArrayList<>();
    private final Set<String> names = new HashSet<>();

    private NodeManifestParser() {}

    /**
     * @throws IllegalArgumentException listing all errors
     */
    static List<Node> parse(String text) {
        NodeManifestParser file = new NodeManifestParser();
        file.readAll(parseDocuments(text));
        if (!file.errors.isEmpty()) {
            throw new IllegalArgumentException(file.errors.inOneLine());
        }
        if (file.nodes.isEmpty()) {
            throw new IllegalArgumentException("it contains no Node");
        }
        return file.nodes;
    }

    private static List<JsonNode> parseDocuments(String text) {
        List<JsonNode> documents = new ArrayList<>();
        try {
            for (Object document : new Load(LoadSettings.builder()
                            .setCodePointLimit(Integer.MAX_VALUE) // a large cluster's nodes take many megabytes
                            .build())
                    .loadAllFromString(YamlTabs.toSpaces(text))) {
                if (document != null) {
                    documents.add(Json.mapper().valueToTree(document));
                }
            }
            return documents;
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(Mark::getLine).orElse(0) + 1;
            throw new IllegalArgumentException("it is not valid YAML: line " + line + ": " + e.getProblem(), e);
        } catch (YamlEngineException e) {
            throw new IllegalArgumentException("it is not valid YAML: " + e.getMessage(), e);
        }
    }

    private void readAll(List<JsonNode> documents) {
        for (int i = 0; i < documents.size(); i++) {
            FieldPath path = documents.size() == 1 ? FieldPath.root() : FieldPath.of("document " + (i + 1));
            Section document = new Section(documents.get(i), path, errors);
            String kind = document.text("kind");
            if (LIST_KINDS.contains(kind)) {
                document.requireKind(kind, "v1");
                ignoreFields(document, "metadata");
                document.sections("items").forEach(this::readNode);
                document.end();
            } else {
                readNode(document);
            }
        }
    }

    private void readNode(Section manifest) {
        manifest.requireKind("Node", "v1");
        Section metadata = manifest.section("metadata");
        Section spec = manifest.section("spec");
        Section status = manifest.section("status");
        manifest.end();
        Map<String, String> annotations = metadata.textsByName("annotations");
        CountRange count = parseCount(metadata, annotations.remove(COUNT_ANNOTATION));
        Node node = new NodeBuilder()
                .withNewMetadata()
                .withLabels(parseLabels(metadata))
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withTaints(
                        spec.sections("taints").stream().map(this::parseTaint).toList())
                .withUnschedulable(spec.flag("unschedulable") ? true : null)
                .endSpec()
                .withNewStatus()
                .withCapacity(parseQuantities(status.section("capacity")))
                .withAllocatable(parseQuantities(status.section("allocatable")))
                .withDeclaredFeatures(status.texts("declaredFeatures"))
                .endStatus()
                .build();
        String name = metadata.requiredText("name");
        if (count.max() == 0) {
            addNode(node, name, metadata);
        }
        for (int i = 1; i <= count.max(); i++) {
            addNode(count.isPool() ? NodePool.markAsPoolMember(node, name, i > count.min()) : node, name + i, metadata);
        }
        ignoreServerPopulatedFields(metadata, spec, status);
    }

    private void addNode(Node node, String name, Section metadata) {
        Names.dns1123Subdomain(name).forEach(problem -> errors.invalid(metadata.at("name"), name, problem));
        if (!names.add(name)) {
            errors.duplicate(metadata.at("name"), name);
        }
        nodes.add(new NodeBuilder(node)
                .editMetadata()
                .withName(name)
                .endMetadata()
                .build());
    }

    private record CountRange(int min, int max) {

        /** The count of a single, unnumbered node. */
        static final CountRange SINGLE = new CountRange(0, 0);

        boolean isPool() {
            return min < max;
        }
    }

    private CountRange parseCount(Section metadata, @Nullable String text) {
        if (text == null) {
            return CountRange.SINGLE;
        }
        Matcher numbers = COUNT_PATTERN.matcher(text);
        if (numbers.matches()) {
            int min = Integer.parseInt(numbers.group(1));
            int max = numbers.group(2) == null ? min : Integer.parseInt(numbers.group(2));
            if (max > 0 && min <= max) {
                return new CountRange(min, max);
            }
        }
        errors.invalid(
                metadata.at("annotations").key(COUNT_ANNOTATION),
                text,
                "must be a positive integer or a range such as 1-5");
        return CountRange.SINGLE;
    }

    private Map<String, String> parseLabels(Section metadata) {
        Map<String, String> labels = metadata.textsByName("labels");
        labels.forEach((key, value) -> {
            Labels.key(key).forEach(problem -> errors.invalid(metadata.at("labels"), key, problem));
            Labels.value(value)
                    .forEach(problem -> errors.invalid(metadata.at("labels").key(key), value, problem));
        });
        return labels;
    }

    private Taint parseTaint(Section taint) {
        String effect = taint.text("effect");
        if (!TAINT_EFFECTS.contains(effect)) {
            errors.notSupported(taint.at("effect"), effect, TAINT_EFFECTS);
        }
        Taint read = new TaintBuilder()
                .withKey(taint.requiredText("key"))
                .withValue(taint.textOrNull("value"))
                .withEffect(effect)
                .build();
        ignoreFields(taint, "timeAdded");
        taint.end();
        return read;
    }

    private Map<String, Quantity> parseQuantities(Section sizes) {
        Map<String, Quantity> read = new TreeMap<>();
        for (String name : sizes.names()) {
            String text = sizes.textOrNumber(name);
            try {
                io.davit.model.quantity.Quantity.parse(text);
                read.put(name, new Quantity(text));
            } catch (QuantityFormatException e) {
                errors.invalid(sizes.at(name), text, e.message());
            }
        }
        return read;
    }

    /** Ignores the fields that a cluster populates and a simulated node reports itself, then rejects unknown fields. */
    private static void ignoreServerPopulatedFields(Section metadata, Section spec, Section status) {
        ignoreFields(
                metadata, "creationTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "uid");
        ignoreFields(metadata, "finalizers", "ownerReferences");
        ignoreFields(spec, "configSource", "externalID", "podCIDR", "podCIDRs", "providerID");
        ignoreFields(status, "addresses", "conditions", "config", "daemonEndpoints", "features");
        ignoreFields(status, "images", "nodeInfo", "phase", "runtimeHandlers", "volumesAttached", "volumesInUse");
        metadata.end();
        spec.end();
        status.end();
    }

    private static void ignoreFields(Section section, String... names) {
        for (String name : names) {
            section.has(name);
        }
    }
}
