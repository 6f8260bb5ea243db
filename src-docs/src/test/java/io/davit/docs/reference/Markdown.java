package io.davit.docs.reference;

import io.davit.generator.reference.MarkdownText;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns Javadoc into Markdown. */
final class Markdown {

    private static final Pattern PRE_BLOCK_PATTERN = Pattern.compile("(?s)<pre>.*?</pre>");
    private static final Pattern LABELLED_LINK_PATTERN = Pattern.compile("\\{@link(?:plain)? [^\\s}]+ ([^}]+)}");
    private static final Pattern INLINE_CODE_PATTERN =
            Pattern.compile("\\{@(?:code|link|linkplain) #?((?:[^{}]|\\{[^{}]*})*)}");

    private Markdown() {}

    /** The description in a Javadoc comment, without block tags and examples: the guide has examples that are compiled. */
    static String fromJavadoc(String javadoc) {
        String description = PRE_BLOCK_PATTERN.matcher(javadoc).replaceAll("").split("(?m)^\\s*@", 2)[0];
        return Stream.of(description.split("<p>"))
                .map(paragraph -> LABELLED_LINK_PATTERN
                        .matcher(MarkdownText.collapseWhitespace(paragraph))
                        .replaceAll("$1"))
                .map(paragraph -> INLINE_CODE_PATTERN.matcher(paragraph).replaceAll("`$1`"))
                .collect(Collectors.joining("\n\n"));
    }
}
