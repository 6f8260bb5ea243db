package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Check;
import io.davit.operator.Desired;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.RestartOnChange;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.TaskState;
import io.davit.operator.Template;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** "What waits" in {@code paced-rollouts.md}. */
class RolloutGateTest extends PacedTests {

    /** It deploys the image in the spec when a migration has finished. */
    @Operator(name = "sites")
    static final class Migrating {
        String scheduler = "first";
        boolean migrated = true;

        @Desired
        ConfigMap migration(Site site) {
            return new ConfigMapBuilder()
                    .addToData("image", site.getSpec().image())
                    .build();
        }

        @Ready
        boolean migrated(Site site, ConfigMap migration) {
            return migrated;
        }

        @Desired
        Deployment server(Site site, @Ready ConfigMap migration) {
            return site.workload(Deployment.class, "schedulerName: " + scheduler);
        }
    }

    /** Its server runs with the last known settings while a migration holds up the new ones. */
    @Operator(name = "sites")
    static final class Configuring {
        boolean migrated = true;

        @Desired("migration")
        ConfigMap migration(Site site) {
            return new ConfigMap();
        }

        @Ready
        boolean migrated(Site site, ConfigMap migration) {
            return migrated;
        }

        @Desired("settings")
        ConfigMap settings(Site site, @Ready ConfigMap migration) {
            return new ConfigMapBuilder()
                    .addToData("scheduler", site.getSpec().note())
                    .build();
        }

        @Desired
        Deployment server(Site site, Optional<ConfigMap> settings) {
            String scheduler = settings.map(it -> it.getData().get("scheduler")).orElse("guess");
            return site.workload(Deployment.class, "schedulerName: " + scheduler);
        }
    }

    /** Its server works without the cache, and uses it once that is ready. */
    @Operator(name = "sites")
    static final class Caching {
        boolean warm;

        @Desired(awaited = false)
        ConfigMap cache(Site site) {
            return new ConfigMap();
        }

        @Ready
        boolean warm(Site site, ConfigMap cache) {
            return warm;
        }

        @Desired
        Deployment server(Site site, @Ready Outcome<ConfigMap> cache) {
            return site.workload(
                    Deployment.class, "schedulerName: " + (cache instanceof Outcome.Success ? "cached" : "guess"));
        }
    }

    @Operator(name = "sites")
    static final class BackingUp {
        String setting = "first";

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder().addToData("setting", setting).build();
        }

        @Task(on = "example.com/backup")
        void backup(Site site, ConfigMap settings) {}

