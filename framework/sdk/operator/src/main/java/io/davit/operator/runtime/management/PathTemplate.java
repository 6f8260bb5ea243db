package io.davit.operator.runtime.management;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.util.StringUtils;

/** The path of an endpoint's operation, in which <code>{name}</code> matches one segment, and <code>{*name}</code> the rest. */
record PathTemplate(List<String> segments) {

    static PathTemplate of(String template) {
        return new PathTemplate(split(template));
    }

    /**
     * Returns the decoded segments of a request's path.
     *
     * @throws IllegalArgumentException if its percent-encoding is invalid
     */
    static List<String> decodeSegments(String path) {
        return split(path).stream()
                .map(segment -> StringUtils.uriDecode(segment, StandardCharsets.UTF_8))
                .toList();
    }

    private static List<String> split(String path) {
        return List.of(StringUtils.tokenizeToStringArray(path, "/"));
    }

    /** Returns the values of the variables if the path matches. */
    Optional<Map<String, Object>> match(List<String> path) {
        if (path.size() < segments.size()) {
            return Optional.empty();
        }
        Map<String, Object> variables = new HashMap<>();
        for (int i = 0; i < segments.size(); i++) {
            String segment = segments.get(i);
            if (segment.startsWith("{*")) {
                variables.put(
                        segment.substring(2, segment.length() - 1),
                        path.subList(i, path.size()).toArray(String[]::new));
                return Optional.of(variables);
            } else if (segment.startsWith("{")) {
                variables.put(segment.substring(1, segment.length() - 1), path.get(i));
            } else if (!segment.equals(path.get(i))) {
                return Optional.empty();
            }
        }
        return path.size() == segments.size() ? Optional.of(variables) : Optional.empty();
    }

    /** Returns the {@code uri} tag of request metrics, as Spring's web frameworks format it. */
    @Override
    public String toString() {
        return "/"
                + String.join(
                        "/",
                        segments.stream()
                                .map(each -> each.startsWith("{*") ? "**" : each)
                                .toList());
    }
}
