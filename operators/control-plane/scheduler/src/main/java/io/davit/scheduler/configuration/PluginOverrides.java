package io.davit.scheduler.configuration;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A profile's changes to the default plugins. */
public record PluginOverrides(
        ExtensionPoint multiPoint, ExtensionPoint filter, ExtensionPoint postFilter, ExtensionPoint score) {

    private static final String ALL = "*";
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
    private record Choice(String name, int weight) {}

    /** An extension point. */
    public record ExtensionPoint(List<Choice> enabled, Set<String> disabled) {

        static ExtensionPoint of(ConfigurationSection section) {
            section.only("enabled", "disabled");
            return new ExtensionPoint(
                    section.parts("enabled").stream()
                            .map(each -> new Choice(
                                    name(each.only("name", "weight")), each.number("weight", 0, 0, MAX_WEIGHT)))
                            .toList(),
                    Set.copyOf(section.parts("disabled").stream()
                            .map(each -> ALL.equals(each.text("name", "")) ? ALL : name(each))
                            .distinct()
                            .toList()));
        }

        private static String name(ConfigurationSection plugin) {
            String name = plugin.requiredText("name");
            if (!KNOWN_PLUGINS.contains(name)) {
                throw plugin.problem(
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

        private Optional<Choice> choice(String plugin) {
            return enabled.stream().filter(each -> each.name().equals(plugin)).findFirst();
        }

        /** Returns whether the plugin is enabled. A plugin that is not mentioned keeps its previous state. */
        boolean has(String plugin, boolean before) {
            return choice(plugin).isPresent() || (before && !disabled.contains(plugin) && !disabled.contains(ALL));
        }

        int weight(String plugin, int before) {
            return choice(plugin)
                    .map(Choice::weight)
                    .filter(weight -> weight > 0)
                    .orElse(before);
        }
    }

    static PluginOverrides of(ConfigurationSection section) {
        section.only("multiPoint", "filter", "postFilter", "score");
        return new PluginOverrides(
                ExtensionPoint.of(section.part("multiPoint")),
                ExtensionPoint.of(section.part("filter")),
                ExtensionPoint.of(section.part("postFilter")),
                ExtensionPoint.of(section.part("score")));
    }

    public boolean filters(String plugin) {
        return filter.has(plugin, multiPoint.has(plugin, true));
    }

    public boolean scores(String plugin) {
        return score.has(plugin, multiPoint.has(plugin, true));
    }

    /** Returns the plugin's score weight. */
    public int weight(String plugin, int defaultValue) {
        return score.weight(plugin, multiPoint.weight(plugin, defaultValue));
    }

    public boolean preempt() {
        String plugin = "DefaultPreemption";
        return postFilter.has(plugin, multiPoint.has(plugin, true));
    }
}
