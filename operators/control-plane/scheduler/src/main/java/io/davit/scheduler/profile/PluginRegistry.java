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
                new FilterPlugin.NamedFilter("NodeUnschedulable", (pod, cluster) -> NodeFilters.nodeUnschedulable(pod)),
                new FilterPlugin.NamedFilter("NodeName", (pod, cluster) -> NodeFilters.nodeName(pod)),
                new FilterPlugin.NamedFilter("TaintToleration", (pod, cluster) -> NodeFilters.taintToleration(pod)),
                new FilterPlugin.NamedFilter("NodeAffinity", (pod, cluster) -> NodeFilters.nodeAffinity(pod)),
                new FilterPlugin.NamedFilter("NodePorts", (pod, cluster) -> NodeFilters.nodePorts(pod)),
                new FilterPlugin.NamedFilter(
                        "NodeResourcesFit", (pod, cluster) -> NodeFilters.nodeResourcesFit(pod, ignoredResources)),
                new FilterPlugin.NamedFilter("VolumeRestrictions", VolumeFilters::volumeRestrictions),
                new FilterPlugin.NamedFilter("NodeVolumeLimits", VolumeFilters::nodeVolumeLimits),
                new FilterPlugin.NamedFilter("VolumeBinding", VolumeBindingFilter::prepare),
                new FilterPlugin.NamedFilter("VolumeZone", VolumeFilters::volumeZone),
                new FilterPlugin.NamedFilter("PodTopologySpread", TopologySpreadFilter::prepare),
                new FilterPlugin.NamedFilter("InterPodAffinity", InterPodAffinityFilter::prepare),
                new FilterPlugin.NamedFilter("DynamicResources", DynamicResourcesFilter::prepare),
                new FilterPlugin.NamedFilter(
                        "NodeDeclaredFeatures", (pod, cluster) -> DeclaredFeatures.prepareFilter(pod)));
    }

    /** Returns all score plugins with their weights. */
    static List<ScorePlugin.WeightedPlugin> scorePlugins(ScoringStrategy strategy) {
        return List.of(
                new ScorePlugin.WeightedPlugin("TaintToleration", 3, NodeScores::taintToleration),
                new ScorePlugin.WeightedPlugin("NodeAffinity", 2, NodeScores::nodeAffinity),
                new ScorePlugin.WeightedPlugin(
                        "NodeResourcesFit", 1, (pod, nodes, cluster) -> NodeScores.resourcesFit(pod, nodes, strategy)),
                new ScorePlugin.WeightedPlugin("NodeResourcesBalancedAllocation", 1, NodeScores::balancedAllocation),
                new ScorePlugin.WeightedPlugin("PodTopologySpread", 2, TopologyScores::podTopologySpread),
                new ScorePlugin.WeightedPlugin("InterPodAffinity", 2, TopologyScores::interPodAffinity),
                new ScorePlugin.WeightedPlugin("ImageLocality", 1, NodeScores::imageLocality));
    }
}
