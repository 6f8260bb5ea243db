package io.davit.scheduler.configuration;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The configuration of the scheduling profile for one {@code schedulerName}.
 *
 * @param percentage {@code percentageOfNodesToScore}; 0 for a default that decreases with cluster size
 * @param scoringStrategy the resource scoring strategy
 */
public record ProfileSettings(
        String schedulerName, int percentage, PluginOverrides plugins, ScoringStrategy scoringStrategy) {

    private static final String FIT = "NodeResourcesFit";

    /**
     * @param full true for {@code MostAllocated}, false for {@code LeastAllocated}
     * @param weights the weight of each resource
     */
    public record ScoringStrategy(boolean full, Map<String, Integer> weights) {

        public static final ScoringStrategy DEFAULT = new ScoringStrategy(false, Map.of("cpu", 1, "memory", 1));
    }

    static ProfileSettings of(ConfigurationSection profile, int percentage, boolean single) {
        profile.only("schedulerName", "percentageOfNodesToScore", "plugins", "pluginConfig");
        return new ProfileSettings(
                single ? profile.text("schedulerName", "default-scheduler") : profile.requiredText("schedulerName"),
                profile.number("percentageOfNodesToScore", percentage, 0, 100),
                PluginOverrides.of(profile.part("plugins")),
                packing(profile.parts("pluginConfig")));
    }

    private static ScoringStrategy packing(List<ConfigurationSection> configurations) {
        ScoringStrategy scoringStrategy = ScoringStrategy.DEFAULT;
        for (ConfigurationSection each : configurations) {
            if (!each.only("name", "args").requiredText("name").equals(FIT)) {
                throw each.problem("name", "must be " + FIT + ": arguments of other plugins are not supported");
            }
            scoringStrategy = packing(each.part("args")
                    .only("apiVersion", "kind", "scoringStrategy")
                    .part("scoringStrategy")
                    .only("type", "resources"));
        }
        return scoringStrategy;
    }

    private static ScoringStrategy packing(ConfigurationSection strategy) {
        String type = strategy.text("type", "LeastAllocated");
        if (!type.equals("LeastAllocated") && !type.equals("MostAllocated")) {
            throw strategy.problem("type", "must be LeastAllocated or MostAllocated, not " + type);
        }
        Map<String, Integer> weights = new LinkedHashMap<>();
        strategy.parts("resources")
                .forEach(each -> weights.put(
                        each.only("name", "weight").requiredText("name"), each.number("weight", 1, 1, 100)));
        return new ScoringStrategy(
                type.equals("MostAllocated"), weights.isEmpty() ? ScoringStrategy.DEFAULT.weights() : weights);
    }
}
