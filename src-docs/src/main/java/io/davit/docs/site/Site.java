package io.davit.docs.site;

import io.davit.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ArrayNode;

/** Writes the guide as HTML that needs no server and no network: a file for each page, a search index, and {@code all.html} for printing. */
public final class Site {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

    private final Contents contents;

    Site(Contents contents) {
        this.contents = contents;
    }

    /** @param arguments the guide's directory, and the site's */
    public static void main(String... arguments) throws IOException {
        new Site(Contents.read(Path.of(arguments[0]))).writeTo(Path.of(arguments[1]));
    }

    void writeTo(Path site) throws IOException {
        Files.createDirectories(site);
        for (Page page : contents.pages()) {
            String body = outline(page) + page.html("", link -> address(link, page, false)) + neighbours(page);
            Files.writeString(site.resolve(page.name() + ".html"), frame(page.title(), page.name(), body));
        }
        Files.writeString(
                site.resolve("all.html"), frame(contents.index().title(), "all", chapterNumbers() + everything()));
        Files.writeString(site.resolve("search-index.js"), "const SECTIONS = " + searchIndex() + ";\n");
        for (String asset : List.of("guide.css", "search.js")) {
            Files.writeString(site.resolve(asset), resource(asset));
        }
    }

    /** Numbers the pages as chapters, so that a printed link can show its target. */
    private String chapterNumbers() {
        List<Page> pages = contents.pages();
        return IntStream.range(1, pages.size())
                .mapToObj(number -> """
                        #%1$s h1::before { content: "%2$d. "; }
                        article:not(#%1$s) :is(a[href="#%1$s"], a[href^="#%1$s--"])::after { content: " (ch.\\a0 %2$d)"; }
                        """.formatted(pages.get(number).name(), number))
                .collect(Collectors.joining("", "<style media=\"print\">\n", "</style>\n"));
    }

    private String everything() {
        return contents.pages().stream()
                .map(page -> "<article id=\"%s\">\n%s</article>\n"
                        .formatted(page.name(), page.html(page.name() + "--", link -> address(link, page, true))))
                .collect(Collectors.joining());
    }

    /** Files of the checkout outside the guide are not in the site, so links to them become plain text. */
    private static String address(String link, Page from, boolean onOnePage) {
        if (link.contains("://")) {
            return link;
        }
        String[] parts = link.split("#", 2);
        if (parts[0].contains("/")) {
            return "";
        }
        String page = parts[0].isEmpty() ? from.name() : parts[0].replace(".md", "");
        String anchor = parts.length == 1 ? "" : (onOnePage ? "--" : "#") + parts[1];
        return (onOnePage ? "#" + page : page + ".html") + anchor;
    }

    private String frame(String title, String name, String body) throws IOException {
        Map<String, String> values =
                Map.of("title", escape(title), "name", name, "navigation", navigation(name), "body", body);
        return PLACEHOLDER
                .matcher(resource("page.html"))
                .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), "")));
    }

    private String navigation(String current) {
        StringBuilder html = new StringBuilder();
        for (Contents.Part part : contents.parts()) {
            boolean open = part.pages().stream().anyMatch(page -> page.name().equals(current));
            html.append("<details%s><summary>%s</summary>\n".formatted(open ? " open" : "", escape(part.title())));
            part.pages()
                    .forEach(page ->
                            html.append(link(page, page.name().equals(current) ? " aria-current=\"page\"" : "")));
            html.append("</details>\n");
        }
        return html.toString();
    }

    private static String outline(Page page) {
        return page.sections().stream()
                .filter(section -> section.level() == 2)
                .map(section -> "<a href=\"#%s\">%s</a>\n".formatted(section.anchor(), escape(section.heading())))
                .collect(Collectors.joining("", "<nav class=\"outline\" aria-label=\"On this page\">\n", "</nav>\n"));
    }

    private String neighbours(Page page) {
        List<Page> pages = contents.pages();
        int at = pages.indexOf(page);
        return "<nav class=\"neighbours\" aria-label=\"Previous and next page\">\n"
                + (at > 0 ? link(pages.get(at - 1), " rel=\"prev\"") : "")
                + (at + 1 < pages.size() ? link(pages.get(at + 1), " rel=\"next\"") : "")
                + "</nav>\n";
    }

    private static String link(Page page, String attributes) {
        return "<a href=\"%s.html\"%s>%s</a>\n".formatted(page.name(), attributes, escape(page.title()));
    }

    /** It is written as a script, because a page opened from a file may not fetch JSON. */
    private ArrayNode searchIndex() {
        ArrayNode index = Json.array();
        for (Page page : contents.pages()) {
            page.sections()
                    .forEach(section -> index.addObject()
                            .put("page", page.title())
                            .put("heading", section.heading())
                            .put("url", page.name() + ".html#" + section.anchor())
                            .put("text", section.text()));
        }
        return index;
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(Site.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
