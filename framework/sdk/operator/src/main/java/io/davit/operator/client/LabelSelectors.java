package io.davit.operator.client;

import io.davit.operator.runtime.match.Selectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Evaluates and formats label selectors, with both {@code matchLabels} and {@code matchExpressions}. */
public final class LabelSelectors {

    private LabelSelectors() {}

    /** As in Kubernetes, an empty selector matches everything, and a null selector matches nothing. */
    public static boolean matches(@Nullable LabelSelector selector, @Nullable Map<String, String> labels) {
        return Selectors.match(selector, labels);
    }

    /** Returns the value of a {@code labelSelector} query parameter, before URL encoding. */
    public static String format(LabelSelector selector) {
        return Selectors.format(selector);
    }

    /**
     * Parses a selector such as {@code app=web,tier in (a,b)}.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static LabelSelector parse(String selector) {
        return Selectors.parse(selector);
    }
}
