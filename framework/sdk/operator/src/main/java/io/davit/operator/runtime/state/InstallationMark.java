package io.davit.operator.runtime.state;

import io.davit.model.error.ApiException;
import io.davit.model.selector.LabelSelector;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/**
 * The annotation {@code <operator>/managed-by-selector}. An installation is identified by its selector, which survives a
 * reinstallation. The value lists every selector under which the resource is managed, so that overlapping installations
 * do not overwrite each other. All methods are pure.
 */
public final class InstallationMark {

    public static final String ANNOTATION_SUFFIX = "/managed-by-selector";

    /** Who is responsible for a resource outside this installation's selector. */
    public enum Owner {
        THIS_INSTALLATION,
        ANOTHER_INSTALLATION,
        UNKNOWN
    }

    private final String annotationKey;
    private final String selector;

    public InstallationMark(String operatorName, String selector) {
        this.annotationKey = operatorName + ANNOTATION_SUFFIX;
        this.selector = LabelSelector.parse(selector).toString();
    }

    public String annotationKey() {
        return annotationKey;
    }

    public String selector() {
        return selector;
    }

    /** Returns whether an annotation of any operator lists a selector. */
    public static boolean lists(String annotation, String value, LabelSelector selector) {
        return annotation.endsWith(ANNOTATION_SUFFIX) && selectors(value).anyMatch(selector.toString()::equals);
    }

    /** Returns the value for a resource that matches the selector. */
    public String adopt(String mark, Map<String, String> labels) {
        return mark.equals(selector)
                ? mark
                : Stream.concat(Stream.of(selector), selectors(mark).filter(each -> matches(each, labels)))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(";"));
    }

    /** @param watched whether this process has reconciled the resource, which decides if the mark was removed with the label */
    public Owner ownerOfUnselected(String mark, Map<String, String> labels, boolean watched) {
        if (selectors(mark).anyMatch(each -> matches(each, labels))) {
            return Owner.ANOTHER_INSTALLATION;
        }
        return (mark.isEmpty() ? watched : selectors(mark).anyMatch(selector::equals))
                ? Owner.THIS_INSTALLATION
                : Owner.UNKNOWN;
    }

    private static Stream<String> selectors(String mark) {
        return Stream.of(StringUtils.tokenizeToStringArray(mark, ";"));
    }

    private static boolean matches(String selector, Map<String, String> labels) {
        try {
            return LabelSelector.parse(selector).matches(labels);
        } catch (ApiException e) {
            return false;
        }
    }
}