        @Desired
        Deployment server(Site site, TaskState<Void> backup) {
            return site.workload(Deployment.class, "schedulerName: " + setting);
        }
    }

    /** It takes the name of its scheduler from the running system. */
    @Operator(name = "sites")
    static final class Observing {
        String settings = "first";
        Supplier<String> scheduler = () -> "first";

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder().addToData("settings", settings).build();
        }

        @Observed
        String observed(Site site, ConfigMap settings) {
            return scheduler.get();
        }

        @Desired
        Deployment server(Site site, Optional<String> observed) {
            return site.workload(Deployment.class, "schedulerName: " + observed.orElse("guess"));
        }
    }

    /** Its server waits for a call that runs after each restart of the operator. */
    @Operator(name = "sites")
    static final class Registering {
        String setting = "first";
        volatile boolean reachable = true;

        @External(keep = true)
        void register(Site site) {
            if (!reachable) {
                throw new Waiting("Unreachable", "the registry is unreachable");
            }
        }

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder().addToData("setting", setting).build();
        }

        @Desired
        Deployment server(Site site, Done register) {
            return site.workload(Deployment.class, "schedulerName: " + setting);
        }
    }

    /** Its server takes a value that only a call after each restart of the operator provides. */
    @Operator(name = "sites")
    static final class Asking {
        String setting = "first";
        String schedulerSuffix = "";
        volatile CompletableFuture<String> response = CompletableFuture.completedFuture("first");
        volatile boolean reachable = true;

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder().addToData("setting", setting).build();
        }

        @External(keep = true)
        String scheduler(Site site, ConfigMap settings) {
            if (!reachable) {
                throw new Waiting("Unreachable", "the registry is unreachable");
            }
            return response.join();
        }

        @Desired
        Deployment server(Site site, String scheduler) {
            return site.workload(Deployment.class, "schedulerName: " + scheduler + schedulerSuffix);
        }

        @Reported
        Condition scheduled(Site site, String scheduler) {
            return new ConditionBuilder()
                    .withType("Scheduled")
                    .withStatus("True")
                    .withReason("Assigned")
                    .withMessage(scheduler)
                    .build();
        }
    }

    /** Its server takes an observation, which needs the result of an external call. */
    @Operator(name = "sites")
    static final class Probing {
        String setting = "first";

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder().addToData("setting", setting).build();
        }

        @External(keep = true)
        String address(Site site, ConfigMap settings) {
            return "registry";
        }

        @Observed
        void probe(Site site, String address) {}

        @Desired
        Deployment server(Site site, Done probe) {
            return site.workload(Deployment.class, "schedulerName: " + setting);
        }
    }

    /** It resolves its shared Secret only after it has applied its settings. */
    @Operator(name = "sites")
    static final class Referring {
        String setting = "first";

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder()
                    .addToData("setting", setting)
                    .addToData("image", site.getSpec().image())
                    .build();
        }

        @Related
        Ref<Secret> shared(Site site, ConfigMap settings) {
            return Ref.to("shared");
        }

        @Desired
        Deployment server(Site site, @RestartOnChange Secret shared) {
            return site.workload(Deployment.class, "schedulerName: " + setting);
        }
    }

    /** Its server takes a Secret that it has labeled. */
    @Operator(name = "sites")
    static final class Labeling {
        String setting = "first";

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder().addToData("setting", setting).build();
        }

        @Related
        Ref<Secret> token(Site site, ConfigMap settings) {
            return Ref.to("token");
        }

        @Desired(partial = true)
        Secret labeled(Site site, Secret token) {
            return Template.of("metadata: {name: token, labels: {used: 'true'}}")
                    .as(Secret.class);
        }

        @Desired
        Deployment server(Site site, Secret labeled) {
            return site.workload(Deployment.class, "schedulerName: " + setting);
        }
    }

    /** It keeps running with the last accepted spec while the note is a typo. */
    @Operator(name = "sites")
    static final class Checking {
        String setting = "first";
        String schedulerSuffix = "";

        @Check
        void check(Site site) {
            if (site.getSpec().note().equals("typo")) {
                throw new Stalled("Typo", "the note is a typo");
            }
        }

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder().addToData("setting", setting).build();
        }

        @Desired
        StatefulSet members(Site site, ConfigMap settings) {
            return site.workload(StatefulSet.class, "schedulerName: first" + schedulerSuffix);
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod) {}
    }

    /** It resolves its Secret once its gate opens, and never gets as far as its last method. */
    @Operator(name = "sites")
    static final class Starting {
        boolean open;

        @Related
        Ref<Secret> token(Site site) {
            if (!open) {
                throw new Waiting("Closed", "the gate is closed");
            }
            return Ref.to("token");
        }

        @Desired
        Deployment server(Site site, @RestartOnChange Secret token) {
            return site.workload(Deployment.class, "");
        }

        @Desired
        ConfigMap settings(Site site, @Ready Deployment server) {
            return new ConfigMap();
        }
    }

    /** It references one Secret twice, and the later reference feeds the earlier method. */
    @Operator(name = "sites")
    static final class ReferencingTwice {
        Runnable between = () -> {};

        @Related
        Ref<Secret> first(Site site) {
            return Ref.to("token");
        }

        @Related
        Ref<Secret> second(Site site) {
            between.run();
            return Ref.to("token");
        }

        @Desired
        ConfigMap settings(Site site, Secret second) {
            return new ConfigMap();
        }

        @Desired
        Deployment server(Site site, @RestartOnChange Secret first, ConfigMap settings) {
            return site.workload(Deployment.class, "");
        }
    }

    /** It may be unable to tell which Secret it references. */
    @Operator(name = "sites")
    static final class Referencing {
        String scheduler = "first";
        boolean fails;

        @Desired
        Deployment server(Site site) {
            return site.workload(Deployment.class, "schedulerName: " + scheduler);
        }

        @Related(required = false)
        Ref<Secret> token(Site site) {
            if (fails) {
                throw new Waiting("Broken", "the method fails");
            }
            return Ref.to("token");
        }

        @Desired
        ConfigMap settings(Site site, Optional<Secret> token) {
            return new ConfigMap();
        }
    }

    @Test
    void releaseThatRestartsPodsHoldsTheObjectsBeforeTheWorkloadToo() {
        install("a");
        sites.scheduler = "second";
        sites.settings = "second";
        release("2");

        assertThat(operator.step("a")).isEmpty();

        assertThat(held().causes()).containsExactly(RolloutState.RELEASE);
        assertThat(heldObjects()).containsExactly("ConfigMap/a-settings", PacedSites.SERVER, "Service/a");
        assertThat(held().methods()).containsExactly("pages", "route", "server", "settings", "workers");
        assertThat(state().applied().inputs().release()).isEqualTo("1");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void releaseThatRestartsNoPodsGoesAheadAndIsRecordedAsHarmless() {
        install("a");
        sites.settings = "second";
        sites.pages = List.of("about");
        release("2");

        assertThat(operator.step("a"))
                .containsExactlyInAnyOrder(
                        "changed ConfigMap a-settings",
                        "created ConfigMap a-about",
                        "changed Service a",
                        "deleted ConfigMap a-index");
        assertThat(state().proof()).isEqualTo(new RolloutState.Proof("2", operator.now(), true));
        assertThat(names(state().applied().objects().keySet())).doesNotContain("ConfigMap/a-index");
    }

    @Test
    void removalOfAWorkloadWaits() {
        install("a");
        sites.hasServer = false;
        release("2");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().objects().values()).containsExactly(Fingerprint.Marker.UNDESIRED);
    }

    @Test
    void removalOfAWorkloadWithoutAnyCauseWaitsToo() {
        install("a");
        sites.hasServer = false;

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().causes()).containsExactly(RolloutState.RELEASE);
    }

    @Test
    void workloadThatIsAlreadyTerminatingCausesNoWait() {
        install("a");
        namespace.patch(Deployment.class, "a", "metadata: {finalizers: [example.com/drain]}");
        namespace.delete(Deployment.class, "a");
        sites.hasServer = false;

        operator.settle("a");

        assertThat(state().phase()).isEqualTo(Phase.SETTLED);
    }

    @Test
    void changeWaitsWhileTheMethodOfAWorkloadFailsAndGoesAheadOnceItIsKnownToBeHarmless() {
        install("a");
        sites.settings = "second";
        sites.serverFails = true;
        release("2");
        assertThat(operator.step("a")).isEmpty();
        assertThat(state().phase()).isEqualTo(Phase.PENDING);

        sites.serverFails = false;

        assertThat(operator.step("a")).contains("changed ConfigMap a-settings");
        assertThat(state().phase()).isEqualTo(Phase.SETTLED);
    }

    @Test
    void releaseIsNotRecordedUntilAllMethodsHaveReturnedWithIt() {
        install("a");
        sites.scheduler = "second";
        sites.serverFails = true;
        release("2");
        operator.reconcile("a");
        assertThat(state().applied().inputs().release()).isEqualTo("1");
        assertThat(state().phase()).isEqualTo(Phase.SETTLED);

        sites.serverFails = false;

        assertThat(operator.step("a")).isEmpty();
        assertThat(heldObjects()).containsExactly(PacedSites.SERVER);
    }

    @Test
    void waitOutlastsAMethodThatFailsForAWhile() {
        install("a");
        sites.scheduler = "second";
        release("2");
        operator.settle("a");
        sites.serverFails = true;

        operator.reconcile("a");

        assertThat(heldObjects()).containsExactly(PacedSites.SERVER);
    }

    @Test
    void waitEndsWithItsReleaseAlthoughAReferenceIsUnknown() {
        Referencing referencing = new Referencing();
        installWith(referencing);
        referencing.scheduler = "second";
        release(referencing, "2");
        operator.settle("a");
        assertThat(state().phase()).isEqualTo(Phase.PENDING);

        referencing.scheduler = "first";
        referencing.fails = true;
        release(referencing, "1");
        operator.reconcile("a");

        assertThat(state().phase()).isEqualTo(Phase.SETTLED);
    }

    @Test
    void templateThatTheApiServerRejectsHoldsTheOtherObjects() {
        install("a");
        sites.settings = "second";
        sites.mountedPages = List.of("index", "index");
        release("2");

        assertThat(operator.step("a")).isEmpty();
        assertThat(heldObjects()).contains("ConfigMap/a-settings");
    }

    @Test
    void changeOfAReferenceWaitsOnlyIfAnotherResourceSharesIt() {
        install("a", "b");
        namespace.patch(Secret.class, "a", "stringData: {key: second}");
        assertThat(operator.settle("a")).containsExactly("changed Deployment a");

        namespace.patch(Secret.class, "shared", "stringData: {key: second}");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(names(held().causes())).containsExactly("Secret/shared");
    }

    @Test
    void resourceKeepsWaitingForAReferenceThatIsNoLongerShared() {
        install("a", "b");
        namespace.patch(Secret.class, "shared", "stringData: {key: second}");
        operator.settle("a");
        namespace.delete(Site.class, "b");
        operator.coordinator().poll();

        assertThat(operator.settle("a")).isEmpty();
        assertThat(names(held().causes())).containsExactly("Secret/shared");
    }

    @ParameterizedTest
    @CsvSource({"first, false", "second, true"})
    void settingThatRestartsOtherPodsThanAChangedReferenceIsACauseToo(String scheduler, boolean cause) {
        sites.workers = List.of("worker");
        install("a");
        namespace.create(Secret.class, "b", "stringData: {key: first}");
        sites.workers = List.of();
        namespace.createSite("b", 1);
        operator.settle("b");
        sites.workers = List.of("worker");
        namespace.patch(Secret.class, "shared", "stringData: {key: second}");
        operator.settle("a");

        sites.scheduler = scheduler;
        release("1");
        operator.settle("a");

        assertThat(held().causes().contains(RolloutState.RELEASE)).isEqualTo(cause);
    }

    @ParameterizedTest
    @CsvSource({"first, false", "second, true"})
    void settingThatChangesAWorkloadWhichWaitsForAReferenceIsACauseToo(String scheduler, boolean cause) {
        install("a", "b");
        namespace.patch(Secret.class, "shared", "stringData: {key: second}");
        operator.settle("a");

        sites.scheduler = scheduler;
        release("1");
        operator.settle("a");

        assertThat(held().causes().contains(RolloutState.RELEASE)).isEqualTo(cause);
    }

    @Test
    void settingThatRestartsLaterPodsHoldsTheWorkloadThatAnOwnReferenceExplains() {
        sites.workers = List.of("worker");
        install("a");
        namespace.patch(Secret.class, "a", "stringData: {key: second}");
        sites.scheduler = "second";
        release("1");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(heldObjects()).containsExactly(PacedSites.SERVER, "Deployment.apps/worker");
    }

    @Test
    void changeOfAnOwnReferenceGoesAheadAfterARestart() {
        sites.workers = List.of("worker");
        install("a");
        namespace.patch(Secret.class, "a", "stringData: {key: second}");
        release("1");

        assertThat(operator.settle("a")).containsExactly("changed Deployment a");
    }

    @Test
    void deletionOfASharedObjectIsAChange() {
        install("a", "b");
        namespace.delete(Secret.class, "shared");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(names(held().causes())).containsExactly("Secret/shared");
    }

    @Test
    void changeOfAnOwnReferenceIsRecordedEvenIfItsMethodFails() {
        install("a");
        namespace.patch(Secret.class, "shared", "stringData: {key: second}");
        sites.serverFails = true;
        operator.reconcile("a");
        assertThat(state().applied().progress()).isInstanceOf(RolloutState.Unfinished.class);
        namespace.createSite("b", 1);
        sites.serverFails = false;
        operator.settle("b");
        operator.coordinator().poll();

        assertThat(operator.settle("a")).containsExactly("changed Deployment a");
        assertThat(state().applied().progress()).isInstanceOf(RolloutState.Finished.class);
    }

    @Test
    void settingThatRestartsPodsWaitsAsARelease() {
        install("a");
        sites.scheduler = "second";

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().causes()).containsExactly(RolloutState.RELEASE);

        sites.scheduler = "first";

        assertThat(operator.settle("a")).isEmpty();
        assertThat(state().phase()).isEqualTo(Phase.SETTLED);
    }

    @Test
    void forecastCallsAMethodThatTakesTheStateOfATask() {
        BackingUp backingUp = new BackingUp();
        installWith(backingUp);
        backingUp.setting = "second";

        assertThat(operator.settle("a")).isEmpty();
        assertThat(heldObjects()).containsExactly("ConfigMap/a", PacedSites.SERVER);
    }

    @Test
    void forecastLooksPastAnExternalCallThatHasNotReturned() {
        Registering registering = new Registering();
        installWith(registering);
        registering.setting = "second";
        registering.reachable = false;
        release(registering, "1");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(heldObjects()).contains("ConfigMap/a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void settingWaitsForTheCallWhoseResultTheForecastLacks(boolean reachable) {
        Asking asking = new Asking();
        installWith(asking);
        asking.setting = "second";
        asking.schedulerSuffix = "-second";
        asking.reachable = reachable;
        release(asking, "1");

        assertThat(operator.settle("a")).isSubsetOf("called Asking.scheduler");
        assertThat(heldObjects()).contains("ConfigMap/a");
    }

    @Test
    void settingWaitsForTheCallThatAnObservationNeeds() {
        Probing probing = new Probing();
        installWith(probing);
        probing.setting = "second";
        release(probing, "1");

        assertThat(operator.settle("a")).containsExactly("called Probing.address");
        assertThat(heldObjects()).containsExactly("ConfigMap/a", PacedSites.SERVER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"setting", "edit"})
    void waitForAReferenceHoldsTheMethodsThatPrecedeIt(String change) {
        namespace.create(Secret.class, "shared", "stringData: {key: first}");
        Referring referring = new Referring();
        installWith(referring);
        // Only a Secret that two resources share needs a turn.
        namespace.createSite("b", 1);
        operator.settle("b");
        namespace.patch(Secret.class, "shared", "stringData: {key: second}");
        operator.settle("a");

        if (change.equals("edit")) {
            namespace.edit("a", "image: 'app:2'");
        } else {
            referring.setting = "second";
            release(referring, "1");
        }

        assertThat(operator.settle("a")).isEmpty();
        assertThat(heldObjects()).containsExactly("ConfigMap/a", PacedSites.SERVER);
    }

    @ParameterizedTest
    @CsvSource({"first, -second, PENDING, 0", "second, -second, PENDING, 0", "second, '', SETTLED, 1"})
    void settingIsJudgedWithTheLastAcceptedSpec(String setting, String schedulerSuffix, Phase phase, int writes) {
        Checking checking = new Checking();
        release(checking, "1");
        namespace.createSite("a", 0);
        operator.settle("a");
        namespace.edit("a", "note: typo");
        operator.settle("a");
        checking.setting = setting;
        checking.schedulerSuffix = schedulerSuffix;
        release(checking, "1");

        assertThat(operator.settle("a")).hasSize(writes);
        assertThat(state().phase()).isEqualTo(phase);
    }

    @Test
    void referenceIsRecordedBeforeAllMethodsHaveReturned() {
        namespace.create(Secret.class, "token", "stringData: {key: first}");
        Starting starting = new Starting();
        release(starting, "1");
        namespace.createSite("a", 1);
        operator.settle("a");
        starting.open = true;
        operator.settle("a");

        namespace.patch(Secret.class, "token", "stringData: {key: second}");

        assertThat(operator.settle("a")).containsExactly("changed Deployment a");
    }

    @Test
    void changeBetweenTwoReferencesToAnObjectExplainsTheNextRestart() {
        namespace.create(Secret.class, "token", "stringData: {key: first}");
        ReferencingTwice referencing = new ReferencingTwice();
        installWith(referencing);
        referencing.between = () -> {
            namespace.patch(Secret.class, "token", "stringData: {key: second}");
            operator.awaitCaches();
        };
        operator.step("a");
        referencing.between = () -> {};

        assertThat(operator.settle("a")).containsExactly("changed Deployment a");
    }

    @Test
    void harmlessSettingGoesAheadWithoutAWaitOnceTheCallHasReturned() {
        Asking asking = new Asking();
        installWith(asking);
        asking.setting = "second";
        release(asking, "1");

        Report first = operator.reconcile("a");

        assertThat(operator.writesOf(first)).containsExactly("called Asking.scheduler");
        assertThat(first.requeue().delay()).isZero();
        assertThat(state().phase()).isEqualTo(Phase.SETTLED);
        assertThat(operator.settle("a")).contains("changed ConfigMap a");
    }

    @Test
    void harmlessSettingDoesNotWaitForATurnWhileTheCallIsRunning() {
        Asking asking = new Asking();
        installWith(asking);
        asking.setting = "second";
        asking.response = new CompletableFuture<>();
        release(asking, "1");

        assertThat(operator.step("a")).isEmpty();
        assertThat(state().phase()).isEqualTo(Phase.SETTLED);

        asking.response.complete("first");
        operator.awaitCalls();

        assertThat(operator.settle("a")).contains("changed ConfigMap a");
    }

    @Test
    void waitIsReportedBesideTheStoredConditionsWhileTheFirstCallIsRunning() {
        Asking asking = new Asking();
        installWith(asking);
        asking.setting = "second";
        asking.response = new CompletableFuture<>();
        release(asking, "2");

        operator.step("a");

        assertThat(namespace.condition("a", "UpdatePending")).startsWith("True");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
        assertThat(namespace.condition("a", "Scheduled")).startsWith("True");

        asking.setting = "first";
        asking.response.complete("first");
        operator.awaitCalls();
        operator.settle("a");

        assertThat(namespace.condition("a", "UpdatePending")).doesNotStartWith("True");
    }

    @Test
    void forecastLooksPastAPartialMethod() {
        namespace.create(Secret.class, "token", "stringData: {key: first}");
        Labeling labeling = new Labeling();
        installWith(labeling);
        labeling.setting = "second";
        release(labeling, "1");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(heldObjects()).contains("ConfigMap/a");
    }

    @Test
    void settingThatRestartsNoPodsGoesAhead() {
        install("a");
        sites.settings = "second";
        sites.workers = List.of("worker");

        assertThat(operator.settle("a"))
                .containsExactlyInAnyOrder(
                        "changed ConfigMap a-settings", "changed Service a", "created Deployment worker");
    }

    @Test
    void lostWorkloadIsCreatedAgainOnlyAsItWas() {
        install("a");
        namespace.delete(Deployment.class, "a");
        assertThat(operator.settle("a")).containsExactly("created Deployment a");

        namespace.delete(Deployment.class, "a");
        sites.scheduler = "second";

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().need()).isEqualTo(RolloutState.Need.REPAIR_OR_FAILOVER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void returnToThePreviousObjectsGoesAheadWhateverTheReleaseIsCalled(String name) {
        install("a");
        awaitSecondRelease();
        namespace.annotate("a", Request.ANNOTATION, "now");
        operator.settle("a");
        becomeReady("a");
        operator.advance(MIN_READY_TIME);
        operator.settle("a");
        sites.scheduler = "first";
        release(name);

        assertThat(operator.step("a")).containsExactly("changed Deployment a");
        assertThat(state().applied().inputs().release()).isEqualTo(name);
    }

    @Test
    void editExplainsTheWritesOfAMethodThatWaitsUntilThatHasReturned() {
        Migrating migrating = installMigrating();
        assertThat(state().applied().progress()).isEqualTo(new RolloutState.Unfinished(Set.of("migration")));
        assertThat(state().applied().inputs().generation()).isEqualTo(2);
        migrating.migrated = true;
        release(migrating, "1");

        assertThat(operator.step("a")).containsExactly("changed Deployment a");
        assertThat(state().applied().progress()).isInstanceOf(RolloutState.Finished.class);

        migrating.scheduler = "second";
        assertThat(operator.step("a")).isEmpty();
    }

    @Test
    void editExplainsTheWritesOfAMethodUntilItsOptionalInputHasReturned() {
        Configuring configuring = new Configuring();
        installWith(configuring);
        configuring.migrated = false;
        namespace.edit("a", "note: second");
        assertThat(operator.settle("a")).isEmpty();

        configuring.migrated = true;

        assertThat(operator.step("a")).containsExactly("changed ConfigMap a-settings", "changed Deployment a");
        assertThat(state().applied().progress()).isInstanceOf(RolloutState.Finished.class);
    }

    @Test
    void editExplainsTheResultThatReplacesAGuessAfterTheResourceIsReady() {
        Caching caching = new Caching();
        installWith(caching);
        assertThat(operator.reconcile("a").problems()).isEmpty();

        caching.warm = true;

        assertThat(operator.step("a")).containsExactly("changed Deployment a");
        assertThat(state().applied().progress()).isInstanceOf(RolloutState.Finished.class);
    }

    @Test
    void editThatIsUnderWayWaitsWithANewRelease() {
        Migrating migrating = installMigrating();
        migrating.migrated = true;
        migrating.scheduler = "second";
        release(migrating, "2");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().edit()).isEqualTo(RolloutState.Edit.IN_PROGRESS);
    }

    @Test
    void editThatIsUnderWayReportsItsWaitBesideOtherProblems() {
        Members members = installMembers();
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        members.scheduler = "second";
        release(members, "2");

        assertThat(operator.problemsOf(operator.reconcile("a")))
                .anyMatch(problem -> problem.contains("Pod a-0"))
                .filteredOn(problem -> problem.startsWith("UpdatePending"))
                .hasSize(1);
    }

    @Test
    void editOfMembersIsUnfinishedUntilTheLastHasRestarted() {
        installMembers();
        namespace.edit("a", "image: 'app:2'");
        assertThat(operator.settle("a")).containsExactly("restarted Pod a-0", "created Pod a-0");
        assertThat(state().applied().progress()).isEqualTo(new RolloutState.Unfinished(Set.of()));
        namespace.setReady("a-0", true);

        assertThat(operator.settle("a")).containsExactly("restarted Pod a-1", "created Pod a-1");
        assertThat(state().applied().progress()).isInstanceOf(RolloutState.Finished.class);
    }

    @ParameterizedTest
    @CsvSource({"first, SETTLED", "second, PENDING"})
    void forecastObservesTheSystemForTheWorkloadsThatDependOnIt(String scheduler, Phase phase) {
        Observing observing = installObserving();
        observing.settings = "second";
        observing.scheduler = () -> scheduler;
        release(observing, "2");

        assertThat(operator.step("a")).hasSize(phase == Phase.SETTLED ? 1 : 0);
        assertThat(state().phase()).isEqualTo(phase);
    }

    @Test
    void guessThatWouldRestartPodsWaitsAndIsNotRecorded() {
        Observing observing = installObserving();
        RolloutState.Applied before = state().applied();
        observing.scheduler = () -> {
            throw new Waiting("Down", "the system is down");
        };
        assertThat(operator.step("a")).isEmpty();
        assertThat(state().applied()).isEqualTo(before);

        observing.scheduler = () -> "first";

        assertThat(operator.settle("a")).isEmpty();
        assertThat(state().phase()).isEqualTo(Phase.SETTLED);
    }

    @Test
    void editExplainsWhatFollowsFromObservationsUntilTheResourceIsReady() {
        Observing observing = installObserving();
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        observing.scheduler = () -> "second";
        assertThat(operator.settle("a")).containsExactly("changed Deployment a");
        becomeReady("a");

        observing.scheduler = () -> "third";

        assertThat(operator.settle("a")).isEmpty();
    }

    private Migrating installMigrating() {
        Migrating migrating = new Migrating();
        installWith(migrating);
        migrating.migrated = false;
        namespace.edit("a", "image: 'app:2'");
        assertThat(operator.settle("a")).containsExactly("changed ConfigMap a");
        return migrating;
    }

    private Observing installObserving() {
        Observing observing = new Observing();
        installWith(observing);
        return observing;
    }

    private void installWith(Object bean) {
        release(bean, "1");
        namespace.createSite("a", 1);
        operator.settle("a");
        becomeReady("a");
    }
}
