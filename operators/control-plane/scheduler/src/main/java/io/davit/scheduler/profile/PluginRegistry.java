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
     * @param ignored the resources that an extender checks instead
     */
    static List<FilterPlugin.Named> filters(Set<String> ignored) {
        return List.of(
                new FilterPlugin.Named("NodeUnschedulable", (pod, cluster) -> NodeFilters.schedulable(pod)),
                new FilterPlugin.Named("NodeName", (pod, cluster) -> NodeFilters.nodeName(pod)),
                new FilterPlugin.Named("TaintToleration", (pod, cluster) -> NodeFilters.taintToleration(pod)),
                new FilterPlugin.Named("NodeAffinity", (pod, cluster) -> NodeFilters.selected(pod)),
                new FilterPlugin.Named("NodePorts", (pod, cluster) -> NodeFilters.ports(pod)),
                new FilterPlugin.Named("NodeResourcesFit", (pod, cluster) -> NodeFilters.resources(pod, ignored)),
                new FilterPlugin.Named("VolumeRestrictions", VolumeFilters::restrictions),
                new FilterPlugin.Named("NodeVolumeLimits", VolumeFilters::limits),
                new FilterPlugin.Named("VolumeBinding", VolumeBindingFilter::of),
                new FilterPlugin.Named("VolumeZone", VolumeFilters::zones),
                new FilterPlugin.Named("PodTopologySpread", TopologySpreadFilter::of),
                new FilterPlugin.Named("InterPodAffinity", InterPodAffinityFilter::of),
                new FilterPlugin.Named("DynamicResources", DynamicResourcesFilter::of),
                new FilterPlugin.Named("NodeDeclaredFeatures", (pod, cluster) -> DeclaredFeatures.of(pod)));
    }

    /** Returns all score plugins with their weights. */
    static List<ScorePlugin.Weighted> scores(ScoringStrategy packing) {
        return List.of(
                new ScorePlugin.Weighted("TaintToleration", 3, NodeScores::taints),
                new ScorePlugin.Weighted("NodeAffinity", 2, NodeScores::affinity),
                new ScorePlugin.Weighted(
                        "NodeResourcesFit", 1, (pod, nodes, cluster) -> NodeScores.resourcesFit(pod, nodes, packing)),
                new ScorePlugin.Weighted("NodeResourcesBalancedAllocation", 1, NodeScores::balancedAllocation),
                new ScorePlugin.Weighted("PodTopologySpread", 2, TopologyScores::spread),
                new ScorePlugin.Weighted("InterPodAffinity", 2, TopologyScores::nearness),
                new ScorePlugin.Weighted("ImageLocality", 1, NodeScores::images));
    }
}
