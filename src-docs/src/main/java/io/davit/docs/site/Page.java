package io.davit.docs.site;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** A Markdown file. Its headings have the anchors that code hosts give them, so links work there and in the site alike. */
final class Page {

    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final Pattern NOT_IN_ANCHORS = Pattern.compile("[^\\p{L}\\p{N} _-]");

    /** A heading, and the text up to the next one. */
    record Section(String heading, int level, String anchor, String text) {}

    private final String name;
    private final Node document;
    private final Map<Node, String> anchors = new HashMap<>();

    Page(String name, String markdown) {
        this.name = name;
        this.document = PARSER.parse(markdown);
        Map<String, Integer> seen = new HashMap<>();
        descendants(document).filter(Heading.class::isInstance).forEach(heading -> {
            String anchor = NOT_IN_ANCHORS
                    .matcher(text(heading).toLowerCase(Locale.ROOT))
                    .replaceAll("")
                    .replace(' ', '-');
            int earlier = seen.merge(anchor, 1, Integer::sum) - 1;
            anchors.put(heading, earlier == 0 ? anchor : anchor + "-" + earlier);
        });
    }

    static Page read(Path file) {
        try {
            return new Page(String.valueOf(file.getFileName()).replace(".md", ""), Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file's name without {@code .md}. */
    String name() {
        return name;
    }

    String title() {
        return children(document)
                .filter(Heading.class::isInstance)
                .map(Page::text)
                .findFirst()
                .orElse(name);
    }

    boolean hasAnchor(String anchor) {
        return anchors.containsValue(anchor);
    }

    /** Returns the link destinations. */
    List<String> links() {
        return links(document).toList();
    }

    /** Returns the link destinations by heading. */
    Map<String, List<String>> linksByHeading() {
        Map<String, List<String>> links = new LinkedHashMap<>();
        parts().forEach(part -> links.put(
                text(part.getFirst()), part.stream().flatMap(Page::links).toList()));
        return links;
    }

    List<Section> sections() {
        return parts().stream()
                .map(part -> new Section(
                        text(part.getFirst()),
                        ((Heading) part.getFirst()).getLevel(),
                        anchors.getOrDefault(part.getFirst(), ""),
                        part.stream().skip(1).map(Page::text).collect(Collectors.joining(" "))))
                .toList();
    }

    /**
     * Renders the page. HTML in the Markdown is escaped.
     *
     * @param prefix the prefix of heading IDs
     * @param address maps a link's destination to its {@code href}; empty for no link
     */
    String html(String prefix, UnaryOperator<String> address) {
        return HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .escapeHtml(true)
                .attributeProviderFactory(_ -> (node, _, attributes) -> {
                    if (node instanceof Heading) {
                        attributes.put("id", prefix + anchors.get(node));
                    } else if (node instanceof Link link) {
                        attributes.put("href", address.apply(link.getDestination()));
                        attributes.remove("href", "");
                    }
                })
                .build()
                .render(document);
    }

    /** Splits the page's blocks at each heading. */
    private List<List<Node>> parts() {
        List<List<Node>> parts = new ArrayList<>();
        children(document).dropWhile(block -> !(block instanceof Heading)).forEach(block -> {
            if (block instanceof Heading) {
                parts.add(new ArrayList<>());
            }
            parts.getLast().add(block);
        });
        return parts;
    }

    private static Stream<String> links(Node node) {
        return descendants(node).filter(Link.class::isInstance).map(link -> ((Link) link).getDestination());
    }

    private static String text(Node node) {
        return descendants(node)
                .map(each -> switch (each) {
                    case Text text -> text.getLiteral();
                    case Code code -> code.getLiteral();
                    case FencedCodeBlock block -> block.getLiteral();
                    case Link _ -> "";
                    default -> " ";
                })
                .collect(Collectors.joining())
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static Stream<Node> descendants(Node node) {
        return Stream.concat(Stream.of(node), children(node).flatMap(Page::descendants));
    }

    private static Stream<Node> children(Node node) {
        return Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNext);
    }
}
