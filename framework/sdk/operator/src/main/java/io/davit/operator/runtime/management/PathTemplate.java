package io.davit.operator.runtime.management;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.AntPathMatcher;
import org.springframework.util.StringUtils;

/** The path of an endpoint's operation, in which <code>{name}</code> matches one segment, and <code>{*name}</code> the rest. */
record PathTemplate(String pattern, @Nullable String restVariable) {

    private static final AntPathMatcher MATCHER = new AntPathMatcher();

    static PathTemplate of(String template) {
        String path = normalize(template);
        int rest = path.indexOf("{*");
        return rest < 0
                ? new PathTemplate(path, null)
                : new PathTemplate(path.substring(0, rest) + "**", path.substring(rest + 2, path.length() - 1));
    }

    /** Returns the decoded values of the variables if a request's path, whose percent-encoding is valid, matches. */
    Optional<Map<String, Object>> match(String requestPath) {
        String path = normalize(requestPath);
        if (!MATCHER.match(pattern, path)) {
            return Optional.empty();
        }
        Map<String, Object> variables = new HashMap<>();
        MATCHER.extractUriTemplateVariables(pattern, path).forEach((name, value) -> variables.put(name, decode(value)));
        if (restVariable != null) {
            String[] rest = StringUtils.tokenizeToStringArray(MATCHER.extractPathWithinPattern(pattern, path), "/");
            variables.put(
                    restVariable, Stream.of(rest).map(PathTemplate::decode).toArray(String[]::new));
        }
        return Optional.of(variables);
    }

    /** @throws IllegalArgumentException if the percent-encoding is invalid */
    static String decode(String text) {
        return StringUtils.uriDecode(text, StandardCharsets.UTF_8);
    }

    private static String normalize(String path) {
        return "/" + String.join("/", StringUtils.tokenizeToStringArray(path, "/"));
    }
}
