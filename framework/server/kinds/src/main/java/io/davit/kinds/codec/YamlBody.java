package io.davit.kinds.codec;

import io.davit.model.internal.TextDecoder;
import io.davit.model.json.Json;
import io.davit.model.text.YamlTabs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlVersionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A YAML document, converted to a JSON tree as kube-apiserver does: with YAML 1.1 booleans, numbers and merge keys.
 *
 * <p>The depth and the number of nodes are limited, including nodes expanded from aliases.
 */
public final class YamlBody {

    private static final int MAX_NODES = 1_000_000;

    /** Equivalent to half a million collections at depth 20, which takes seconds to parse. */
    private static final long MAX_FLOW_DEPTH_SUM = 10_000_000;

    private static final int MAX_BYTES = 64 << 20;
    private static final String MAX_DEPTH_MESSAGE = "yaml: exceeded max depth of " + Json.MAX_DEPTH;
    private static final String CORE_TAG_PREFIX = "tag:yaml.org,2002:";

    private final Iterator<Event> events;
    private final Map<String, JsonNode> anchors = new HashMap<>();
    /** The anchors of the collections that are currently open. */
    private final Set<String> openAnchors = new HashSet<>();

    private final List<String> duplicateKeyErrors = new ArrayList<>();
    private @Nullable Event lastEvent;
    private JsonNode root = NullNode.getInstance();
    private int startLine;
    private int nodeCount;
    private int depth;

    /** The sum of the depths of all flow-style collections. */
    private long flowDepthSum;

    private boolean depthLimitExceeded;

    /** Thrown if the input is not valid YAML or exceeds a limit. */
    public static final class InvalidYamlException extends Exception {

        private static final long serialVersionUID = 1L;

        InvalidYamlException(String message) {
            super(message, null, false, false);
        }

        public String message() {
            String message = getMessage();
            return message == null ? "yaml" : message;
        }
    }

    private YamlBody(Iterator<Event> events) {
        this.events = events;
    }

    /** Parses the first document. */
    public static YamlBody read(byte[] text) throws InvalidYamlException {
        YamlBody body = new YamlBody(parseEvents(text));
        body.readDocument();
        return body;
    }

    /** Parses all documents, such as a file of manifests. The limits apply to their total. */
    public static List<YamlBody> readAll(byte[] text) throws InvalidYamlException {
        Iterator<Event> events = parseEvents(text);
        List<YamlBody> all = new ArrayList<>();
        YamlBody body = new YamlBody(events);
        while (body.readDocument()) {
            all.add(body);
            YamlBody next = new YamlBody(events);
            next.nodeCount = body.nodeCount;
            next.flowDepthSum = body.flowDepthSum;
            body = next;
        }
        return all;
    }

    private static Iterator<Event> parseEvents(byte[] text) throws InvalidYamlException {
        String characters;
        try {
            characters = TextDecoder.decode(text);
        } catch (IOException ignored) {
            throw new InvalidYamlException("yaml: the text is not in UTF-8: save it again with this encoding");
        }
        if (YamlFlowDepthScanner.exceedsDepth(Json.MAX_DEPTH, characters)) {
            throw new InvalidYamlException(MAX_DEPTH_MESSAGE);
        }
        LoadSettings settings =
                LoadSettings.builder().setCodePointLimit(MAX_BYTES).build();
        return new Parse(settings).parseString(YamlTabs.toSpaces(characters)).iterator();
    }

    /** Returns the tree, which is a null node for empty input. */
    public JsonNode root() {
        return root;
    }

    /** Returns at most one message, which lists the duplicate keys. The last value of each wins. */
    public List<String> strictErrors() {
        return duplicateKeyErrors.isEmpty() ? List.of() : List.of(DecodedObject.formatYamlErrors(duplicateKeyErrors));
    }

    /** Returns the duplicate keys, each with the line of its second value. */
    public List<String> duplicateKeyErrors() {
        return List.copyOf(duplicateKeyErrors);
    }

