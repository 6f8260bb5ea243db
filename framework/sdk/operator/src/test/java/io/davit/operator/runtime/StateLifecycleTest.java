package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.Gone;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.boot.OwnServer;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.preview.PreviewReport;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.reconcile.startup.OperatorFactory;
import io.davit.operator.runtime.repair.StateEditor;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The stored state across releases, installations and restores. Each test has its own selector, key and resource. */
class StateLifecycleTest {

    @AutoClose
    private static final TestServer SERVER = new TestServer();

    private static final Items ITEMS = new Items(SERVER);
    private static final String STATE = "shop/external-state";
    private static final Set<String> ACCOUNTS = ConcurrentHashMap.newKeySet();
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    record Account(String id, Set<String> roles) {}

    record RenamedAccount(String number, Set<String> roles) {}

    record AliasedAccount(@JsonAlias("id") String number, Set<String> roles) {}

    private static Account create(String id) {
        ACCOUNTS.add(id);
        return new Account(id, new LinkedHashSet<>(List.of("z", "m", "a")));
    }

    @Operator(name = "shop", selector = "for=${for}")
    static class Cards {
        @Check
        void valid(Item item) {
            if (item.value().equals("typo")) {
                throw new Stalled("Typo", "no such plan");
            }
        }

        @Desired
        ConfigMap card(Item item) {
            return new ConfigMapBuilder().addToData("value", item.value()).build();
        }
    }

    @Operator(name = "shop", selector = "for=${for}")
    static class Topics extends Cards {
        @External
        void topic(Item item) {
            CALLS.add("topic " + Resources.name(item));
        }

        @Cleanup("topic")
        void drop(Item item) {
            CALLS.add("drop " + Resources.name(item));
        }
    }

    @Operator(name = "shop", selector = "for=${for}")
    static class First extends Cards {
        @External
        Account account(Item item, Optional<Account> account, ExternalIdentity identity) {
            return account.orElseGet(() -> create(UUID.randomUUID().toString()));
        }

        @Cleanup("account")
        void close(Item item, Optional<Account> account) {
            account.filter(any -> !item.value().equals("outage")).ifPresent(it -> ACCOUNTS.remove(it.id()));
            CALLS.add("close");
            if (Set.of("outage", "lost-response").contains(item.value())) {
                throw new Waiting("Unavailable", "HTTP 504");
            }
        }
    }

    @Operator(name = "shop", selector = "for=${for}")
    static class Verifying extends First {
        @Override
        @External(verifies = true)
        Account account(Item item, Optional<Account> account, ExternalIdentity identity) {
            if (identity.restored() && !ACCOUNTS.contains(account.orElseThrow().id())) {
                throw new Gone("the account was closed");
            }
            return account.orElseGet(() -> create(identity.idempotencyKey()));
        }
    }

    @Operator(name = "shop", selector = "for=${for}")
    static class Telling extends Cards {
        @External(keep = true)
        void account(Item item, ExternalIdentity identity) {
            CALLS.add(item.value() + (identity.restored() ? " restored" : ""));
        }
    }

    static class RewindingServer {
        static volatile String lastRewind = "";

        @Bean
        OwnServer ownServer() {
            return new OwnServer(false, null, () -> lastRewind);
        }
    }

    @Operator(name = "shop", selector = "for=${for}")
    static class Renamed extends Cards {
        @External(keep = true)
        RenamedAccount login(Item item, Optional<RenamedAccount> login) {
            CALLS.add("login " + login.orElseThrow().number());
            return login.get();
        }
    }

    @Operator(name = "shop", selector = "for=${for}")
    static class Declared {
        @External(keep = true, name = "account")
        AliasedAccount login(Item item, Optional<AliasedAccount> login) {
            CALLS.add("login " + login.orElseThrow().number());
            return login.get();
        }
    }

    @Operator(
            name = "shop",
            selector = "for=${for}",
            retiredMethods = {"account", "migrate"})
    static class Retiring extends Topics {}

    @Operator(name = "shop", selector = "for=${for}")
    static class Oversized {
        @External(keep = true)
        String blob(Item item, Optional<String> blob) {
            CALLS.add("blob");
            return "x".repeat(item.value().equals("small") ? 1 : 70_000);
        }
    }

    @Operator(name = "shop", selector = "for=${for}")
    static class WithTask {
        @Task
        void migrate(Item item) {
            CALLS.add("migrate");
        }
    }

    @Operator(name = "shop", selector = "for=${for}")
    static class WithRenamedTask {
        @Task
        void upgrade(Item item) {
            CALLS.add("upgrade");
        }
    }

