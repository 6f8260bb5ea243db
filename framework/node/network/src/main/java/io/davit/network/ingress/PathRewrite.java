package io.davit.network.ingress;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Implements ingress-nginx's path rewriting. An annotation on one Ingress turns all paths of its hosts into regular
 * expressions.
 *
 * @see <a href="https://kubernetes.github.io/ingress-nginx/examples/rewrite/">Rewrite</a>
 */
final class PathRewrite {

    private static final String REWRITE_TARGET_ANNOTATION = "nginx.ingress.kubernetes.io/rewrite-target";
    private static final String USE_REGEX_ANNOTATION = "nginx.ingress.kubernetes.io/use-regex";

    static final Set<String> SUPPORTED_ANNOTATIONS = Set.of(REWRITE_TARGET_ANNOTATION, USE_REGEX_ANNOTATION);

    private PathRewrite() {}

    private static String annotationOrEmpty(Ingress ingress, String name) {
        return Objects.requireNonNullElse(ingress.getMetadata().getAnnotations(), Map.<String, String>of())
                .getOrDefault(name, "");
    }

    static boolean usesRegex(Ingress ingress) {
        return annotationOrEmpty(ingress, USE_REGEX_ANNOTATION).equals("true")
                || !annotationOrEmpty(ingress, REWRITE_TARGET_ANNOTATION).isEmpty();
    }

    /**
     * Replaces the entire path with the rewrite target, in which {@code $1} and so on refer to the rule's capture
     * groups.
     */
    static String rewrite(Ingress ingress, PathRule rule, String path) {
        String target = annotationOrEmpty(ingress, REWRITE_TARGET_ANNOTATION);
        Pattern pattern = target.isEmpty() ? null : rule.compilePattern();
        if (pattern == null) {
            return path;
        }
        Matcher matcher = pattern.matcher(path);
        if (!matcher.lookingAt()) {
            return path;
        }
        StringBuilder rewritten = new StringBuilder();
        for (int i = 0; i < target.length(); i++) {
            char next = i + 1 < target.length() ? target.charAt(i + 1) : ' ';
            if (target.charAt(i) == '$' && next >= '1' && next <= '9') {
                int group = next - '0';
                rewritten.append(
                        group <= matcher.groupCount() ? Objects.requireNonNullElse(matcher.group(group), "") : "");
                i++;
            } else {
                rewritten.append(target.charAt(i));
            }
        }
        return rewritten.toString();
    }
}
