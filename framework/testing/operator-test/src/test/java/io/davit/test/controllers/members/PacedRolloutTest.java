package io.davit.test.controllers.members;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.await.Await;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.Resources;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.preview.PreviewReport;
import io.davit.operator.runtime.reconcile.preview.OperatorPreview;
import io.davit.operator.runtime.reconcile.rollout.RolloutProgress;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.reconcile.startup.OperatorFactory;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.storage.Change;
import io.davit.storage.Store;
import io.davit.storage.Subscription;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.ResourceNotFoundException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** Upgrades an operator with several resources. Each release is a new process, and each test has its own namespace. */
@Tag("slow")
class PacedRolloutTest {

    private static final Store STORE = MemoryStore.create();
    private static final Tenants.Release FIRST = Tenants.Release.of("1", "app:1");
    private static final Tenants.Release GOOD = Tenants.Release.of("2", "app:2");
    private static final Tenants.Release BAD = Tenants.Release.of("bad", QuorumTests.BAD_IMAGE);
    private static final String RELEASE = "davit.operator.rollout.release=";
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final ReleasedCluster CLUSTER = new ReleasedCluster(STORE);

    private final String namespace = "test-" + UUID.randomUUID();
    private final NamespacedKubernetesClient client =
            CLUSTER.client.adapt(NamespacedKubernetesClient.class).inNamespace(namespace);
    private final List<ConfigurableApplicationContext> replicas = new ArrayList<>();
    private final List<String> properties = new ArrayList<>(List.of(
            "davit.operator.namespaces=" + namespace,
            "davit.operator.rollout.paced=true",
            "davit.operator.rollout.min-ready-time=1s"));

    /** Each change of a pod template, such as {@code a app:2}. */
    private final List<String> updates = new CopyOnWriteArrayList<>();

    private final Subscription writes =
            STORE.watch("/registry/deployments/" + namespace + "/", STORE.revision(), this::onWrite);

    @BeforeAll
    static void installCrd() {
        CrdGenerator.of(List.of(Tenants.class))
                .forEach(crd -> CLUSTER.client.resource(crd).create());
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
        STORE.close();
    }

    @BeforeEach
    void createNamespace() {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .create();
        setSecret("shared", "1");
    }

    @AfterEach
    void deleteNamespace() {
        writes.close();
        replicas.forEach(ConfigurableApplicationContext::close);
        client.namespaces().withName(namespace).delete();
    }

    @Test
    void goodReleaseFollowsTheLabelsAndItsRollbackDoesNotWait() {
        install("a", "b", "c");
        label("a", "last");
        label("c", "first");

        upgrade(GOOD);
        awaitUpdates("c app:2", "b app:2", "a app:2");
        awaitSettled("a", "b", "c");

        properties.add("davit.operator.rollout.min-ready-time=1h");
        upgrade(FIRST);
        eventually(() -> assertThat(updates).containsExactlyInAnyOrder("a app:1", "b app:1", "c app:1"));
    }

    @Test
    void badReleaseHaltsAfterOneResourceAndItsRollbackTouchesNoOther() {
        properties.add("davit.operator.rollout.paced=false");
        install("a", "b", "c");
        properties.addAll(List.of("davit.operator.rollout.paced=true", "davit.operator.rollout.progress-deadline=2s"));

        upgrade(BAD.withExtras());
        awaitHalt("c", "a");
        assertThat(updates).containsExactly("a " + BAD.image());
        assertThat(condition("b", "Ready")).startsWith("True");
        assertThat(client.configMaps().withName("b").require().getData()).containsEntry("release", "1");
        assertThat(client.configMaps().withName("b-banner").get()).isNotNull();
        assertThat(client.batch().v1().jobs().list().getItems())
                .map(Resources::name)
                .containsExactly("a-migration");
        assertThat(gauge("davit.operator.rollout.halted")).isEqualTo(1);
        assertThat(RolloutProgress.describe(
                        "quorums", quorum("c").get(), quorums().list().getItems()))
                .contains(
                        "0 of 3 resources are up to date: 0 updating, 1 failed, 2 waiting",
                        namespace + "/c is number 2 in line");

        upgrade(BAD.withExtras());
        eventually(() -> assertThat(gauge("davit.operator.rollout.halted")).isEqualTo(1));
        assertThat(updates).isEmpty();

        upgrade(FIRST);
        awaitSettled("a", "b", "c");
        assertThat(updates).containsExactly("a app:1");
        eventually(() -> assertThat(gauge("davit.operator.rollout.halted")).isZero());
    }