    /** Returns the one-based line on which the document starts. */
    public int startLine() {
        return startLine;
    }

    /** Reads the next document; returns false if there is none. */
    private boolean readDocument() throws InvalidYamlException {
        try {
            return nextDocument();
        } catch (MarkedYamlEngineException e) {
            throw new InvalidYamlException(YamlSyntaxErrors.describe(e, lastEvent));
        } catch (ReaderException e) {
            throw new InvalidYamlException("yaml: control characters are not allowed");
        } catch (YamlVersionException e) {
            throw new InvalidYamlException("yaml: found incompatible YAML document");
        } catch (YamlEngineException e) {
            throw new InvalidYamlException("yaml: " + e.getMessage());
        }
    }

    /**
     * Returns the next event and enforces the depth limits, even for skipped content, because parsing time grows with
     * the depth of flow-style collections.
     */
    private Event nextEvent() throws InvalidYamlException {
        lastEvent = events.next();
        if (lastEvent instanceof CollectionStartEvent start) {
            depth++;
            flowDepthSum += start.isFlow() ? depth : 0;
            depthLimitExceeded = depth > Json.MAX_DEPTH || flowDepthSum > MAX_FLOW_DEPTH_SUM;
            if (depthLimitExceeded) {
                throw new InvalidYamlException(
                        depth > Json.MAX_DEPTH ? MAX_DEPTH_MESSAGE : "yaml: too many nested lists and maps");
            }
        }
        if (lastEvent instanceof CollectionEndEvent) {
            depth--;
        }
        return lastEvent;
    }

    private boolean nextDocument() throws InvalidYamlException {
        while (events.hasNext()) {
            Event event = nextEvent();
            if (event.getEventId() == Event.ID.DocumentStart) {
                try {
                    Event first = nextEvent();
                    startLine = first.getStartMark().map(Mark::getLine).orElse(0) + 1;
                    root = readNode(first);
                } catch (InvalidYamlException e) {
                    if (!depthLimitExceeded) {
                        skipToDocumentEnd();
                    }
                    throw e;
                }
                skipToDocumentEnd();
                return true;
            }
        }
        return false;
    }

    /**
     * Reads to the end of the document, because a syntax error anywhere in it takes precedence over semantic errors.
     */
    private void skipToDocumentEnd() throws InvalidYamlException {
        while (events.hasNext() && nextEvent().getEventId() != Event.ID.DocumentEnd) {
            // Only syntax errors matter here.
        }
    }

    private JsonNode readNode(Event event) throws InvalidYamlException {
        if (++nodeCount > MAX_NODES) {
            throw new InvalidYamlException("yaml: document contains excessive aliasing");
        }
        return switch (event) {
            case AliasEvent alias -> resolveAlias(alias);
            case ScalarEvent scalar -> registerAnchor(scalar, readScalar(scalar));
            case SequenceStartEvent start -> readSequence(start);
            case MappingStartEvent start -> readMapping(start);
            default -> throw new InvalidYamlException("yaml: unexpected " + event.getEventId());
        };
    }

