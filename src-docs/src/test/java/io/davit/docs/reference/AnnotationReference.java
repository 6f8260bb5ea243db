package io.davit.docs.reference;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import io.davit.docs.PublicApi;
import io.davit.generator.reference.MarkdownText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The annotations of the public API, with their elements. */
final class AnnotationReference {

    private AnnotationReference() {}

    static String render(List<SourceFile> sources) {
        return "[Write an operator](write-an-operator.md) shows them in use.\n\n"
                + sources.stream()
                        .flatMap(source -> source.topLevelType()
                                .filter(type -> type.getKind() == Tree.Kind.ANNOTATION_TYPE
                                        && PublicApi.contains(source.packageName() + "." + type.getSimpleName()))
                                .map(type -> renderSection(source, type)))
                        .collect(Collectors.joining());
    }

    private static String renderSection(SourceFile source, ClassTree type) {
        String target = SourceFile.findAnnotationArguments(type.getModifiers(), "Target")
                .orElse("declaration")
                .replaceAll("ElementType\\.|[{}]", "")
                .replace(", ", " or ")
                .replace('_', ' ')
                .toLowerCase(Locale.ROOT);
        Stream<List<String>> elements = type.getMembers().stream()
                .filter(MethodTree.class::isInstance)
                .map(MethodTree.class::cast)
                .map(element -> List.of(
                        MarkdownText.code(element.getName()),
                        MarkdownText.code(element.getReturnType()),
                        element.getDefaultValue() == null ? "required" : MarkdownText.code(element.getDefaultValue()),
                        Markdown.fromJavadoc(source.javadoc(element))));
        return "## @%s\n\nIn `%s`, on a %s.\n\n%s\n\n%s"
                .formatted(
                        type.getSimpleName(),
                        source.packageName(),
                        target,
                        Markdown.fromJavadoc(source.javadoc(type)),
                        MarkdownText.table(List.of("Element", "Type", "Default", "Meaning"), elements));
    }
}
