package io.davit.scheduler.configuration;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The configuration of the scheduling profile for one {@code schedulerName}.
 *
 * @param percentageOfNodesToScore {@code percentageOfNodesToScore}; 0 for a default that decreases with cluster size
 * @param scoringStrategy the resource scoring strategy
 */
public record ProfileSettings(
        String schedulerName, int percentageOfNodesToScore, PluginOverrides plugins, ScoringStrategy scoringStrategy) {

    private static final String NODE_RESOURCES_FIT_PLUGIN = "NodeResourcesFit";

    /**
     * @param mostAllocated true for {@code MostAllocated}, false for {@code LeastAllocated}
     * @param weights the weight of each resource
     */
    public record ScoringStrategy(boolean mostAllocated, Map<String, Integer> weights) {

        public static final ScoringStrategy DEFAULT = new ScoringStrategy(false, Map.of("cpu", 1, "memory", 1));
    }

    static ProfileSettings parse(ConfigurationSection profile, int percentage, boolean onlyProfile) {
        profile.rejectUnknownFields("schedulerName", "percentageOfNodesToScore", "plugins", "pluginConfig");
        return new ProfileSettings(
                onlyProfile
                        ? profile.getString("schedulerName", "default-scheduler")
                        : profile.getRequiredString("schedulerName"),
                profile.getInt("percentageOfNodesToScore", percentage, 0, 100),
                PluginOverrides.parse(profile.section("plugins")),
                parseScoringStrategy(profile.sections("pluginConfig")));
    }

    private static ScoringStrategy parseScoringStrategy(List<ConfigurationSection> configurations) {
        ScoringStrategy scoringStrategy = ScoringStrategy.DEFAULT;
        for (ConfigurationSection each : configurations) {
            if (!each.rejectUnknownFields("name", "args")
                    .getRequiredString("name")
                    .equals(NODE_RESOURCES_FIT_PLUGIN)) {
                throw each.invalidFieldError(
                        "name",
                        "must be " + NODE_RESOURCES_FIT_PLUGIN + ": arguments of other plugins are not supported");
            }
            scoringStrategy = parseScoringStrategy(each.section("args")
                    .rejectUnknownFields("apiVersion", "kind", "scoringStrategy")
                    .section("scoringStrategy")
                    .rejectUnknownFields("type", "resources"));
        }
        return scoringStrategy;
    }

    private static ScoringStrategy parseScoringStrategy(ConfigurationSection strategy) {
        String type = strategy.getString("type", "LeastAllocated");
        if (!type.equals("LeastAllocated") && !type.equals("MostAllocated")) {
            throw strategy.invalidFieldError("type", "must be LeastAllocated or MostAllocated, not " + type);
        }
        Map<String, Integer> weights = new LinkedHashMap<>();
        strategy.sections("resources")
                .forEach(each -> weights.put(
                        each.rejectUnknownFields("name", "weight").getRequiredString("name"),
                        each.getInt("weight", 1, 1, 100)));
        return new ScoringStrategy(
                type.equals("MostAllocated"), weights.isEmpty() ? ScoringStrategy.DEFAULT.weights() : weights);
    }
}
