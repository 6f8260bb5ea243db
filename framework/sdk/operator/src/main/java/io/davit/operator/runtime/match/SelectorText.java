package io.davit.operator.runtime.match;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selectors as queries and the status of scales have them: {@code app=web,tier in (a,b),!old}.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors">Label selectors</a>
 */
public final class SelectorText {

    private static final Pattern REQUIREMENT = Pattern.compile("\\s*(?:(?<not>!)\\s*(?<absent>[^\\s,!=()]+)"
            + "|(?<key>[^\\s,!=()]+)(?:\\s+(?<set>in|notin)\\s*\\((?<values>[^)]*)\\)"
            + "|\\s*(?<op>==|=|!=)\\s*(?<value>[^\\s,()]*))?)\\s*(?:,|$)");

    private SelectorText() {}

    /** @throws IllegalArgumentException when it is none */
    public static LabelSelector parse(String text) {
        Map<String, String> labels = new LinkedHashMap<>();
        List<LabelSelectorRequirement> requirements = new ArrayList<>();
        Matcher matcher = REQUIREMENT.matcher(text);
        int at = 0;
        while (at < text.length()) {
            if (!matcher.find(at) || matcher.start() != at) {
                throw new IllegalArgumentException("couldn't parse the selector string \"" + text + "\"");
            }
            boolean isLabel =
                    matcher.group("op") != null && !matcher.group("op").equals("!=");
            if (!isLabel || labels.putIfAbsent(matcher.group("key"), matcher.group("value")) != null) {
                requirements.add(requirement(matcher));
            }
            at = matcher.end();
        }
        return new LabelSelector(requirements, labels);
    }

    private static LabelSelectorRequirement requirement(Matcher found) {
        if (found.group("not") != null) {
            return new LabelSelectorRequirement(found.group("absent"), "DoesNotExist", List.of());
        }
        String key = found.group("key");
        if (found.group("set") != null) {
            List<String> values = Stream.of(found.group("values").split(",", -1))
                    .map(String::strip)
                    .toList();
            return new LabelSelectorRequirement(key, found.group("set").equals("in") ? "In" : "NotIn", values);
        }
        if (found.group("op") == null) {
            return new LabelSelectorRequirement(key, "Exists", List.of());
        }
        return new LabelSelectorRequirement(
                key, found.group("op").equals("!=") ? "NotIn" : "In", List.of(found.group("value")));
    }

    public static String of(LabelSelector selector) {
        Stream<String> labels = selector.getMatchLabels() == null
                ? Stream.empty()
                : selector.getMatchLabels().entrySet().stream().map(each -> each.getKey() + "=" + each.getValue());
        return Stream.concat(labels, selector.getMatchExpressions().stream().map(SelectorText::of))
                .collect(Collectors.joining(","));
    }

    private static String of(LabelSelectorRequirement requirement) {
        return switch (requirement.getOperator()) {
            case "Exists" -> requirement.getKey();
            case "DoesNotExist" -> "!" + requirement.getKey();
            default ->
                "%s %s (%s)"
                        .formatted(
                                requirement.getKey(),
                                requirement.getOperator().toLowerCase(Locale.ROOT),
                                String.join(",", requirement.getValues()));
        };
    }
}
