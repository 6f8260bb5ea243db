package io.davit.network.ingress;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A path of an Ingress. */
record PathRule(String path, String pathType) {

    private static final String PATH_TYPE_EXACT = "Exact";
    private static final String PATH_TYPE_PREFIX = "Prefix";

    static PathRule of(HTTPIngressPath path) {
        String written = Objects.requireNonNullElse(path.getPath(), "");
        return new PathRule(written.isEmpty() ? "/" : written, path.getPathType());
    }

    /** Orders matching paths by precedence: exact first, then longest. */
    static Comparator<PathRule> byPrecedence(boolean useRegex) {
        Comparator<PathRule> longest =
                Comparator.comparingInt((PathRule each) -> each.path().length()).reversed();
        return useRegex
                ? longest
                : Comparator.comparing((PathRule each) -> !each.pathType().equals(PATH_TYPE_EXACT))
                        .thenComparing(longest);
    }

    /**
     * @param useRegex whether the host's paths are regular expressions, as in ingress-nginx
     */
    boolean matches(String requestPath, boolean useRegex) {
        if (useRegex) {
            Pattern pattern = compilePattern();
            return pattern != null && pattern.matcher(requestPath).lookingAt();
        }
        return switch (pathType) {
            case PATH_TYPE_EXACT -> requestPath.equals(path);
            case PATH_TYPE_PREFIX ->
                isPrefixOf(path.endsWith("/") ? path.substring(0, path.length() - 1) : path, requestPath);
            default -> requestPath.startsWith(path);
        };
    }

    /** Returns whether one path is an element-wise prefix of the other. */
    private static boolean isPrefixOf(String prefix, String requestPath) {
        return requestPath.equals(prefix) || requestPath.startsWith(prefix + "/");
    }

    /** Returns the path as a case-insensitive regular expression, or null if it is not a valid one. */
    @Nullable
    Pattern compilePattern() {
        try {
            return Pattern.compile(path, Pattern.CASE_INSENSITIVE);
        } catch (PatternSyntaxException e) {
            return null;
        }
    }
}