    private JsonNode registerAnchor(NodeEvent event, JsonNode node) {
        event.getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), node));
        return node;
    }

    private JsonNode resolveAlias(AliasEvent alias) throws InvalidYamlException {
        String name = alias.getAlias().getValue();
        JsonNode node = anchors.get(name);
        if (openAnchors.contains(name)) {
            throw new InvalidYamlException("yaml: anchor '" + name + "' value contains itself");
        }
        if (node == null) {
            throw new InvalidYamlException("yaml: unknown anchor '" + name + "' referenced");
        }
        countNodes(node);
        return node.deepCopy();
    }

    /** Counts nodes, including copies made for aliases, so that a short document cannot expand without limit. */
    private void countNodes(JsonNode node) throws InvalidYamlException {
        nodeCount += 1;
        if (nodeCount > MAX_NODES) {
            throw new InvalidYamlException("yaml: document contains excessive aliasing");
        }
        for (JsonNode child : node) {
            countNodes(child);
        }
    }

    private ArrayNode readSequence(SequenceStartEvent start) throws InvalidYamlException {
        openAnchor(start);
        ArrayNode array = Json.array();
        for (Event event = nextEvent(); event.getEventId() != Event.ID.SequenceEnd; event = nextEvent()) {
            array.add(readNode(event));
        }
        closeAnchor(start, array);
        return array;
    }

    private ObjectNode readMapping(MappingStartEvent start) throws InvalidYamlException {
        openAnchor(start);
        ObjectNode object = Json.object();
        ObjectNode merged = Json.object();
        for (Event event = nextEvent(); event.getEventId() != Event.ID.MappingEnd; event = nextEvent()) {
            if (event instanceof ScalarEvent key && isMergeKey(key)) {
                applyMergeKey(readNode(nextEvent()), merged);
                continue;
            }
            JsonNode keyNode = readNode(event);
            String key = keyToString(keyNode);
            Event value = nextEvent();
            if (object.has(key)) {
                int line = value.getStartMark().map(Mark::getLine).orElse(0) + 1;
                duplicateKeyErrors.add("line " + line + ": key " + Json.text(keyNode) + " already set in map");
            }
            object.set(key, readNode(value));
        }
        merged.properties().forEach(member -> object.putIfAbsent(member.getKey(), member.getValue()));
        closeAnchor(start, object);
        return object;
    }

    private void openAnchor(CollectionStartEvent start) {
        start.getAnchor().map(Anchor::getValue).ifPresent(openAnchors::add);
    }

    private void closeAnchor(CollectionStartEvent start, JsonNode read) {
        start.getAnchor().map(Anchor::getValue).ifPresent(openAnchors::remove);
        registerAnchor(start, read);
    }

    private static boolean isMergeKey(ScalarEvent key) {
        return key.getScalarStyle() == ScalarStyle.PLAIN && key.getValue().equals("<<");
    }

    /** Applies a merge key. The map's own keys take precedence, followed by the merged maps in order. */
    private static void applyMergeKey(JsonNode from, ObjectNode into) throws InvalidYamlException {
        if (from instanceof ObjectNode object) {
            object.properties().forEach(member -> into.putIfAbsent(member.getKey(), member.getValue()));
        } else if (from instanceof ArrayNode array) {
            for (JsonNode element : array) {
                applyMergeKey(element, into);
            }
        } else {
            throw new InvalidYamlException("yaml: map merge requires map or sequence of maps as the value");
        }
    }

    private String keyToString(JsonNode key) throws InvalidYamlException {
        if (key.isContainer()) {
            throw new InvalidYamlException("yaml: invalid map key: " + YamlKey.format(key));
        }
        if (key.isNull()) {
            JsonNode value = readNode(nextEvent());
            String formatted = value.isNull() ? "<nil>" : value.isString() ? value.asString() : YamlKey.format(value);
            throw new InvalidYamlException("unsupported map key of type: %!s(<nil>), key: <nil>, value: " + formatted);
        }
        return key.asString("");
    }

    private static JsonNode readScalar(ScalarEvent event) throws InvalidYamlException {
        @Nullable String tag = event.getTag().orElse(null);
        if (tag == null) {
            return event.getScalarStyle() == ScalarStyle.PLAIN
                    ? YamlScalar.resolvePlain(event.getValue())
                    : YamlScalar.stringNode(event.getValue());
        }
        return switch (tag) {
            case CORE_TAG_PREFIX + "binary" -> YamlScalar.resolveBinary(event.getValue());
            case CORE_TAG_PREFIX + "bool",
                    CORE_TAG_PREFIX + "int",
                    CORE_TAG_PREFIX + "float",
                    CORE_TAG_PREFIX + "null" ->
                YamlScalar.resolveTagged(event.getValue(), tag.substring(CORE_TAG_PREFIX.length()));
            default -> YamlScalar.stringNode(event.getValue());
        };
    }
}
