package io.davit.scheduler.decision;

import static io.davit.scheduler.decision.ClusterFixture.containerWithCpuRequest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.scheduler.Scheduler;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.configuration.ConfigurationException;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.profile.Profile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProfileTest {

    private final ClusterFixture clusterFixture = new ClusterFixture();

    private static SchedulerConfiguration parseConfiguration(String text) {
        return SchedulerConfiguration.read(
                "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n" + text);
    }

    private static Profile parseProfile(String fields) {
        return Profile.fromConfiguration(parseConfiguration("profiles: [{schedulerName: mine, " + fields + "}]"))
                .getFirst();
    }

    private Decision schedule(PodInfo pod, String fields) {
        return Decision.schedule(pod, clusterFixture.snapshot(), parseProfile(fields), new SchedulerRandom(1));
    }

    @Test
    void usesDefaultsForUnsetFields() {
        Profile defaultValue = Profile.defaults("mine");
        Profile read = parseProfile("plugins: {}");

        assertThat(read.filters().stream().map(FilterPlugin.NamedFilter::name))
                .containsExactlyElementsOf(defaultValue.filters().stream()
                        .map(FilterPlugin.NamedFilter::name)
                        .toList());
        assertThat(read.scorePlugins().stream().map(each -> each.name() + each.weight()))
                .containsExactlyElementsOf(defaultValue.scorePlugins().stream()
                        .map(each -> each.name() + each.weight())
                        .toList());
        assertThat(read.preemptionEnabled()).isTrue();
        assertThat(parseConfiguration("profiles: [{}]").profiles().getFirst().schedulerName())
                .isEqualTo(Scheduler.DEFAULT_SCHEDULER_NAME);
        assertThat(parseConfiguration("profiles: [{}]").initialBackoff()).isEqualTo(Duration.ofSeconds(1));
        assertThat(parseConfiguration("profiles: [{}]").maxBackoff()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void overridesWeightsAndDisablesPlugins() {
        Profile profile = parseProfile("""
                percentageOfNodesToScore: 100, plugins: {
                  multiPoint: {disabled: [{name: DefaultPreemption}], enabled: [{name: NodeAffinity, weight: 7}]},
                  filter: {disabled: [{name: TaintToleration}]},
                  score: {disabled: [{name: "*"}], enabled: [{name: NodeAffinity}, {name: ImageLocality, weight: 4}]}}
                """);

        assertThat(profile.scorePlugins().stream().map(each -> each.name() + " " + each.weight()))
                .isEqualTo(List.of("NodeAffinity 7", "ImageLocality 4"));
        assertThat(profile.filters().stream().map(FilterPlugin.NamedFilter::name))
                .doesNotContain("TaintToleration")
                .contains("NodeName");
        assertThat(profile.preemptionEnabled()).isFalse();
        assertThat(profile.feasibleNodesToFind(5_000)).isEqualTo(5_000);
    }

    @Test
    void supportsMostAllocatedScoring() {
        clusterFixture.addNode("a").addPod(clusterFixture.newPod("", containerWithCpuRequest("2")));
        clusterFixture.addNode("b").addPod(clusterFixture.newPod("", containerWithCpuRequest("1")));

        assertThat(schedule(clusterFixture.newPod("", containerWithCpuRequest("1")), "plugins: {}"))
                .isEqualTo(new Decision.NodeSelected("b"));
        assertThat(schedule(clusterFixture.newPod("", containerWithCpuRequest("1")), """
                plugins: {score: {disabled: [{name: NodeResourcesBalancedAllocation}]}},
                pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}]
                """))
                .isEqualTo(new Decision.NodeSelected("a"));
    }

    @Test
    void canDisablePreemption() {
        clusterFixture.addNode("a").addPod(clusterFixture.newPod("", containerWithCpuRequest("3")));

        assertThat(schedule(
                        clusterFixture.newPod("", containerWithCpuRequest("3") + "\npriority: 1"),
                        "plugins: {postFilter: {disabled: [{name: DefaultPreemption}]}}"))
                .isEqualTo(new Decision.Unschedulable("0/1 nodes are available: 1 Insufficient cpu."));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            profiles: []                                                | profiles is required: define at least one profile
            profiles: [{schedulerName: a}, {schedulerName: a}]          | profiles[1].schedulerName is already used by another profile: a
            profiles: [{schedulerName: a}, {}]                          | profiles[1].schedulerName is missing
            profiles: [{percentageOfNodesToScore: 101}]                 | profiles[0].percentageOfNodesToScore must be an integer from 0 to 100, not 101
            profiles: [{plugins: {reserve: {}}}]                        | profiles[0].plugins.reserve is not supported; supported fields: filter, multiPoint
            profiles: [{plugins: {score: {enabled: [{name: Mine}]}}}]   | profiles[0].plugins.score.enabled[0].name "Mine" is not a configurable plugin
            profiles: [{pluginConfig: [{name: InterPodAffinity}]}]      | profiles[0].pluginConfig[0].name must be NodeResourcesFit
            profile: []                                                 | profile is not supported; supported fields: apiVersion
            profiles: 3                                                 | profiles must be a list
            {profiles: [{}], extenders: [{}]}                           | extenders[0].urlPrefix is missing
            {profiles: [{}], extenders: [{urlPrefix: here}]}            | extenders[0].urlPrefix must be a URL such as http://
            {profiles: [{}], extenders: [{urlPrefix: "http://e", preemptVerb: p}]} | extenders[0].preemptVerb is not supported
            """)
    void rejectsInvalidConfigurationWithFieldPath(String text, String problem) {
        String fields =
                text.startsWith("{") ? text.substring(1, text.length() - 1).replace("], ext", "]\next") : text;

        assertThatThrownBy(() -> parseConfiguration(fields))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith(problem);
    }

    @Test
    void rejectsAFileThatIsNotAKubeSchedulerConfiguration() {
        assertThatThrownBy(() -> SchedulerConfiguration.read("kind: Pod"))
                .hasMessageStartingWith("the file must begin with apiVersion: kubescheduler.config.k8s.io/v1");
        assertThatThrownBy(() -> SchedulerConfiguration.read("a: ["))
                .hasMessageStartingWith("the file is not valid YAML: ");
        assertThatThrownBy(() -> SchedulerConfiguration.read("- a")).hasMessage("the file must be an object");
    }
}
