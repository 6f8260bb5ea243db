package io.davit.backup.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.RestorePatch;
import io.davit.model.error.ApiException;
import io.davit.model.selector.LabelSelector;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parsed target of a patch. */
final class PatchTarget {

    private final RestorePatch.Target target;
    private final Pattern namespacePattern;
    private final Pattern namePattern;
    private final LabelSelector labelSelector;
    private final LabelSelector annotationSelector;

    /** @param field the target's path in the spec */
    PatchTarget(String field, RestorePatch.Target target) {
        this.target = target;
        namespacePattern = compilePattern(field + ".namespace", target.namespace());
        namePattern = compilePattern(field + ".name", target.name());
        labelSelector = parseSelector(field + ".labelSelector", target.labelSelector());
        annotationSelector = parseSelector(field + ".annotationSelector", target.annotationSelector());
    }

    private static Pattern compilePattern(String field, @Nullable String expression) {
        try {
            return Pattern.compile(expression == null || expression.isEmpty() ? "(?s).*" : expression);
        } catch (PatternSyntaxException e) {
            throw Migration.invalidSpecException(field, String.valueOf(e.getMessage()));
        }
    }

    private static LabelSelector parseSelector(String field, @Nullable String expression) {
        try {
            return expression == null ? LabelSelector.everything() : LabelSelector.parse(expression);
        } catch (ApiException e) {
            throw Migration.invalidSpecException(field, e.message());
        }
    }

    boolean matches(ObjectPath path, JsonNode object) {
        return matchesIfSet(target.group(), path.group())
                && matchesIfSet(target.version(), path.version())
                && matchesIfSet(target.kind(), object.path("kind").asText())
                && namespacePattern.matches(Objects.requireNonNullElse(path.namespace(), ""))
                && namePattern.matches(path.name())
                && labelSelector.matches(toStringMap(object.at("/metadata/labels")))
                && annotationSelector.matches(toStringMap(object.at("/metadata/annotations")));
    }

    private static boolean matchesIfSet(@Nullable String desired, String value) {
        return desired == null || desired.equals(value);
    }

    private static Map<String, String> toStringMap(JsonNode map) {
        return map.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().asText()));
    }
}
