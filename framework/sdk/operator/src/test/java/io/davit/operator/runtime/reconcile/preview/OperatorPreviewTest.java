package io.davit.operator.runtime.reconcile.preview;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Stalled;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.preview.PreviewReport;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.reconcile.startup.OperatorFactory;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Which resources a preview visits, and in which order it expects their rollout. */
@Tag("slow")
class OperatorPreviewTest {

    @Operator(name = "sites", selector = "tier")
    record Sites(String scheduler) {
        @Check
        void check(Site site) {
            if (site.getSpec().note().equals("rejected")) {
                throw new Stalled("Rejected", "the note is rejected");
            }
        }

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder().addToData("scheduler", scheduler).build();
        }

        @Desired
        Optional<Deployment> server(Site site) {
            return Optional.of(site.workload(
                            Deployment.class,
                            "schedulerName: " + scheduler + ", volumes: [{name: data, emptyDir: {}}]"))
                    .filter(any -> site.getSpec().replicas() > 0);
        }

        @Cleanup
        void close(Site site) {}
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final List<String> lines = new ArrayList<>();

    @BeforeEach
    void start() {
        operator.start(new Sites("first"));
    }

    @Test
    void rolloutOrderHasOnlyTheResourcesWhosePodsRestartAndEachResourceIsListedOnce() {
        install("idle", 0);
        install("unready", 1);
        install("web", 1);
        namespace.setAvailable("web", true);
        operator.settle("web");

        assertThat(preview("")).containsExactly("web", "unready (not ready)");
        assertThat(lines)
                .filteredOn(line -> line.startsWith("Site "))
                .containsExactly("Site idle", "Site unready", "Site web");
    }

    @Test
    void showsTheRestartOfAWorkloadWhoseConflictingFieldsWouldBeRemoved() {
        install("a", 1);
        namespace.patch(
                Deployment.class,
                "a",
                "spec: {template: {spec: {volumes: [{name: data, secret: {secretName: edited}}]}}}");
        String version = namespace.get(Deployment.class, "a").getMetadata().getResourceVersion();

        preview("");

        assertThat(lines).anyMatch(line -> line.startsWith("restart")).noneMatch(line -> line.startsWith("error"));
        assertThat(namespace.get(Deployment.class, "a").getMetadata().getResourceVersion())
                .isEqualTo(version);
    }

    @Test
    void saysWhyItCannotPreviewAResource() {
        Stream.of("deleted", "paused", "rejected").forEach(name -> install(name, 0));
        namespace.delete(Site.class, "deleted");
        namespace.annotate("paused", Annotations.PAUSED, "true");
        namespace.edit("rejected", "note: rejected");

        preview("");

        assertThat(lines)
                .containsExactly(
                        "Site deleted",
                        "unknown the resource is being deleted",
                        "Site paused",
                        "unknown reconciliation is paused",
                        "Site rejected",
                        "error check: the note is rejected");
    }

    @Test
    void showsAResourceThatHasLeftTheSelectorOnlyInASelectedNamespace() {
        install("a", 0);
        namespace.patch(Site.class, "a", "metadata: {labels: null}");
        preview("kubernetes.io/metadata.name=other");
        assertThat(lines).isEmpty();

        preview("");

        assertThat(lines)
                .hasSize(2)
                .startsWith("Site a")
                .last()
                .asString()
                .startsWith("unknown the resource is not managed");
    }

    private void install(String name, int replicas) {
        namespace.createSite(name, replicas);
        namespace.patch(Site.class, name, "metadata: {labels: {tier: web}}");
        operator.settle(name);
    }

    /** Returns the rollout order. */
    private List<String> preview(String namespaceSelector) {
        try (OperatorPreview preview = OperatorFactory.newPreview(
                OperatorPlan.of(Sites.class),
                new Sites("second"),
                namespace.newApiClient(),
                Set.of(namespace.name()),
                namespace.name() + "/key",
                ObjectSettings.NONE,
                new OperatorClock(Clock.systemUTC()))) {
            preview.run(Duration.ofSeconds(30), namespaceSelector, new PreviewReport(this::addLine));
            return preview.predictRolloutOrder().stream()
                    .map(namespace::withoutName)
                    .toList();
        }
    }

    private void addLine(String line) {
        if (!line.isEmpty()) {
            lines.add(namespace.withoutName(line).strip().replaceAll(" +", " "));
        }
    }
}
