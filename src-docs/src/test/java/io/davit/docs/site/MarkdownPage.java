package io.davit.docs.site;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** The link destinations of a Markdown file, and the anchors that code hosts give its headings. */
record MarkdownPage(List<String> links, Set<String> anchors) {

    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();

    static MarkdownPage read(Path file) {
        List<String> links = new ArrayList<>();
        Set<String> anchors = new HashSet<>();
        Map<String, Integer> occurrences = new HashMap<>();
        descendants(parse(file)).forEach(node -> {
            switch (node) {
                case Link link -> links.add(link.getDestination());
                case Image image -> links.add(image.getDestination());
                case Heading heading -> {
                    String anchor = toAnchor(heading);
                    int previous = occurrences.merge(anchor, 1, Integer::sum) - 1;
                    anchors.add(previous == 0 ? anchor : anchor + "-" + previous);
                }
                default -> {}
            }
        });
        return new MarkdownPage(links, anchors);
    }

    /** Returns the nodes of one type in a file, in order. */
    static <T extends Node> Stream<T> nodes(Path file, Class<T> type) {
        return nodes(parse(file), type);
    }

    static <T extends Node> Stream<T> nodes(Node parent, Class<T> type) {
        return descendants(parent).filter(type::isInstance).map(type::cast);
    }

    private static Node parse(Path file) {
        try {
            return PARSER.parse(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String toAnchor(Heading heading) {
        return textOf(heading)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    static String textOf(Node parent) {
        return descendants(parent)
                .map(node -> switch (node) {
                    case Text text -> text.getLiteral();
                    case Code code -> code.getLiteral();
                    default -> "";
                })
                .collect(Collectors.joining());
    }

    private static Stream<Node> descendants(Node node) {
        Stream<Node> children = Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNext);
        return Stream.concat(Stream.of(node), children.flatMap(MarkdownPage::descendants));
    }
}
