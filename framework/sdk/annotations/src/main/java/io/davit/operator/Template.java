package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * An immutable YAML template with {@code ${name}} placeholders in its values.
 *
 * <p>Placeholders are replaced after parsing, so a value cannot inject fields. A placeholder that is an entire value may
 * stand for a number, a map, a list or a model object, and null omits the field. Quote placeholders inside {@code {…}}
 * and {@code […]}. Write <code>$${name}</code> for a literal {@code ${name}}.
 */
public final class Template {

    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();
    private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile("(\\$?)\\$\\{(\\w+)}");

    private final List<Object> documents;
    private final Map<String, @Nullable Object> values;

    private Template(List<Object> documents, Map<String, @Nullable Object> values) {
        this.documents = documents;
        this.values = values;
    }

    /** Parses one or more YAML documents. */
    public static Template of(String yaml) {
        List<Object> documents = new ArrayList<>();
        for (Object document : new Load(LoadSettings.builder().build()).loadAllFromString(yaml)) {
            if (document != null) {
                documents.add(document);
            }
        }
        return new Template(documents, new HashMap<>());
    }

    /** Returns a copy with a value for a placeholder. */
    public Template with(String name, @Nullable Object value) {
        Map<String, @Nullable Object> newValues = new HashMap<>(values);
        newValues.put(name, value);
        return new Template(documents, newValues);
    }

    /** Renders the only document, which needs no {@code apiVersion} or {@code kind}. */
    public <T> T as(Class<T> type) {
        if (documents.size() != 1) {
            throw new IllegalArgumentException(
                    "the template has %d documents instead of one; use objects()".formatted(documents.size()));
        }
        return SERIALIZATION.convertValue(render(documents.getFirst()), type);
    }

    /** Renders all documents. A kind without a model class becomes a {@code GenericKubernetesResource}. */
    public List<HasMetadata> objects() {
        return documents.stream().map(this::renderObject).toList();
    }

    private HasMetadata renderObject(Object document) {
        if (render(document) instanceof Map<?, ?> fields
                && fields.containsKey("apiVersion")
                && fields.containsKey("kind")) {
            return SERIALIZATION.convertValue(fields, HasMetadata.class);
        }
        throw new IllegalArgumentException("document %d of the template needs an apiVersion and a kind"
                .formatted(documents.indexOf(document) + 1));
    }

    private @Nullable Object render(@Nullable Object node) {
        return switch (node) {
            case Map<?, ?> fields -> {
                Map<String, Object> result = new LinkedHashMap<>();
                fields.forEach((name, field) -> {
                    Object value = render(field);
                    if (value != null) {
                        result.put(String.valueOf(name), value);
                    }
                });
                yield result;
            }
            case List<?> items -> {
                List<Object> result = new ArrayList<>();
                for (Object item : items) {
                    Object value = render(item);
                    if (value != null) {
                        result.add(value);
                    }
                }
                yield result;
            }
            case String text -> substitute(text);
            case null, default -> node;
        };
    }

    private @Nullable Object substitute(String text) {
        Matcher matcher = PLACEHOLDER_PATTERN.matcher(text);
        if (matcher.matches() && matcher.group(1).isEmpty()) {
            return requireValue(matcher.group(2));
        }
        return matcher.replaceAll(match -> Matcher.quoteReplacement(
                match.group(1).isEmpty()
                        ? stringValue(match.group(2))
                        : match.group().substring(1)));
    }

    private String stringValue(String name) {
        Object value = requireValue(name);
        if (value == null) {
            throw new IllegalArgumentException("${%s} is part of a string, so it must not be null".formatted(name));
        }
        return value.toString();
    }

    private @Nullable Object requireValue(String name) {
        if (!values.containsKey(name)) {
            throw new IllegalArgumentException(
                    "the template has no value for ${%1$s}; call with(\"%1$s\", …), or write $${%1$s} for the literal text"
                            .formatted(name));
        }
        return values.get(name);
    }
}
