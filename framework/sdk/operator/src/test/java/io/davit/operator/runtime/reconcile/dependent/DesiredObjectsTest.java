package io.davit.operator.runtime.reconcile.dependent;

import static io.davit.operator.runtime.reconcile.TestObjects.API;
import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Template;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What one reconciliation does with the objects that the methods return. */
@Tag("slow")
class DesiredObjectsTest {

    @Group("absent.example.com")
    @Version("v1")
    public static class Monitor extends CustomResource<Site.Spec, Site.Status> implements Namespaced {}

    @Operator(name = "sites")
    static final class Pages {
        Map<String, String> keysByPage = new TreeMap<>();

        @Desired
        List<ConfigMap> pages(Site site) {
            return keysByPage.entrySet().stream()
                    .map(page -> new ConfigMapBuilder()
                            .withNewMetadata()
                            .withName(page.getKey())
                            .endMetadata()
                            .addToData(page.getValue(), "")
                            .build())
                    .toList();
        }
    }

    @Operator(name = "sites")
    static final class SinglePod {
        @Desired(recreate = true)
        Pod server(Site site) {
            return Template.of("spec: " + site.podSpec("")).as(Pod.class);
        }
    }

    @Operator(name = "sites")
    static final class Monitored {
        @Desired(awaited = false)
        Optional<Monitor> monitor(Site site) {
            return Optional.of(new Monitor());
        }
    }

    @Operator(name = "sites", orderedTeardown = true)
    static final class Ordered {
        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMap();
        }

