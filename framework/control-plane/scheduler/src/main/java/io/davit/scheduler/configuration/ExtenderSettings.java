package io.davit.scheduler.configuration;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The configuration of a scheduler extender, an HTTP service that filters and scores nodes.
 *
 * @param filterVerb appended to the address; empty if the extender does not filter
 * @param weight the multiplier of its scores
 * @param nodeCacheCapable whether it receives node names instead of Nodes
 * @param ignorable whether scheduling continues when it is unavailable
 * @param managedResources it is called only for pods that request one of these; empty for all pods
 * @param ignoredResources the resources whose availability only the extender checks
 */
public record ExtenderSettings(
        URI urlPrefix,
        String filterVerb,
        String prioritizeVerb,
        String bindVerb,
        int weight,
        Duration timeout,
        boolean nodeCacheCapable,
        boolean ignorable,
        Set<String> managedResources,
        Set<String> ignoredResources) {

    private static final Pattern DURATION_PATTERN = Pattern.compile("([1-9][0-9]{0,5})(ms|s|m)");

    static ExtenderSettings parse(ConfigurationSection section) {
        section.rejectUnknownFields(
                "urlPrefix",
                "filterVerb",
                "prioritizeVerb",
                "bindVerb",
                "weight",
                "httpTimeout",
                "nodeCacheCapable",
                "ignorable",
                "managedResources");
        List<ConfigurationSection> managed = section.sections("managedResources");
        managed.forEach(each -> each.rejectUnknownFields("name", "ignoredByScheduler"));
        return new ExtenderSettings(
                parseUrlPrefix(section),
                section.getString("filterVerb", ""),
                section.getString("prioritizeVerb", ""),
                section.getString("bindVerb", ""),
                section.getInt("weight", 1, 1, 1_000_000),
                parseTimeout(section),
                section.getBoolean("nodeCacheCapable"),
                section.getBoolean("ignorable"),
                managed.stream().map(each -> each.getRequiredString("name")).collect(Collectors.toUnmodifiableSet()),
                managed.stream()
                        .filter(each -> each.getBoolean("ignoredByScheduler"))
                        .map(each -> each.getRequiredString("name"))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    private static URI parseUrlPrefix(ConfigurationSection section) {
        String prefix = section.getRequiredString("urlPrefix");
        try {
            URI address = URI.create(prefix.endsWith("/") ? prefix : prefix + "/");
            if (Set.of("http", "https").contains(String.valueOf(address.getScheme())) && address.getHost() != null) {
                return address;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw section.invalidFieldError(
                "urlPrefix", "must be a URL such as http://127.0.0.1:8888/scheduler, not " + prefix);
    }

    private static Duration parseTimeout(ConfigurationSection section) {
        String text = section.getString("httpTimeout", "5s");
        Matcher time = DURATION_PATTERN.matcher(text);
        if (!time.matches()) {
            throw section.invalidFieldError("httpTimeout", "must be a duration such as 500ms or 5s, not " + text);
        }
        long number = Long.parseLong(time.group(1));
        return switch (time.group(2)) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            default -> Duration.ofMinutes(number);
        };
    }
}
