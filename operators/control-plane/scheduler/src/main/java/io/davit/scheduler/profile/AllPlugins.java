package io.davit.scheduler.profile;

import io.davit.scheduler.configuration.ProfileSettings.Packing;
import io.davit.scheduler.plugin.Filter;
import io.davit.scheduler.plugin.Score;
import io.davit.scheduler.plugin.devices.DevicesFilter;
import io.davit.scheduler.plugin.nodes.DeclaredFeatures;
import io.davit.scheduler.plugin.nodes.NodeFilters;
import io.davit.scheduler.plugin.nodes.NodeScores;
import io.davit.scheduler.plugin.topology.AffinityFilter;
import io.davit.scheduler.plugin.topology.SpreadFilter;
import io.davit.scheduler.plugin.topology.TopologyScores;
import io.davit.scheduler.plugin.volumes.BindingFilter;
import io.davit.scheduler.plugin.volumes.VolumeFilters;
import java.util.List;
import java.util.Set;

/** The registry of plugins, under their kube-scheduler names. */
final class AllPlugins {

    private AllPlugins() {}

    /**
     * Returns all filters in evaluation order. The first that rejects a node ends its evaluation.
     *
     * @param ignored the resources that an extender checks instead
     */
    static List<Filter.Named> filters(Set<String> ignored) {
        return List.of(
                new Filter.Named("NodeUnschedulable", (pod, cluster) -> NodeFilters.schedulable(pod)),
                new Filter.Named("NodeName", (pod, cluster) -> NodeFilters.named(pod)),
                new Filter.Named("TaintToleration", (pod, cluster) -> NodeFilters.tainted(pod)),
                new Filter.Named("NodeAffinity", (pod, cluster) -> NodeFilters.selected(pod)),
                new Filter.Named("NodePorts", (pod, cluster) -> NodeFilters.ports(pod)),
                new Filter.Named("NodeResourcesFit", (pod, cluster) -> NodeFilters.resources(pod, ignored)),
                new Filter.Named("VolumeRestrictions", VolumeFilters::restrictions),
                new Filter.Named("NodeVolumeLimits", VolumeFilters::limits),
                new Filter.Named("VolumeBinding", BindingFilter::of),
                new Filter.Named("VolumeZone", VolumeFilters::zones),
                new Filter.Named("PodTopologySpread", SpreadFilter::of),
                new Filter.Named("InterPodAffinity", AffinityFilter::of),
                new Filter.Named("DynamicResources", DevicesFilter::of),
                new Filter.Named("NodeDeclaredFeatures", (pod, cluster) -> DeclaredFeatures.of(pod)));
    }

    /** Returns all score plugins with their weights. */
    static List<Score.Weighted> scores(Packing packing) {
        return List.of(
                new Score.Weighted("TaintToleration", 3, NodeScores::taints),
                new Score.Weighted("NodeAffinity", 2, NodeScores::affinity),
                new Score.Weighted(
                        "NodeResourcesFit", 1, (pod, nodes, cluster) -> NodeScores.packed(pod, nodes, packing)),
                new Score.Weighted("NodeResourcesBalancedAllocation", 1, NodeScores::balanced),
                new Score.Weighted("PodTopologySpread", 2, TopologyScores::spread),
                new Score.Weighted("InterPodAffinity", 2, TopologyScores::nearness),
                new Score.Weighted("ImageLocality", 1, NodeScores::images));
    }
}