    @Test
    void editTakesTheNextTurnButOnlyRepairsAndRequestsExceedTheBudget() {
        install("edited", "late", "repaired", "requested", "waiting");
        properties.add("davit.operator.rollout.min-ready-time=1h");
        Tenants.Release release = Tenants.Release.of("2", "app:2");
        upgrade(release);
        Stream.of("edited", "late", "repaired", "requested", "waiting").forEach(this::awaitPending);

        edit("edited", "storage", "3Gi");
        awaitUpdates("edited app:2");
        edit("late", "storage", "3Gi");
        awaitBlocked("late", "the edit waits");
        client.configMaps().withName("repaired").delete();
        awaitUpdates("edited app:2", "repaired app:2");
        annotate("requested", "davit.io/rollout", "now");
        annotate("waiting", "example.com/stamp", "1");
        client.services().withName("waiting").delete();
        client.configMaps().withName("waiting-banner").delete();
        release.primary().set("1");
        create("new");

        awaitSettled("new");
        eventually(() -> assertThat(selectorOf("waiting")).containsEntry("member", "1"));
        eventually(() ->
                assertThat(client.configMaps().withName("waiting-banner").get()).isNotNull());
        awaitUpdates("edited app:2", "repaired app:2", "requested app:2");
        assertThat(quorum("requested").get().getMetadata().getAnnotations()).doesNotContainKey("davit.io/rollout");
        assertThat(client.configMaps().withName("edited").require().getData()).containsEntry("release", "2");
        assertThat(client.configMaps().withName("waiting").require().getData()).containsEntry("release", "1");
        awaitPending("waiting");
    }

    @Test
    void haltHoldsWhileResourcesAreScaledEditedRenewedAndFailedOver() {
        install("a", "b", "c");
        edit("b", "replicas", 2);
        awaitSettled("b");
        properties.add("davit.operator.rollout.progress-deadline=2s");
        Tenants.Release bad = Tenants.Release.of("bad", BAD.image()).withExtras();
        upgrade(bad);
        awaitHalt("b", "a");

        edit("b", "replicas", 3);
        eventually(() -> assertThat(condition("b", "Ready")).startsWith("True"));
        assertThat(client.apps()
                        .deployments()
                        .withName("b")
                        .require()
                        .getStatus()
                        .getReadyReplicas())
                .isEqualTo(3);
        setSecret("b", "2");
        eventually(() -> assertThat(condition("b", "UpdatePending"))
                .contains("certificate, waits with it", "b davit.io/rollout=now"));
        bad.primary().set("1");
        eventually(() -> assertThat(selectorOf("b")).isEqualTo(Map.of("member", "1")));

        edit("c", "storage", "3Gi");
        awaitBlocked("c", "the edit waits");
        edit("c", "storage", "2Gi");
        eventually(() -> assertThat(condition("c", "Ready")).startsWith("True"));
        client.configMaps().withName("c").delete();
        awaitBlocked("c", "a repair or a failover is impossible");
        awaitUpdates("a " + BAD.image());
        assertThat(replicas.getFirst()
                        .getBean(MeterRegistry.class)
                        .get("davit.operator.rollout.halted.by")
                        .tag("resource_name", "a")
                        .gauge()
                        .value())
                .isEqualTo(1);

        upgrade(FIRST);
        awaitSettled("a", "b", "c");
        assertThat(updates).containsExactlyInAnyOrder("a app:1", "b app:1");
    }

    @Test
    void editDuringRestartWaitsOnlyIfThereIsAnotherRelease() {
        install("a");
        annotate("a", "davit.io/rollout", "skip");
        replicas.getFirst().close();
        edit("a", "storage", "3Gi");
        upgrade(FIRST);
        awaitUpdates("a app:1");
        awaitSettled("a");

        replicas.getFirst().close();
        edit("a", "storage", "4Gi");
        upgrade(GOOD);
        awaitBlocked("a", "the edit waits");
        assertThat(updates).isEmpty();
    }

    @Test
    void lostWorkloadDoesNotGetASkippedRelease() {
        install("a");
        annotate("a", "davit.io/rollout", "skip");
        replicas.getFirst().close();
        client.apps().deployments().withName("a").delete();

        upgrade(GOOD);

        awaitBlocked("a", "a repair or a failover is impossible");
        assertThat(client.apps().deployments().withName("a").get()).isNull();
    }

