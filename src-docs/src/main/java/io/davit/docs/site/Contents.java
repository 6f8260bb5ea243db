package io.davit.docs.site;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The guide's table of contents: each heading of {@code index.md} is a part with the pages first linked below it. */
record Contents(Page index, List<Part> parts) {

    record Part(String title, List<Page> pages) {}

    static Contents read(Path guide) {
        Page index = Page.read(guide.resolve("index.md"));
        Set<String> listed = new HashSet<>();
        List<Part> parts = new ArrayList<>();
        index.linksByHeading().forEach((heading, links) -> {
            List<Page> pages = new ArrayList<>();
            for (String link : links) {
                if (!heading.equals(index.title())
                        && isPage(link)
                        && Files.exists(guide.resolve(link))
                        && listed.add(link)) {
                    pages.add(Page.read(guide.resolve(link)));
                }
            }
            if (!pages.isEmpty()) {
                parts.add(new Part(heading, pages));
            }
        });
        return new Contents(index, parts);
    }

    private static boolean isPage(String link) {
        return link.endsWith(".md") && !link.contains("/");
    }

    /** Returns all pages, starting with the index. */
    List<Page> pages() {
        return Stream.concat(Stream.of(index), parts.stream().flatMap(part -> part.pages().stream()))
                .toList();
    }
}
