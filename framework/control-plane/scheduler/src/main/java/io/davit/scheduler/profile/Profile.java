package io.davit.scheduler.profile;

import io.davit.scheduler.configuration.ProfileSettings;
import io.davit.scheduler.configuration.ProfileSettings.ScoringStrategy;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.ScorePlugin;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The scheduling profile for one {@code schedulerName}.
 *
 * @param percentageOfNodesToScore {@code percentageOfNodesToScore}; 0 for a default that decreases with cluster size
 * @param preemptionEnabled whether preemption is enabled
 * @param extenders called for the nodes that pass the filters
 */
public record Profile(
        String schedulerName,
        List<FilterPlugin.NamedFilter> filters,
        List<ScorePlugin.WeightedPlugin> scorePlugins,
        int percentageOfNodesToScore,
        boolean preemptionEnabled,
        List<Extender> extenders) {

    /** The minimum number of feasible nodes to look for. */
    private static final int MIN_FEASIBLE_NODES = 100;

    public static Profile defaults(String schedulerName) {
        return new Profile(
                schedulerName,
                PluginRegistry.filterPlugins(Set.of()),
                PluginRegistry.scorePlugins(ScoringStrategy.DEFAULT),
                0,
                true,
                List.of());
    }

    public static List<Profile> fromConfiguration(SchedulerConfiguration configuration) {
        List<Extender> extenders =
                configuration.extenders().stream().map(Extender::new).toList();
        Set<String> ignoredResources = configuration.extenders().stream()
                .flatMap(each -> each.ignoredResources().stream())
                .collect(Collectors.toUnmodifiableSet());
        return configuration.profiles().stream()
                .map(each -> fromSettings(each, ignoredResources, extenders))
                .toList();
    }

    private static Profile fromSettings(
            ProfileSettings settings, Set<String> ignoredResources, List<Extender> extenders) {
        return new Profile(
                settings.schedulerName(),
                PluginRegistry.filterPlugins(ignoredResources).stream()
                        .filter(each -> settings.plugins().isFilterEnabled(each.name()))
                        .toList(),
                PluginRegistry.scorePlugins(settings.scoringStrategy()).stream()
                        .filter(each -> settings.plugins().isScoreEnabled(each.name()))
                        .map(each -> each.withWeight(settings.plugins().weight(each.name(), each.weight())))
                        .toList(),
                settings.percentageOfNodesToScore(),
                settings.plugins().isPreemptionEnabled(),
                extenders);
    }

    /** Returns the number of feasible nodes after which the search stops. */
    public int feasibleNodesToFind(int nodeCount) {
        int share = percentageOfNodesToScore > 0 ? percentageOfNodesToScore : Math.max(5, 50 - nodeCount / 125);
        return nodeCount < MIN_FEASIBLE_NODES || !extenders.isEmpty()
                ? nodeCount
                : Math.max(MIN_FEASIBLE_NODES, (int) ((long) nodeCount * share / 100));
    }
}
