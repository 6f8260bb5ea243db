package io.davit.scheduler.profile;

import io.davit.scheduler.configuration.ProfileSettings.ScoringStrategy;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.ScorePlugin;
import io.davit.scheduler.plugin.devices.DynamicResourcesFilter;
import io.davit.scheduler.plugin.nodes.DeclaredFeatures;
import io.davit.scheduler.plugin.nodes.NodeFilters;
import io.davit.scheduler.plugin.nodes.NodeScores;
import io.davit.scheduler.plugin.topology.InterPodAffinityFilter;
import io.davit.scheduler.plugin.topology.TopologyScores;
import io.davit.scheduler.plugin.topology.TopologySpreadFilter;
import io.davit.scheduler.plugin.volumes.VolumeBindingFilter;
import io.davit.scheduler.plugin.volumes.VolumeFilters;
import java.util.List;
import java.util.Set;

/** The registry of plugins, under their kube-scheduler names. */
final class PluginRegistry {

    private PluginRegistry() {}

    /**
     * Returns all filters in evaluation order. The first that rejects a node ends its evaluation.
     *
     * @param ignoredResources the resources that an extender checks instead
     */
    static List<FilterPlugin.NamedFilter> filterPlugins(Set<String> ignoredResources) {
        return List.of(
                new FilterPlugin.NamedFilter(
                        "NodeUnschedulable", (pod, cluster) -> NodeFilters.nodeUnschedulableFilter(pod)),
                new FilterPlugin.NamedFilter("NodeName", (pod, cluster) -> NodeFilters.nodeNameFilter(pod)),
                new FilterPlugin.NamedFilter(
                        "TaintToleration", (pod, cluster) -> NodeFilters.taintTolerationFilter(pod)),
                new FilterPlugin.NamedFilter("NodeAffinity", (pod, cluster) -> NodeFilters.nodeAffinityFilter(pod)),
                new FilterPlugin.NamedFilter("NodePorts", (pod, cluster) -> NodeFilters.nodePortsFilter(pod)),
                new FilterPlugin.NamedFilter(
                        "NodeResourcesFit",
                        (pod, cluster) -> NodeFilters.nodeResourcesFitFilter(pod, ignoredResources)),
                new FilterPlugin.NamedFilter("VolumeRestrictions", VolumeFilters::volumeRestrictionsFilter),
                new FilterPlugin.NamedFilter("NodeVolumeLimits", VolumeFilters::nodeVolumeLimitsFilter),
                new FilterPlugin.NamedFilter("VolumeBinding", VolumeBindingFilter::preFilter),
                new FilterPlugin.NamedFilter("VolumeZone", VolumeFilters::volumeZoneFilter),
                new FilterPlugin.NamedFilter("PodTopologySpread", TopologySpreadFilter::preFilter),
                new FilterPlugin.NamedFilter("InterPodAffinity", InterPodAffinityFilter::preFilter),
                new FilterPlugin.NamedFilter("DynamicResources", DynamicResourcesFilter::preFilter),
                new FilterPlugin.NamedFilter(
                        "NodeDeclaredFeatures", (pod, cluster) -> DeclaredFeatures.preFilter(pod)));
    }

    /** Returns all score plugins with their weights. */
    static List<ScorePlugin.WeightedPlugin> scorePlugins(ScoringStrategy strategy) {
        return List.of(
                new ScorePlugin.WeightedPlugin("TaintToleration", 3, NodeScores::scoreTaintToleration),
                new ScorePlugin.WeightedPlugin("NodeAffinity", 2, NodeScores::scoreNodeAffinity),
                new ScorePlugin.WeightedPlugin(
                        "NodeResourcesFit",
                        1,
                        (pod, nodes, cluster) -> NodeScores.scoreResourcesFit(pod, nodes, strategy)),
                new ScorePlugin.WeightedPlugin(
                        "NodeResourcesBalancedAllocation", 1, NodeScores::scoreBalancedAllocation),
                new ScorePlugin.WeightedPlugin("PodTopologySpread", 2, TopologyScores::scorePodTopologySpread),
                new ScorePlugin.WeightedPlugin("InterPodAffinity", 2, TopologyScores::scoreInterPodAffinity),
                new ScorePlugin.WeightedPlugin("ImageLocality", 1, NodeScores::scoreImageLocality));
    }
}