        @Desired
        Deployment server(Site site, ConfigMap settings) {
            return site.workload(Deployment.class, "");
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final Pages pages = new Pages();

    @BeforeEach
    void createSite() {
        namespace.createSite("a", 1);
    }

    @Test
    void rejectionHoldsBackLaterUpdatesAndDeletionsButNoCreation() {
        pages.keysByPage.putAll(Map.of("a", "old", "b", "old", "c", "old", "removed", "old"));
        operator.start(pages);
        operator.settle("a");
        pages.keysByPage =
                new TreeMap<>(Map.of("a", "new", "b", "not valid", "c", "new", "d", "new", "e", "not valid"));

        Report report = operator.reconcile("a");

        assertThat(operator.writesOf(report)).containsExactly("changed ConfigMap a", "created ConfigMap d");
        assertThat(operator.problemsOf(report)).singleElement().asString().contains("\"b\" is invalid");
    }

    @ParameterizedTest
    @CsvSource({"true, True", "false, False"})
    void adoptionDoesNotChangeWhetherADeploymentIsReady(boolean available, String ready) {
        operator.start(new Ordered());
        operator.settle("a");
        namespace.patch(Deployment.class, "a", "metadata: {annotations: null, ownerReferences: null}");
        namespace.setAvailable("a", available);

        assertThat(operator.settle("a")).contains("adopted Deployment a");
        assertThat(namespace.condition("a", "Ready")).startsWith(ready).doesNotContain("not observed");

        namespace.edit("a", "image: new");
        operator.settle("a");
        assertThat(namespace.condition("a", "Ready")).contains("has not observed the latest generation");
    }

    @Test
    void nameConflictHoldsBackNoOtherObjectAndOnlyTheFirstIsReported() {
        Stream.of("a", "b").forEach(name -> namespace.create(ConfigMap.class, name, ""));
        pages.keysByPage.putAll(Map.of("a", "key", "b", "key", "c", "key"));
        operator.start(pages);

        Report report = operator.reconcile("a");

        assertThat(operator.writesOf(report)).containsExactly("created ConfigMap c");
        assertThat(operator.problemsOf(report)).singleElement().asString().contains("ConfigMap a");
    }

    @Test
    void pollsAnObstacleThatNoInformerSees() {
        namespace.create(ConfigMap.class, "page", "");
        pages.keysByPage.put("page", "key");
        operator.start(pages);

        Requeue requeue = operator.reconcile("a").requeue();

        assertThat(requeue.backoff()).isFalse();
        assertThat(requeue.delay()).isEqualTo(Duration.ofSeconds(5));
    }

    /** The clock stands still, so only an event can end the wait. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void continuesWithoutPollingWhenAWatchedObstacleIsDeletedOrHandedOver(boolean deleted) {
        namespace.create(ConfigMap.class, "page", "metadata: {labels: {sites/part: other}}");
        pages.keysByPage.put("page", "key");
        operator.start(pages);
        assertThat(operator.reconcile("a").requeue().delay()).isNull();
        operator.startQueue();
        operator.awaitIdle();
        assertThat(namespace.condition("a", "Ready")).startsWith("False Exists");

        if (deleted) {
            namespace.delete(ConfigMap.class, "page");
        } else {
            namespace.patch(ConfigMap.class, "page", "metadata: {labels: {sites/part: ''}}");
        }

        TestServer.await("it is ready", () -> namespace.condition("a", "Ready").startsWith("True"));
    }

    @Test
    void podThatNeverStartedIsReplacedOnlyAfterADelay() {
        operator.start(new SinglePod());
        operator.settle("a");
        namespace.patchStatus(Pod.class, "a", "phase: Failed");
        Report early = operator.reconcile("a");
        assertThat(early.actions()).isEmpty();
        assertThat(operator.problemsOf(early)).contains("Recreating server: Pod a has ended, and is being recreated");

        operator.advance(Objects.requireNonNull(early.requeue().delay()));

        // If the watch reports the pod as terminating first, the next reconciliation creates it.
        assertThat(operator.settle("a")).containsExactly("deleted Pod a", "created Pod a");
    }

    @Test
    void podThatHasRunIsReplacedAtOnce() {
        operator.start(new SinglePod());
        operator.settle("a");
        namespace.patchStatus(Pod.class, "a", "phase: Failed, containerStatuses: [{name: main}]");

        assertThat(operator.settle("a")).containsExactly("deleted Pod a", "created Pod a");
    }

    @Test
    void teardownDeletesAnObjectOnlyAfterThoseThatNeedItAreGone() {
        operator.start(new Ordered());
        operator.settle("a");
        namespace.delete(Site.class, "a");

        Report first = operator.reconcile("a");
        assertThat(operator.writesOf(first)).containsExactly("deleted Deployment a");
        assertThat(operator.problemsOf(first)).containsExactly("Terminating deletion: Deployment a is being deleted");
        assertThat(operator.step("a")).isEmpty();

        namespace.patch(Deployment.class, "a", "metadata: {finalizers: null}");

        assertThat(operator.step("a")).containsExactly("deleted ConfigMap a");
    }

    @Test
    void kindThatAppearsIsNamedAsTheTriggerOfTheReconciliation() {
        operator.start(new Monitored());
        assertThat(operator.reconcile("a").problems()).isEmpty();
        operator.startQueue();

        namespace.installCrd(Monitor.class);

        TestServer.await(
                "the reconciliation",
                () -> operator.running()
                        .explanations()
                        .find(namespace.key("a").toString())
                        .filter(each ->
                                each.trigger().equals("the cluster now serves monitors of absent.example.com/v1"))
                        .isPresent());
        assertThat(namespace.names(Monitor.class)).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # volume                 | desired | applied
        emptyDir: {}             | 1       | 3
        emptyDir: {}             | 4       | 4
        configMap: {name: a}     | 1       | 1
        secret: {secretName: a}  | 1       | 1
        projected: {defaultMode: 1} | 1    | 1
        downwardAPI: {defaultMode: 1} | 1  | 1
        """)
    void guessScalesDownOnlyPodsWithoutWritableVolumes(String volume, int desired, int applied) {
        Deployment live = object(
                Deployment.class, "a", "spec: {replicas: 3, template: {spec: {volumes: [{%s}]}}}".formatted(volume));

        HasMetadata result =
                ScaleDowns.prevent(API, object(Deployment.class, "a", "spec: {replicas: %d}".formatted(desired)), live);

        assertThat(((Deployment) result).getSpec().getReplicas()).isEqualTo(applied);
    }
}