    /** The task returns while the shutdown waits for the external call. */
    @Operator(name = "shop", selector = "for=${for}")
    static class Stopping {
        static final CompletableFuture<Thread> TASK_THREAD = new CompletableFuture<>();
        static final CountDownLatch SHUTDOWN = new CountDownLatch(1);

        @Task(attempts = 1)
        void send(Item item) throws InterruptedException {
            TASK_THREAD.complete(Thread.currentThread());
            SHUTDOWN.await();
        }

        @External(keep = true)
        void sync(Item item) throws Exception {
            if (item.value().equals("slow")) {
                CALLS.add("sync");
                TASK_THREAD.get().join();
            }
        }
    }

    @Operator(name = "audit", selector = "for=${for}")
    static class Audit {
        @Desired
        ServiceAccount auditor(Item item) {
            if (item.value().equals("unaudited")) {
                throw new Stalled("Unaudited", "ask the auditor");
            }
            return new ServiceAccount();
        }
    }

    private final String name;
    private final Key key;
    private @Nullable ConfigurableApplicationContext application;

    StateLifecycleTest() {
        name = "item-" + UUID.randomUUID();
        key = new Key("default", name);
    }

    @BeforeAll
    static void installCrd() {
        SERVER.installCrds(Item.class);
    }

    @AfterEach
    void reset() {
        stop();
        ACCOUNTS.clear();
        CALLS.clear();
    }

    @Test
    void anotherInstallationWithTheSameKeyContinuesTheWork() {
        String id = createAccount();
        ITEMS.awaitReadyReason(ITEMS.apply("other", name, "1"), "NotManaged");

        run(First.class, "for=other");
        ITEMS.applyAndAwaitReconciled("other", name, "2");

        assertThat(ACCOUNTS).containsExactly(id);
        assertThat(item().getMetadata().getAnnotations()).containsEntry("shop/managed-by-selector", "for=other");
        delete();
        assertThat(ACCOUNTS).isEmpty();
    }

    @Test
    void aPausedResourceIsCleanedUpOnlyAfterThePause() {
        String id = createAccount();
        ITEMS.mergePatch(item(), "{'metadata':{'annotations':{'davit.io/paused':'true'}}}");

        SERVER.client().resource(item()).delete();

        ITEMS.awaitReadyReason(item(), "Paused");
        assertThat(CALLS).doesNotContain("close");
        assertThat(ACCOUNTS).containsExactly(id);

        ITEMS.mergePatch(item(), "{'metadata':{'annotations':{'davit.io/paused':null}}}");

        TestServer.await("the deletion", () -> ITEMS.find(Item.class, name).isEmpty());
        assertThat(ACCOUNTS).isEmpty();
    }

    @Test
    void anInstallationLeavesTheResourcesOfAnotherAlone() {
        run(Topics.class);
        Item item = reconcile("1");
        stop();
        for (String mark : List.of("'for=" + name + "'", "null")) {
            ITEMS.mergePatch(item, "{'metadata':{'annotations':{'shop/managed-by-selector':" + mark + "}}}");
            run(Topics.class, "for=other");
            operators()
                    .clusters()
                    .forEach(cluster ->
                            cluster.operators().forEach(each -> each.queue().enqueueUnwatched()));
            TestServer.await("the scan", operators()::isIdle);
        }
        assertThat(CALLS).containsExactly("topic " + name);
        assertThat(card()).isEqualTo("1");

        run(Topics.class);
        reconcile("2");
        stop();
        Item unselected = ITEMS.apply("nobody", name, "2");
        run(Topics.class);
        ITEMS.awaitReadyReason(unselected, "NotManaged");
        assertThat(CALLS).doesNotContain("drop " + name);
        delete();
        assertThat(CALLS).contains("drop " + name);
    }

    @Test
    void undeclaredRenamesStallUntilTheEntryAndItsFieldAreRenamed() {
        String id = createAccount();
        run(Renamed.class);
        assertThat(stall("2", "UnknownMethod"))
                .contains(
                        "davit state rename items.example.com/%s -n default --operator shop --key-secret default/%1$s account NEW"
                                .formatted(name));
        assertThat(card()).isEqualTo("2");

        editor().rename(key, "account", "login");
        stall("2", "ResultUnreadable");
        assertThat(editor().show(key).toString())
                .contains("Method login", "{id: ***, roles: [***]}")
                .doesNotContain(id);
        assertThatThrownBy(() -> editor().forget(key, "account")).hasMessageContaining("the methods are [login]");
        editor().rename(key, "login.id", "number");

        reconcile("2");
        assertThat(CALLS).containsOnly("login " + id);
    }

