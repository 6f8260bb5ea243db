package io.davit.backup.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.re2j.Pattern;
import io.davit.backup.content.NearestName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Replaces the registry, and optionally leading path components, of the images in pod templates. The longest matching
 * prefix applies, and its result is not mapped again.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/containers/images/#image-names">Image names</a>
 */
final class ImageRegistryMapping {

    private static final String DOCKER_HUB_HOST = "docker.io";
    private static final List<String> CONTAINER_LIST_FIELDS =
            List.of("containers", "initContainers", "ephemeralContainers");
    private static final Pattern REGISTRY_PREFIX_PATTERN =
            Pattern.compile("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+\\])(:[0-9]+)?(/[a-z0-9._-]+)*/?");

    /** @param key {@code from} as the user wrote it */
    private record Rule(String key, String from, String to) {}

    private final List<Rule> rules = new ArrayList<>();
    private final Set<String> seenRegistries = ConcurrentHashMap.newKeySet();
    private final Set<Rule> matchedRules = ConcurrentHashMap.newKeySet();

    ImageRegistryMapping(Map<String, String> targets) {
        targets.forEach((from, to) -> rules.add(new Rule(from, withCanonicalHost(parsePrefix(from)), parsePrefix(to))));
        rules.sort(Comparator.comparing((Rule rule) -> -rule.from().length()).thenComparing(Rule::key));
    }

    private static String parsePrefix(String prefix) {
        if (!REGISTRY_PREFIX_PATTERN.matches(prefix) || !isHost(firstComponent(prefix))) {
            throw Migration.invalidSpecException(
                    "imageRegistryMapping",
                    "\"%s\" must be a registry host with an optional path, such as docker.io or registry.example.com/team"
                            .formatted(prefix));
        }
        return prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
    }

    boolean isEmpty() {
        return rules.isEmpty();
    }

    void apply(ObjectNode object) {
        for (String list : CONTAINER_LIST_FIELDS) {
            TemplateFields.findFieldValues(object, list).forEach(container -> mapField(container, "image"));
        }
        TemplateFields.findFieldValues(object, "volumes")
                .forEach(volume -> mapField(volume.path("image"), "reference"));
    }

    private void mapField(JsonNode parent, String field) {
        String image = parent.path(field).textValue();
        if (image != null && !image.isBlank() && parent instanceof ObjectNode object) {
            object.put(field, mapImage(image));
        }
    }

    String mapImage(String image) {
        String full = toFullyQualifiedName(image);
        seenRegistries.add(firstComponent(full));
        for (Rule rule : rules) {
            if (full.startsWith(rule.from()) && endsAtBoundary(full, rule.from())) {
                matchedRules.add(rule);
                return rule.to() + full.substring(rule.from().length());
            }
        }
        return image;
    }

    /** A colon ends a repository, where it starts the tag, but not a host, where it starts the port. */
    private static boolean endsAtBoundary(String image, String prefix) {
        String boundaries = prefix.contains("/") ? "/:@" : "/";
        return image.length() == prefix.length() || boundaries.indexOf(image.charAt(prefix.length())) >= 0;
    }

    /** Adds the implicit registry and path, as container runtimes do. */
    private static String toFullyQualifiedName(String image) {
        boolean hasHost = image.contains("/") && isHost(firstComponent(image));
        String full = hasHost ? withCanonicalHost(image) : DOCKER_HUB_HOST + "/" + image;
        String path = full.substring(full.indexOf('/') + 1);
        return firstComponent(full).equals(DOCKER_HUB_HOST) && !path.contains("/")
                ? DOCKER_HUB_HOST + "/library/" + path
                : full;
    }

    private static String withCanonicalHost(String name) {
        String host = firstComponent(name).toLowerCase(Locale.ROOT);
        return (host.equals("index.docker.io") ? DOCKER_HUB_HOST : host)
                + name.substring(firstComponent(name).length());
    }

    private static String firstComponent(String name) {
        return name.split("/", 2)[0];
    }

    private static boolean isHost(String component) {
        return component.contains(".") || component.contains(":") || component.equals("localhost");
    }

    /** Returns a message for each registry that no image has had so far. */
    Map<String, String> mismatches() {
        return rules.stream()
                .filter(rule -> !matchedRules.contains(rule))
                .collect(Collectors.toMap(Rule::key, rule -> NearestName.describeMismatch(rule.key(), seenRegistries)));
    }
}
