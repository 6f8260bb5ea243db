package io.davit.scheduler.configuration;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A profile's changes to the default plugins. */
public record PluginOverrides(PluginSet multiPoint, PluginSet filter, PluginSet postFilter, PluginSet score) {

    private static final String WILDCARD = "*";
    private static final int MAX_WEIGHT = 1_000_000;

    /** The implemented plugins that a profile can enable or disable. */
    private static final Set<String> KNOWN_PLUGINS = Set.of(
            "DefaultPreemption",
            "ImageLocality",
            "InterPodAffinity",
            "NodeAffinity",
            "NodeDeclaredFeatures",
            "NodeName",
            "NodePorts",
            "NodeResourcesBalancedAllocation",
            "NodeResourcesFit",
            "NodeUnschedulable",
            "NodeVolumeLimits",
            "PodTopologySpread",
            "TaintToleration",
            "VolumeBinding",
            "VolumeRestrictions",
            "VolumeZone");

    /**
     * @param weight 0 if unset
     */
    private record PluginEntry(String name, int weight) {}

    /** An extension point. */
    public record PluginSet(List<PluginEntry> enabled, Set<String> disabled) {

        static PluginSet parse(ConfigurationSection section) {
            section.rejectUnknownFields("enabled", "disabled");
            return new PluginSet(
                    section.sections("enabled").stream()
                            .map(each -> new PluginEntry(
                                    parsePluginName(each.rejectUnknownFields("name", "weight")),
                                    each.getInt("weight", 0, 0, MAX_WEIGHT)))
                            .toList(),
                    Set.copyOf(section.sections("disabled").stream()
                            .map(each -> WILDCARD.equals(each.getString("name", "")) ? WILDCARD : parsePluginName(each))
                            .distinct()
                            .toList()));
        }

        private static String parsePluginName(ConfigurationSection plugin) {
            String name = plugin.getRequiredString("name");
            if (!KNOWN_PLUGINS.contains(name)) {
                throw plugin.invalidFieldError(
                        "name",
                        "\"%s\" is not a configurable plugin; supported plugins: %s"
                                .formatted(
                                        name,
                                        String.join(
                                                ", ",
                                                KNOWN_PLUGINS.stream().sorted().toList())));
            }
            return name;
        }

        private Optional<PluginEntry> findEnabled(String plugin) {
            return enabled.stream().filter(each -> each.name().equals(plugin)).findFirst();
        }

        /** Returns whether the plugin is enabled. A plugin that is not mentioned keeps its previous state. */
        boolean isEnabled(String plugin, boolean defaultSetting) {
            return findEnabled(plugin).isPresent()
                    || (defaultSetting && !disabled.contains(plugin) && !disabled.contains(WILDCARD));
        }

        int weight(String plugin, int defaultSetting) {
            return findEnabled(plugin)
                    .map(PluginEntry::weight)
                    .filter(weight -> weight > 0)
                    .orElse(defaultSetting);
        }
    }

    static PluginOverrides parse(ConfigurationSection section) {
        section.rejectUnknownFields("multiPoint", "filter", "postFilter", "score");
        return new PluginOverrides(
                PluginSet.parse(section.section("multiPoint")),
                PluginSet.parse(section.section("filter")),
                PluginSet.parse(section.section("postFilter")),
                PluginSet.parse(section.section("score")));
    }

    public boolean isFilterEnabled(String plugin) {
        return filter.isEnabled(plugin, multiPoint.isEnabled(plugin, true));
    }

    public boolean isScoreEnabled(String plugin) {
        return score.isEnabled(plugin, multiPoint.isEnabled(plugin, true));
    }

    /** Returns the plugin's score weight. */
    public int weight(String plugin, int defaultValue) {
        return score.weight(plugin, multiPoint.weight(plugin, defaultValue));
    }

    public boolean isPreemptionEnabled() {
        String plugin = "DefaultPreemption";
        return postFilter.isEnabled(plugin, multiPoint.isEnabled(plugin, true));
    }
}
