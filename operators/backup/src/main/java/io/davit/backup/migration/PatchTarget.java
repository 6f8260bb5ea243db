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
    private final Pattern namespace;
    private final Pattern name;
    private final LabelSelector labels;
    private final LabelSelector annotations;

    /** @param field the target's path in the spec */
    PatchTarget(String field, RestorePatch.Target target) {
        this.target = target;
        namespace = pattern(field + ".namespace", target.namespace());
        name = pattern(field + ".name", target.name());
        labels = selector(field + ".labelSelector", target.labelSelector());
        annotations = selector(field + ".annotationSelector", target.annotationSelector());
    }

    private static Pattern pattern(String field, @Nullable String expression) {
        try {
            return Pattern.compile(expression == null || expression.isEmpty() ? "(?s).*" : expression);
        } catch (PatternSyntaxException e) {
            throw Migration.invalid(field, String.valueOf(e.getMessage()));
        }
    }

    private static LabelSelector selector(String field, @Nullable String text) {
        try {
            return text == null ? LabelSelector.everything() : LabelSelector.parse(text);
        } catch (ApiException e) {
            throw Migration.invalid(field, e.message());
        }
    }

    boolean matches(ObjectPath path, JsonNode object) {
        return accepts(target.group(), path.group())
                && accepts(target.version(), path.version())
                && accepts(target.kind(), object.path("kind").asText())
                && namespace.matches(Objects.requireNonNullElse(path.namespace(), ""))
                && name.matches(path.name())
                && labels.matches(toStringMap(object.at("/metadata/labels")))
                && annotations.matches(toStringMap(object.at("/metadata/annotations")));
    }

    private static boolean accepts(@Nullable String desired, String value) {
        return desired == null || desired.equals(value);
    }

    private static Map<String, String> toStringMap(JsonNode map) {
        return map.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().asText()));
    }
}
