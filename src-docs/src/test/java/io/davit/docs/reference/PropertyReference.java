package io.davit.docs.reference;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import io.davit.generator.reference.MarkdownText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** The components of all {@code @ConfigurationProperties} records. */
final class PropertyReference {

    private PropertyReference() {}

    static String render(List<SourceFile> sources) {
        Map<String, String> sections = new TreeMap<>();
        for (SourceFile source : sources) {
            source.topLevelType()
                    .forEach(type -> SourceFile.findAnnotationArguments(type.getModifiers(), "ConfigurationProperties")
                            .ifPresent(prefix -> sections.merge(
                                    prefix,
                                    Markdown.fromJavadoc(source.javadoc(type)) + "\n\n"
                                            + MarkdownText.table(
                                                    List.of(
                                                            MarkdownText.code(prefix + "."),
                                                            "Type",
                                                            "Default",
                                                            "Meaning"),
                                                    propertyRows(source, type, "")),
                                    String::concat)));
        }
        return "Set them as any property of Spring Boot: in `application.properties`, as environment variables, or under `configuration` in a chart's values.\n\n"
                + sections.entrySet().stream()
                        .map(each -> "## " + each.getKey() + "\n\n" + each.getValue())
                        .collect(Collectors.joining());
    }

    private static Stream<List<String>> propertyRows(SourceFile source, ClassTree record, String prefix) {
        return record.getMembers().stream()
                .filter(VariableTree.class::isInstance)
                .map(VariableTree.class::cast)
                .filter(field -> !field.getModifiers().getFlags().contains(Modifier.STATIC))
                .flatMap(field -> {
                    String name = prefix
                            + field.getName()
                                    .toString()
                                    .replaceAll("[A-Z]", "-$0")
                                    .toLowerCase(Locale.ROOT);
                    String type = field.getType().toString();
                    Optional<ClassTree> nested = SourceFile.findAll(source.unit(), ClassTree.class)
                            .filter(each -> each.getKind() == Tree.Kind.RECORD)
                            .filter(each -> type.contentEquals(each.getSimpleName())
                                    || type.equals("Map<String, " + each.getSimpleName() + ">"))
                            .findFirst();
                    if (nested.isPresent()) {
                        return propertyRows(source, nested.get(), name + (type.startsWith("Map<") ? ".NAME." : "."));
                    }
                    return Stream.of(List.of(
                            MarkdownText.code(name),
                            MarkdownText.code(type),
                            MarkdownText.code(SourceFile.findAnnotationArguments(field.getModifiers(), "DefaultValue")
                                    .orElse("")),
                            findParamDescription(
                                    source.javadoc(record), field.getName().toString())));
                });
    }

    private static String findParamDescription(String javadoc, String component) {
        String[] around = javadoc.split("@param " + component + "\\s", 2);
        return around.length == 2 ? Markdown.fromJavadoc(around[1]) : "";
    }
}