    @Test
    void restoredStatusLosesItsPendingUpdate() {
        install("a");
        annotate("a", "davit.io/rollout", "skip");
        upgrade(GOOD);
        eventually(() -> assertThat(condition("a", "UpdatePending")).startsWith("True Skipped"));
        replicas.getFirst().close();
        Object saved = quorum("a").require().get("status");
        quorum("a").subresource("status").patch(MERGE, "{\"status\": null}");
        quorum("a")
                .subresource("status")
                .patch(MERGE, client.getKubernetesSerialization().asJson(Map.of("status", saved)));
        annotate("a", "davit.io/rollout", "");

        upgrade(GOOD);

        awaitUpdates("a app:2");
        awaitSettled("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"c958256b", "aad822a5"})
    void rolloutThatAnEarlierReleaseHaltedStaysHalted(String release) throws IOException {
        load(release + "/halted");

        upgrade(BAD);
        edit("b", "storage", "3Gi");
        awaitBlocked("b", "the edit waits");
        eventually(() -> assertThat(gauge("davit.operator.rollout.halted")).isEqualTo(1));
        awaitHalt("c", "a");
        assertThat(updates).isEmpty();

        upgrade(FIRST);
        awaitSettled("a", "b", "c");
        assertThat(updates).containsExactly("a app:1", "b app:1");
    }

    @Test
    void rolloutThatReleaseC958256bBeganGoesOn() throws IOException {
        load("c958256b/begun");

        upgrade(GOOD);

        awaitSettled("a", "b", "c");
        assertThat(updates).containsExactly("c app:2");
    }

    @Test
    void sharedSecretIsPacedButAnOwnSecretAndAConfigMapAloneAreNot() {
        install("a", "b");
        properties.add("davit.operator.rollout.min-ready-time=1h");
        upgrade(Tenants.Release.of("2", FIRST.image()));
        Stream.of("a", "b")
                .forEach(name -> eventually(() -> assertThat(
                                client.configMaps().withName(name).require().getData())
                        .containsEntry("release", "2")));
        awaitSettled("a", "b");

        setSecret("a", "2");
        awaitUpdates("a app:1");
        awaitSettled("a");

        setSecret("shared", "2");
        Stream.of("a", "b").forEach(this::awaitPending);
        setSecret("shared", "1");
        awaitSettled("a", "b");
        assertThat(updates).containsExactly("a app:1");
    }

    @Test
    void rolloutGoesOnWithoutASkippedResourceOrOneThatWasNotReady() {
        install("a", "b", "c", "broken");
        annotate("broken", Tenants.UNHEALTHY, "true");
        eventually(() -> assertThat(condition("broken", "Ready")).startsWith("False"));
        label("broken", "first");
        properties.add("davit.operator.rollout.progress-deadline=2s");

        upgrade(BAD);
        awaitHalt("b", "a");
        annotate("a", "davit.io/rollout", "skip");
        awaitHalt("c", "b");
        assertThat(updates).containsExactly("a " + BAD.image(), "b " + BAD.image());

        properties.add("davit.operator.rollout.progress-deadline=10m");
        upgrade(GOOD);
        awaitSettled("a", "b", "c");
        eventually(() -> assertThat(updates)
                .containsSubsequence("b app:2", "c app:2", "broken app:2")
                .contains("a app:2"));
        eventually(() -> assertThat(gauge("davit.operator.rollout.resources")).isZero());
    }

    @Test
    void settingThatNoNameCoversIsPacedAndItsHaltSurvivesReplacedResources() {
        properties.addAll(List.of(RELEASE + "same", "davit.operator.rollout.progress-deadline=2s"));
        install("a", "b", "c");

        upgrade(BAD);
        awaitHalt("b", "a");
        awaitHalt("c", "a");
        Stream.of("a", "b", "c").forEach(this::replace);
        eventually(() -> assertThat(stateOf("a")).contains("FAILED"));
        eventually(() -> assertThat(List.of(stateOf("b"), stateOf("c"))).allMatch(it -> it.contains("PENDING")));
        assertThat(updates).containsExactly("a " + BAD.image());

        replicas.getFirst().close();
        Stream.of("a", "b", "c").forEach(this::replace);
        upgrade(BAD);
        eventually(() -> assertThat(gauge("davit.operator.rollout.halted")).isEqualTo(1));
        awaitHalt("b", "a");
        assertThat(updates).isEmpty();
    }

    @Test
    void externalResultIsJudgedAfterAHarmlessChange() {
        properties.add("davit.operator.rollout.progress-deadline=2s");
        setSecret("shared", FIRST.image());
        upgrade(new Applications.Resolving(), "1");
        Stream.of("a", "b", "c").forEach(this::create);
        awaitSettled("a", "b", "c");

        setSecret("shared", BAD.image());

        awaitHalt("b", "a");
        awaitHalt("c", "a");
        assertThat(updates).containsExactly("a " + BAD.image());
    }

    @Test
    void editsNeitherWaitForAProvenReleaseNorHaltIt() {
        install("a", "broken", "hotfix", "updating");
        Stream.of("broken", "hotfix", "updating").forEach(name -> annotate(name, "davit.io/rollout", "skip"));
        upgrade(GOOD);
        awaitUpdates("a app:2");
        awaitSettled("a");
        properties.add("davit.operator.rollout.min-ready-time=1h");
        upgrade(GOOD);
        annotate("updating", "davit.io/rollout", "now");
        awaitUpdates("updating app:2");
        Stream.of("broken", "hotfix").forEach(name -> annotate(name, "davit.io/rollout", null));
        Stream.of("broken", "hotfix").forEach(this::awaitPending);

        edit("updating", "image", BAD.image());
        awaitUpdates("updating app:2", "updating " + BAD.image());
        properties.add("davit.operator.rollout.progress-deadline=1s");
        upgrade(GOOD);
        edit("broken", "image", BAD.image());
        awaitUpdates("broken " + BAD.image());
        edit("hotfix", "image", "hotfix:1");

        awaitUpdates("broken " + BAD.image(), "hotfix hotfix:1");
        eventually(() -> assertThat(condition("hotfix", "Ready")).startsWith("True"));
        assertThat(gauge("davit.operator.rollout.halted")).isZero();
    }

    @Test
    void releaseThatChangesNothingBlocksNoFix() {
        upgrade(new Applications.Migrating(), "1");
        Stream.of("a", "b", "c").forEach(this::create);
        awaitSettled("a", "b", "c");
        for (String name : List.of("a", "b")) {
            edit(name, "image", "fails:1");
            eventually(() -> assertThat(condition(name, "Ready")).contains("MigrationFailed"));
        }
        upgrade(new Applications.Migrating(), "2");

        edit("a", "image", "fails:2");
        eventually(() -> assertThat(client.configMaps().withName("a").require().getData())
                .containsValue("fails:2"));
        edit("b", "image", "fixed:1");

        awaitUpdates("b fixed:1");
    }

    @Test
    void releaseThatNoResourceCanProveHalts() {
        install("a", "b");
        for (String name : List.of("a", "b")) {
            annotate(name, Tenants.UNHEALTHY, "true");
            eventually(() -> assertThat(condition(name, "Ready")).startsWith("False"));
        }
        properties.add("davit.operator.rollout.progress-deadline=2s");

        upgrade(GOOD);
        awaitHalt("b", "a");
        assertThat(gauge("davit.operator.rollout.halted.by")).isEqualTo(1);
        assertThat(updates).containsExactly("a app:2");

        annotate("a", Tenants.UNHEALTHY, null);
        awaitUpdates("a app:2", "b app:2");
    }

    @Test
    void waitingResourceIsNotScaledToASizeThatItsOwnerHasTakenBack() {
        install("a");
        edit("a", "replicas", 3);
        awaitSettled("a");
        properties.add("davit.operator.rollout.min-ready-time=1h");
        upgrade(GOOD);
        awaitPending("a");
        replicas.getFirst().close();
        long generation = client.apps()
                .deployments()
                .withName("a")
                .require()
                .getMetadata()
                .getGeneration();
        // The operator has recorded an edit to two replicas, and has stopped before it could scale.
        assertThat(stateOf("a")).contains("/a\":3}");
        annotate("a", "tenants/rollout-state", stateOf("a").replace("/a\":3}", "/a\":2}"));
        annotate("a", "davit.io/rollout", "skip");

        upgrade(GOOD);

        eventually(() -> assertThat(condition("a", "UpdatePending")).startsWith("True Skipped"));
        assertThat(client.apps()
                        .deployments()
                        .withName("a")
                        .require()
                        .getMetadata()
                        .getGeneration())
                .isEqualTo(generation);
    }

    @Test
    void editTakesASharedSecretWithItUnlessTheResourceIsSkipped() {
        properties.add("davit.operator.rollout.min-ready-time=1h");
        install("a", "b");
        annotate("a", "davit.io/rollout", "skip");
        setSecret("shared", "2");
        awaitPending("b");

        edit("a", "storage", "3Gi");
        awaitBlocked("a", "the edit waits");
        edit("b", "storage", "3Gi");

        awaitUpdates("b app:1");
        assertThat(quorum("a").require().getMetadata().getAnnotations()).containsEntry("davit.io/rollout", "skip");
    }

    @Test
    void limitHoldsAcrossShards() {
        install("a", "b", "c", "d", "e", "f");
        properties.addAll(List.of(
                "davit.operator.max-concurrent-disruptions=2",
                "davit.operator.rollout.progress-deadline=8s",
                "davit.operator.sharding.enabled=true",
                "davit.operator.leader-election.lease-namespace=" + namespace,
                "davit.operator.leader-election.retry-period=500ms",
                "davit.operator.rollout.min-ready-time=4s"));

        upgrade(BAD);
        replicas.add(startReplica(new Tenants(BAD), BAD.name() + BAD.image()));
        eventually(() -> assertThat(replicas).allMatch(replica -> gauge(replica, "davit.sharding.resources") > 0));
        Stream.of("c", "d", "e", "f").forEach(name -> awaitHalt(name, "a"));

        assertThat(updates).containsExactlyInAnyOrder("a " + BAD.image(), "b " + BAD.image());
    }

    @Test
    void previewShowsTheOrder() {
        install("a", "b", "c");
        label("a", "last");
        ApiClient api = new ApiClient(CLUSTER.client, new KubernetesJson(), Duration.ofSeconds(30));

        try (OperatorPreview preview = OperatorFactory.newPreview(
                OperatorPlan.of(Tenants.class),
                new Tenants(GOOD),
                api,
                Set.of(namespace),
                "",
                ObjectSettings.NONE,
                new OperatorClock(Clock.systemUTC()))) {
            preview.run(Duration.ofSeconds(30), "", new PreviewReport(line -> {}));

            assertThat(preview.predictRolloutOrder())
                    .containsExactly(namespace + "/b", namespace + "/c", namespace + "/a (last)");
        }
    }

    /** Stores what the release has left in one namespace, in this test's namespace. */
    private void load(String fixture) throws IOException {
        client.secrets().withName("shared").delete();
        try (InputStream file = new GZIPInputStream(
                Objects.requireNonNull(getClass().getResourceAsStream("/releases/" + fixture + ".json.gz")))) {
            JsonNode objects = new ObjectMapper()
                    .readTree(new String(file.readAllBytes(), UTF_8).replaceAll("old-[01]", namespace));
            // Owners come first, or the garbage collector would delete their dependents.
            for (String kind : List.of("Secret", "Quorum", "ConfigMap", "Service", "Deployment")) {
                objects.propertyStream()
                        .filter(each -> each.getValue().path("kind").asText().equals(kind))
                        .forEach(each -> STORE.compareAndSet(
                                each.getKey(), 0, each.getValue().toString().getBytes(UTF_8)));
            }
        }
    }

    private void edit(String name, String field, Object value) {
        quorum(name).patch(MERGE, client.getKubernetesSerialization().asJson(Map.of("spec", Map.of(field, value))));
    }

    private Map<String, String> selectorOf(String service) {
        return client.services().withName(service).require().getSpec().getSelector();
    }

    private void awaitBlocked(String name, String cause) {
        eventually(() -> assertThat(condition(name, "Ready"))
                .startsWith("False UpdatePending")
                .contains(cause, name + " davit.io/rollout=now"));
    }

    private void install(String... names) {
        upgrade(FIRST);
        Stream.of(names).forEach(this::create);
        awaitSettled(names);
    }

    private void create(String name) {
        setSecret(name, "1");
        client.resource(Quorum.of("tenants", name, 1, "")).create();
    }

    /** Does what {@code kubectl replace} does to the operator's annotations. */
    private void replace(String name) {
        quorum(name).patch(MERGE, "{\"metadata\": {\"annotations\": null}}");
    }

    private String stateOf(String name) {
        return quorum(name).require().getMetadata().getAnnotations().getOrDefault("tenants/rollout-state", "");
    }

    private void upgrade(Tenants.Release release) {
        upgrade(new Tenants(release), release.name() + release.image());
    }

    private void upgrade(Object operator, String release) {
        replicas.forEach(ConfigurableApplicationContext::close);
        replicas.clear();
        updates.clear();
        replicas.add(startReplica(operator, release));
    }

    private ConfigurableApplicationContext startReplica(Object operator, String release) {
        return CLUSTER.start(
                beans -> {
                    beans.getBeanFactory().registerSingleton("operator", operator);
                    beans.registerBean(MeterRegistry.class, SimpleMeterRegistry::new);
                },
                Stream.concat(Stream.of(RELEASE + release), properties.stream()).toArray(String[]::new));
    }

    private void onWrite(Change change) {
        if (change.entry() != null && change.previous() != null) {
            Deployment after = parse(change.entry().value());
            PodTemplateSpec template = after.getSpec().getTemplate();
            if (!template.equals(parse(change.previous().value()).getSpec().getTemplate())) {
                updates.add(Resources.name(after) + " "
                        + template.getSpec().getContainers().getFirst().getImage());
            }
        }
    }

    private Deployment parse(byte[] json) {
        return client.getKubernetesSerialization().unmarshal(new String(json, UTF_8), Deployment.class);
    }

    private void awaitUpdates(String... expected) {
        eventually(() -> assertThat(updates).hasSizeGreaterThanOrEqualTo(expected.length));
        assertThat(updates).containsExactly(expected);
    }

    private void awaitSettled(String... names) {
        for (String name : names) {
            eventually(() -> {
                assertThat(condition(name, "Ready")).startsWith("True");
                assertThat(condition(name, "UpdatePending")).isEmpty();
                assertThat(quorum(name)
                                .get()
                                .getMetadata()
                                .getAnnotations()
                                .getOrDefault("tenants/rollout-state", "SETTLED"))
                        .contains("SETTLED");
            });
        }
    }

    private void awaitPending(String name) {
        eventually(() -> assertThat(condition(name, "UpdatePending")).startsWith("True WaitingForTurn"));
        eventually(() -> assertThat(condition(name, "Ready")).startsWith("True"));
    }

    private void awaitHalt(String waiting, String failed) {
        eventually(() -> assertThat(condition(waiting, "UpdatePending"))
                .startsWith("True RolloutHalted")
                .endsWith(
                        "kubectl annotate --overwrite --field-manager=davit-admin -n %s quorums.members.example.com %s davit.io/rollout=skip"
                                .formatted(namespace, failed)));
    }

    /** Returns the status, reason and message, or an empty string if the current generation has no such condition. */
    private String condition(String name, String type) {
        JsonNode resource =
                client.getKubernetesSerialization().convertValue(quorum(name).get(), JsonNode.class);
        return resource.at("/status/conditions")
                .valueStream()
                .filter(each -> each.path("type").asText().equals(type)
                        && each.path("observedGeneration").asLong()
                                == resource.at("/metadata/generation").asLong())
                .map(each -> String.join(
                        " ",
                        each.path("status").asText(),
                        each.path("reason").asText(),
                        each.path("message").asText()))
                .findFirst()
                .orElse("");
    }

    private double gauge(String name) {
        return gauge(replicas.getFirst(), name);
    }

    private static double gauge(ConfigurableApplicationContext replica, String name) {
        return replica.getBean(MeterRegistry.class).find(name).gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }

    private void setSecret(String name, String value) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .addToStringData("key", value)
                        .build())
                .serverSideApply();
    }

    private void label(String name, String order) {
        quorum(name)
                .patch(MERGE, "{\"metadata\": {\"labels\": {\"davit.io/rollout-order\": \"%s\"}}}".formatted(order));
    }

    private void annotate(String name, String annotation, @Nullable String value) {
        ObjectNode patch = new ObjectMapper().createObjectNode();
        patch.withObject("/metadata/annotations").put(annotation, value);
        quorum(name).patch(MERGE, patch.toString());
    }

    private Resource<GenericKubernetesResource> quorum(String name) {
        return quorums().withName(name);
    }

    private MixedOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            quorums() {
        return client.genericKubernetesResources(ResourceDefinitionContext.fromResourceType(Quorum.class));
    }

    private static void eventually(ThrowingRunnable assertion) {
        Await.atMost(Duration.ofSeconds(60))
                .ignoreException(ResourceNotFoundException.class)
                .untilAsserted(assertion);
    }
}
