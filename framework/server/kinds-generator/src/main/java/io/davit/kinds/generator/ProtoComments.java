package io.davit.kinds.generator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the comments on messages and fields from the published protobuf library's sources. They match the API's
 * descriptions and, unlike the {@linkplain ClientModels client models}, also cover object-typed fields.
 */
final class ProtoComments {

    private static final String SOURCE_JAR_MARKER_FILE = "/io/kubernetes/client/proto/Meta.java";
    private static final Pattern INTERFACE_PATTERN = Pattern.compile("\\(interface_extends:(k8s\\.io\\.[\\w.]+)\\)");
    private static final Pattern CLASS_PATTERN = Pattern.compile("Protobuf type \\{@code (k8s\\.io\\.[\\w.]+)\\}");
    private static final Pattern FIELD_PATTERN =
            Pattern.compile("<code>(?:optional|repeated|required|map<).*? (\\w+) = \\d+;</code>");
    private static final Map<String, String> HTML_ENTITIES =
            Map.of("&lt;", "<", "&gt;", ">", "&#64;", "@", "&#42;", "*", "&#47;", "/", "&#92;", "\\", "&quot;", "\"");

    /** Matches to-do notes and markers, which the API's descriptions also omit. */
    private static final Pattern OMITTED_LINE_PATTERN = Pattern.compile("[T]ODO|\\+");

    private static final List<String> CUSTOM_TYPES =
            List.of("io.k8s.apimachinery.pkg.util.intstr.IntOrString", "io.k8s.apimachinery.pkg.api.resource.Quantity");

    private final Map<String, String> commentsByMessage = new HashMap<>();
    private final Map<String, Map<String, String>> fieldCommentsByMessage = new HashMap<>();

    private ProtoComments() {}

    /** Reads the sources on the class path. */
    static ProtoComments read() throws IOException {
        ProtoComments comments = new ProtoComments();
        for (List<String> source : SourceJar.readSiblingFiles(SOURCE_JAR_MARKER_FILE)) {
            comments.parseSource(source);
        }
        return comments;
    }

    /** Returns the comment on a definition such as {@code io.k8s.api.apps.v1.Deployment}; empty if there is none. */
    String messageComment(String definition) {
        return commentsByMessage.getOrDefault(messageName(definition), "");
    }

    /** Returns the comments on the definition's own fields, by JSON name. */
    Map<String, String> fieldComments(String definition) {
        return fieldCommentsByMessage.getOrDefault(messageName(definition), Map.of());
    }

    /**
     * Finds the type that has this description and no client model class. The client models put such a description on
     * the fields of that type.
     */
    Optional<String> findCustomTypeByDescription(String description) {
        return CUSTOM_TYPES.stream()
                .filter(form -> splitWords(messageComment(form)).equals(splitWords(description)))
                .findFirst();
    }

    private static List<String> splitWords(String text) {
        return List.of(text.strip().split("\\s+"));
    }

    private static String messageName(String definition) {
        return definition
                .replaceFirst("^io\\.k8s\\.", "k8s.io.")
                .replace("apiextensions-apiserver", "apiextensions_apiserver");
    }

    /* Fields are commented where the message's interface declares their getters, messages where their class is declared. */
    private void parseSource(List<String> lines) {
        List<String> comment = new ArrayList<>();
        boolean pre = false;
        String current = "";
        for (String line : lines) {
            String text = line.strip();
            Matcher interfaceStart = INTERFACE_PATTERN.matcher(text);
            if (interfaceStart.find()) {
                current = interfaceStart.group(1);
            } else if (text.equals("/**")) {
                comment.clear();
            } else if (text.equals("* <pre>")) {
                pre = true;
            } else if (text.equals("* </pre>")) {
                pre = false;
            } else if (pre) {
                comment.add(unescape(text.replaceFirst("^\\* ?", "")));
            } else if (text.startsWith("public") && text.contains(" class ")) {
                current = "";
            } else {
                recordComment(text, current, comment);
            }
        }
    }

    private void recordComment(String text, String current, List<String> comment) {
        Matcher type = CLASS_PATTERN.matcher(text);
        Matcher field = FIELD_PATTERN.matcher(text);
        if (type.find()) {
            commentsByMessage.putIfAbsent(type.group(1), joinLines(comment));
        } else if (!current.isEmpty() && field.find()) {
            fieldCommentsByMessage
                    .computeIfAbsent(current, name -> new HashMap<>())
                    .putIfAbsent(field.group(1), joinLines(comment));
        }
    }

    /**
     * Formats comment lines as the API's descriptions do: the lines of a paragraph are joined, indented lines are kept,
     * and notes for API authors are omitted.
     */
    private static String joinLines(List<String> lines) {
        StringBuilder text = new StringBuilder();
        for (String line : lines) {
            String stripped = line.strip();
            if (stripped.equals("---")) {
                break;
            }
            if (OMITTED_LINE_PATTERN.matcher(stripped).lookingAt()) {
                continue;
            }
            if (stripped.isEmpty()) {
                trimLastChar(text);
                text.append("\n\n");
            } else if (line.startsWith(" ") || line.startsWith("\t")) {
                trimLastChar(text);
                text.append('\n').append(line.stripTrailing()).append('\n');
            } else {
                text.append(line.stripTrailing()).append(' ');
            }
        }
        return text.toString().strip();
    }

    /** Removes the pending trailing space or line break. */
    private static void trimLastChar(StringBuilder text) {
        if (!text.isEmpty()) {
            text.setLength(text.length() - 1);
        }
    }

    private static String unescape(String html) {
        String text = html;
        for (Map.Entry<String, String> escape : HTML_ENTITIES.entrySet()) {
            text = text.replace(escape.getKey(), escape.getValue());
        }
        return text.replace("&amp;", "&");
    }
}