    @Test
    void declaredRenamesKeepTheResultAndThePreviewReportsMissingOnes() {
        String id = createAccount();
        stop();
        assertThat(preview(new Renamed())).contains("error", "another release has run 'account'");
        assertThat(preview(new Declared())).doesNotContain("error");

        run(Declared.class);
        reconcile("2");
        assertThat(CALLS).containsOnly("login " + id);
    }

    @ParameterizedTest
    @ValueSource(classes = {Topics.class, Cards.class})
    void aRemovedMethodKeepsTheFinalizerUntilItIsRetired(Class<?> release) {
        createAccount();
        run(release);
        SERVER.client().resource(item()).delete();
        ITEMS.awaitReadyReason(item(), "UnknownMethod");

        run(Retiring.class);
        delete();
        assertThat(ACCOUNTS).hasSize(1);
    }

    @Test
    void aTaskSurvivesARollbackAndARename() {
        run(WithTask.class);
        reconcile("1");
        run(Cards.class);
        reconcile("2");
        run(WithRenamedTask.class);
        stall("2", "UnknownMethod");

        editor().rename(key, "migrate", "upgrade");
        reconcile("2");
        assertThat(CALLS).containsExactly("migrate");
        editor().forget(key, "upgrade");
        TestServer.await("the forgotten task", () -> CALLS.contains("upgrade"));
    }

    @Test
    void aRecordThatWasRemovedDuringADowntimeIsLost() {
        createAccount();
        stop();
        ITEMS.mergePatch(item(), "{'metadata':{'annotations':null,'finalizers':null}}");
        run(First.class);
        assertThat(stall("2", "StateLost")).contains("davit state forget");
        assertThat(ACCOUNTS).hasSize(1);
        assertThat(card()).isEqualTo("2");

        editor().forgetAll(key);
        reconcile("2");
        assertThat(ACCOUNTS).hasSize(2);
    }

    @Test
    void aReplacementWithARejectedSpecLeaksNothing() {
        createAccount();
        ITEMS.mergePatch(item(), "{'metadata':{'annotations':null,'finalizers':null},'spec':{'value':'typo'}}");
        ITEMS.awaitReadyReason(item(), "Typo");
        delete();
        assertThat(ACCOUNTS).isEmpty();
    }

    @Test
    void aResultThatWasNotStoredIsNotCreatedAgain() {
        run(Oversized.class);
        stall("1", "ResultNotStored");
        run(Oversized.class);
        assertThat(stall("small", "ResultNotStored")).contains("davit state forget");
        assertThat(CALLS).hasSize(1);
        editor().forget(key, "blob");
        reconcile("small");
    }

    @Test
    void methodsWithoutStoredValuesNeedNoKey() {
        run(Topics.class);
        String ciphertext = reconcile("1").getMetadata().getAnnotations().get(STATE);
        loseKey();
        run(Topics.class);
        assertThat(reconcile("2").getMetadata().getAnnotations()).containsEntry(STATE, ciphertext);
        SERVER.client()
                .resource(ITEMS.applyAndAwaitReconciled(name, "keyless", "1"))
                .delete();
        TestServer.await("the cleanup", () -> CALLS.contains("drop keyless"));

        stall("typo", "Typo");
        SERVER.client().resource(item()).delete();
        ITEMS.awaitReadyReason(item(), "StateKeyMissing");
        assertThat(CALLS).doesNotContain("drop " + name);
        ITEMS.apply(name, name, "2");
        delete();
        assertThat(CALLS).contains("drop " + name);
        assertThat(ITEMS.find(Secret.class, name)).isEmpty();
    }

    @Test
    void aLostKeyIsReplacedOnlyOnRequest() {
        createAccount();
        loseKey();
        run(First.class);
        stall("2", "StateKeyMissing");
        assertThat(card()).isEqualTo("2");
        Item second = ITEMS.apply(name, "second", "1");
        assertThat(ITEMS.awaitReadyReason(second, "StateKeyMissing")).contains("davit state new-key");

        editor().newKey();
        ITEMS.awaitReadyReason(second, "Reconciled");
        assertThat(editor().reencrypt("for=" + name).failures()).hasSize(1);
        assertThat(ACCOUNTS).hasSize(2);
        editor().forgetAll(key);
        reconcile("2");
    }

    @Test
    void anOldKeyCanBeRemovedAfterAReencryption() {
        createAccount();
        String newKey = editor().newKey();
        assertThat(editor().reencrypt("for=" + name)).isEqualTo(new StateEditor.Reencryption(newKey, 1, List.of()));
        Secret secret = ITEMS.get(Secret.class, name);
        assertThat(secret.getData().keySet().retainAll(Set.of(newKey))).isTrue();
        SERVER.client().resource(secret).update();

        run(First.class);
        delete();
        assertThat(ACCOUNTS).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResourceThatIsRestoredAfterItsDeletionGetsANewAccount(boolean restarted) {
        run(restarted ? Verifying.class : First.class);
        Item saved = reconcile("1");
        Set<String> closed = Set.copyOf(ACCOUNTS);
        delete();
        if (restarted) {
            run(Verifying.class);
        }
        saved.getMetadata().setResourceVersion(null);
        ITEMS.awaitReadyReason(SERVER.client().resource(saved).create(), "Reconciled");
        assertThat(ACCOUNTS).hasSize(1).doesNotContainAnyElementsOf(closed);
    }

    @Test
    void aMethodIsToldOnceOfEachRewindSinceItsFirstCall() {
        RewindingServer.lastRewind = "before the resource";
        application = SERVER.startApplication(
                List.of(Telling.class, RewindingServer.class),
                "for=" + name,
                "davit.operator.state.key-secret=default/" + name);
        reconcile("1");
        RewindingServer.lastRewind = "first";
        reconcile("2");
        reconcile("3");
        RewindingServer.lastRewind = "second";
        reconcile("4");

        assertThat(CALLS).containsExactly("1", "2 restored", "3", "4 restored");
    }

    @ParameterizedTest
    @ValueSource(strings = {"outage", "lost-response"})
    void anInterruptedCleanupIsConfirmedOrVerified(String fault) {
        String id = createAccount();
        SERVER.client().resource(reconcile(fault)).delete();
        TestServer.await("the cleanup", () -> CALLS.contains("close"));
        stop();
        Item saved = item();
        ITEMS.mergePatch(saved, "{'metadata':{'finalizers':null}}");
        ITEMS.mergePatch(
                ITEMS.apply(name, name, fault),
                "{'metadata':{'annotations':{'shop/external-state':'%s'}}}"
                        .formatted(saved.getMetadata().getAnnotations().get("shop/external-state")));
        run(First.class);
        assertThat(stall(fault, "CleanupInterrupted")).contains("davit state confirm");

        if (fault.equals("outage")) {
            editor().confirm(key, "account");
        } else {
            run(Verifying.class);
        }
        reconcile(fault);
        assertThat(ACCOUNTS).hasSize(1);
        assertThat(ACCOUNTS.contains(id)).isEqualTo(fault.equals("outage"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stalled", "Reconciling"})
    void restoredConditionsAreReplaced(String type) {
        ITEMS.apply(name, name, "1");
        restoreCondition(type);
        run(WithTask.class);
        assertThat(reconcile("1").getStatus().conditions())
                .map(Condition::getType)
                .containsOnly("Ready", "MigrateSucceeded");
        assertThat(CALLS).containsExactly("migrate");
    }

    @Test
    void conditionsThatAreRestoredWhileTheOperatorRunsAreReplaced() {
        run(Cards.class);
        reconcile("1");
        TestServer.await("quiet", operators()::isIdle);
        restoreCondition("Stalled");
        ITEMS.awaitReadyReason(item(), "Reconciled");
        assertThat(Items.findCondition(item(), "Stalled")).isEmpty();
    }

    @Test
    void twoOperatorsAgreeOnReady() {
        run(Cards.class);
        stall("typo", "Typo");
        try (var audit = SERVER.startApplication(List.of(Audit.class), "for=" + name)) {
            SERVER.awaitObject(
                    Item.class,
                    name,
                    it -> Items.findCondition(it, "shop/Reconciled").isPresent());
            stall("typo", "Typo");
            stall("unaudited", "Unaudited");
            TestServer.await(
                    "quiet",
                    () -> operators().isIdle() && audit.getBean(Operators.class).isIdle());
            assertThat(Items.findCondition(item(), "Ready").orElseThrow().getStatus())
                    .isEqualTo("False");
            assertThat(Items.findCondition(reconcile("1"), "Stalled")).isEmpty();
        }
        assertThat(stall("2", "Progressing")).contains("--operator audit --all");
        StateEditor.of(api(), "Item", "audit", "", Clock.systemUTC()).forgetAll(key);
        reconcile("2");
    }

    @Test
    void aTaskThatReturnsDuringAShutdownHasSucceeded() throws Exception {
        run(Stopping.class);
        stall("1", "Progressing");
        ITEMS.apply(name, name, "slow");
        TestServer.await("both calls", () -> CALLS.contains("sync") && Stopping.TASK_THREAD.isDone());
        OperatorCluster cluster = operators().clusters().iterator().next();
        Thread shutdown = Thread.ofPlatform().start(this::stop);
        TestServer.await("the shutdown", () -> !cluster.isStarted());
        Stopping.SHUTDOWN.countDown();
        shutdown.join();

        assertThat(Items.findCondition(item(), "SendSucceeded").orElseThrow().getStatus())
                .isEqualTo("True");
    }

    @Test
    void anAnnotationThatIsStampedOnEachWriteCausesNoLoop() {
        run(Topics.class);
        var policy = SERVER.client().resourceList("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicy
                metadata: {name: stamp}
                spec:
                  reinvocationPolicy: Never
                  matchConstraints:
                    resourceRules:
                    - {apiGroups: [example.com], apiVersions: [v1], resources: [items], resourceNames: [%s], operations: [UPDATE]}
                  mutations:
                  - patchType: ApplyConfiguration
                    applyConfiguration:
                      expression: "Object{metadata: Object.metadata{annotations: {'stamp': oldObject.metadata.resourceVersion}}}"
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicyBinding
                metadata: {name: stamp}
                spec: {policyName: stamp}
                """.formatted(name));
        policy.create();
        TestServer.await(
                "a stamp",
                () -> ITEMS.apply("nobody", name, UUID.randomUUID().toString())
                        .getMetadata()
                        .getAnnotations()
                        .containsKey("stamp"));

        reconcile("1");
        TestServer.await("quiet", operators()::isIdle);
        assertThat(CALLS).containsExactly("topic " + name);
    }

    /** Replaces the running release. */
    private void run(Class<?> release, String... properties) {
        stop();
        Stream<String> defaults = Stream.of(
                "for=" + name,
                "davit.operator.state.key-secret=default/" + name,
                "davit.operator.retry.initial-interval=100ms",
                "davit.operator.retry.max-interval=200ms");
        application = SERVER.startApplication(
                List.of(release), Stream.concat(defaults, Stream.of(properties)).toArray(String[]::new));
    }

    private void stop() {
        if (application != null) {
            application.close();
        }
    }

    private String preview(Object release) {
        StringJoiner output = new StringJoiner("\n");
        OperatorPlan plan = OperatorPlan.of(release.getClass(), selector -> "for=" + name);
        try (var preview = OperatorFactory.newPreview(
                plan, release, api(), Set.of(), name, ObjectSettings.NONE, new OperatorClock(Clock.systemUTC()))) {
            preview.run(Duration.ofSeconds(30), "", new PreviewReport(output::add));
        }
        return output.toString();
    }

    private String createAccount() {
        run(First.class);
        reconcile("1");
        return ACCOUNTS.iterator().next();
    }

    private void loseKey() {
        stop();
        SERVER.client().resource(ITEMS.get(Secret.class, name)).delete();
    }

    private void restoreCondition(String type) {
        ITEMS.patchStatus(
                item(),
                "{'conditions':[{'type':'" + type
                        + "','status':'True','reason':'Failed','message':'','lastTransitionTime':'2026-01-01T00:00:00Z'}]}");
    }

    private void delete() {
        SERVER.client().resources(Item.class).withName(name).delete();
        TestServer.await("the deletion", () -> ITEMS.find(Item.class, name).isEmpty());
    }

    private Item reconcile(String value) {
        return ITEMS.applyAndAwaitReconciled(name, name, value);
    }

    private String stall(String value, String reason) {
        return ITEMS.awaitReadyReason(ITEMS.apply(name, name, value), reason);
    }

    private Item item() {
        return ITEMS.get(Item.class, name);
    }

    private String card() {
        return ITEMS.get(ConfigMap.class, name).getData().getOrDefault("value", "");
    }

    private Operators operators() {
        return Objects.requireNonNull(application).getBean(Operators.class);
    }

    private StateEditor editor() {
        return StateEditor.of(api(), "items.example.com", "shop", name, Clock.systemUTC());
    }

    private static ApiClient api() {
        return new ApiClient(SERVER.client(), new KubernetesJson(), Duration.ofSeconds(30));
    }
}
