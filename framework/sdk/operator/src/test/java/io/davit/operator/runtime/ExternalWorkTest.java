package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** What an operator records about its external work, and what it cleans up. */
class ExternalWorkTest {
    private static final String STATE_ANNOTATION = "accounts/external-state";
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();
    private static final Map<String, String> RESOURCE_NAME_BY_ACCOUNT_ID = new ConcurrentHashMap<>();
    private static final Set<String> INJECTED_FAULTS = ConcurrentHashMap.newKeySet();

    record Account(String id, byte[] password) {}

    /** The service assigns IDs, and has no idempotency keys. */
    @Operator(name = "accounts", selector = "for=accounts")
    static class Accounts {
        @External
        Account account(Item item, Optional<Account> account) throws IOException {
            failIfInjected("down", item);
            Account result = account.orElseGet(() -> new Account(
                    UUID.randomUUID().toString(), new byte[item.value().equals("large") ? 70_000 : 8]));
            RESOURCE_NAME_BY_ACCOUNT_ID.put(result.id(), Resources.name(item));
            return result;
        }

        @Cleanup
        void close(Item item, Optional<Account> account) throws IOException {
            failIfInjected("down", item);
            account.ifPresent(it -> RESOURCE_NAME_BY_ACCOUNT_ID.remove(it.id()));
        }
    }

    @Operator(name = "keyed", selector = "for=keyed")
    static class Keyed {
        @External
        List<String> ids(Item item, List<String> ids, ExternalIdentity identity) throws IOException {
            RESOURCE_NAME_BY_ACCOUNT_ID.put(identity.idempotencyKey(), Resources.name(item));
            failIfInjected("lost", item);
            return ids.isEmpty() ? List.of(identity.idempotencyKey()) : ids;
        }

        @Cleanup("ids")
        void close(Item item, List<String> ids) {
            ids.forEach(RESOURCE_NAME_BY_ACCOUNT_ID::remove);
        }
    }

    @Operator(name = "databases", selector = "for=databases")
    static class Databases {
        @Check
        void reserved(Item item) {
            if (item.value().equals("billing")) {
                throw new Stalled("Reserved", "this database belongs to another team");
            }
        }

        @External
        void database(Item item) throws IOException {
            failIfInjected("down", item);
            recordCall(item, "create " + item.value());
        }

        @External
        String access(Item item, Done database) {
            recordCall(item, "grant");
            return "reader";
        }

        @Cleanup("database")
        void drop(Item item) throws IOException {
            failIfInjected("locked", item);
            recordCall(item, "drop " + item.value());
        }

        @Cleanup("access")
        void revoke(Item item, Optional<String> access) {
            recordCall(item, "revoke " + access.orElseThrow());
        }
    }

    @Operator(name = "topics", selector = "for=topics", releaseUnselected = true)
    static class Topics {
        @Related
        Ref<Secret> login(Item item) {
            return Ref.to(item.value());
        }

        @External
        void topic(Item item, Secret login) {}

        @Cleanup
        void drop(Item item, Optional<Secret> login) {
            recordCall(
                    item,
                    "drop with " + login.map(it -> Resources.text(it, "token")).orElse("nothing"));
        }
    }

    @ControllerConfiguration(informer = @Informer(labelSelector = "for=former"))
    static class Former implements Reconciler<Item>, Cleaner<Item> {
        @Override
        public UpdateControl<Item> reconcile(Item item, Context<Item> context) {
            return UpdateControl.noUpdate();
        }

        @Override
        public DeleteControl cleanup(Item item, Context<Item> context) {
            return DeleteControl.defaultDelete();
        }
    }

    /** Has the same finalizer as {@link Former}. */
    @Operator(selector = "for=successor")
    static class Successor {
        @Cleanup
        void drop(Item item) {
            recordCall(item, "drop");
        }
    }

    @Operator(name = "migrated", selector = "for=migrated", formerFinalizers = "items.example.com/finalizer")
    static class Migrated extends Successor {
        @External
        void database(Item item) {}
    }

    private static TestServer server;
    private static Items items;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(Item.class);
        items = new Items(server);
        application = server.startApplication(
                List.of(Accounts.class, Keyed.class, Databases.class, Topics.class, Successor.class, Migrated.class),
                "davit.operator.retry.initial-interval=100ms",
                "davit.operator.retry.max-interval=200ms");
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    @Test
    void preservesExternalResultAcrossRestartAndOutage() {
        items.applyAndAwaitReconciled("accounts", "durable", "1");
        runWhileOperatorsStopped(() -> {});
        Item item = items.applyAndAwaitReconciled("accounts", "durable", "2");
        assertThat(accountsOf(item)).hasSize(1);

        runWhileOperatorsStopped(() -> {
            server.client().resource(item).delete();
            INJECTED_FAULTS.add("durable down");
        });
        items.awaitReadyReason(items.get(Item.class, "durable"), "Failed");
        INJECTED_FAULTS.clear();

        deleteAndAwait(item);
        assertThat(accountsOf(item)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"accounts", "keyed"})
    void preservesResultsAndIdempotencyKeysAcrossRestore(String operator) {
        Item item = items.applyAndAwaitReconciled(operator, "restored-" + operator, "1");
        List<String> before = accountsOf(item);
        runWhileOperatorsStopped(() -> {
            items.mergePatch(item, "{'metadata':{'finalizers':null}}");
            deleteAndAwait(item);
            createItemWithFinalizer(
                    operator, Resources.name(item), "1", item.getMetadata().getAnnotations());
        });

        items.awaitReadyReason(item, "Reconciled");
        assertThat(accountsOf(item)).isEqualTo(before);
        deleteAndAwait(item);
        assertThat(accountsOf(item)).isEmpty();
    }

    @Test
    void encryptsStateAndIgnoresCopiedAnnotation() {
        Item victim = items.applyAndAwaitReconciled("accounts", "victim", "1");
        String state =
                Objects.requireNonNull(victim.getMetadata().getAnnotations().get(STATE_ANNOTATION));
        byte[] payload = Base64.getDecoder().decode(state.substring(state.lastIndexOf(':') + 1));
        assertThat(state + new String(payload, StandardCharsets.ISO_8859_1))
                .doesNotContain(accountsOf(victim).getFirst());

        Item copy = createItemWithFinalizer("accounts", "copy", "1", Map.of(STATE_ANNOTATION, state));
        items.awaitReadyReason(copy, "Reconciled");
        String copyState = Objects.requireNonNull(
                items.get(Item.class, "copy").getMetadata().getAnnotations().get(STATE_ANNOTATION));
        annotate(
                copy,
                STATE_ANNOTATION,
                copyState.substring(0, copyState.lastIndexOf(':')) + state.substring(state.lastIndexOf(':')));
        items.awaitReadyReason(copy, "StateCorrupt");
        annotate(copy, STATE_ANNOTATION, state);
        deleteAndAwait(copy);

        assertThat(accountsOf(victim)).hasSize(1);
        assertThat(accountsOf(copy)).isEmpty();
    }

    @Test
    void restoresRemovedStateAnnotation() {
        Item item = items.applyAndAwaitReconciled("accounts", "replaced", "1");
        items.mergePatch(item, "{'metadata':{'annotations':null}}");
        server.awaitObject(
                Item.class, "replaced", it -> it.getMetadata().getAnnotations().containsKey(STATE_ANNOTATION));
        runWhileOperatorsStopped(() -> {});

        assertThat(accountsOf(items.applyAndAwaitReconciled("accounts", "replaced", "2")))
                .hasSize(1);
    }

    @Test
    void waitsUntilTheStateKeySecretIsRestored() {
        Item item = items.applyAndAwaitReconciled("accounts", "keyless", "1");
        Secret key = items.get(Secret.class, "accounts-state-key");
        runWhileOperatorsStopped(() -> server.client().resource(key).delete());

        assertThat(items.awaitReadyReason(item, "StateKeyMissing")).contains("Secret default/accounts-state-key");
        server.client()
                .resource(key.edit()
                        .withMetadata(
                                Items.metadataBuilder("accounts-state-key").build())
                        .build())
                .create();
        items.awaitReadyReason(item, "Reconciled");
        assertThat(accountsOf(item)).hasSize(1);
    }

    @Test
    void reportsAResultThatIsTooLarge() {
        Item item = items.apply("accounts", "large", "large");
        assertThat(items.awaitReadyReason(item, "ResultNotStored")).contains("64 KiB");
        deleteAndAwait(item);
        assertThat(accountsOf(item)).isEmpty();
    }

    @Test
    void cleansUpAfterACallWhoseResponseWasLost() {
        INJECTED_FAULTS.add("unanswered lost");
        Item item = items.apply("keyed", "unanswered", "1");
        items.awaitReadyReason(item, "Failed");
        runWhileOperatorsStopped(() -> server.client().resource(item).delete());

        assertThat(items.awaitReadyReason(items.get(Item.class, "unanswered"), "Failed"))
                .contains("close: waits for the result of ids");
        assertThat(accountsOf(item)).hasSize(1);
        INJECTED_FAULTS.clear();
        deleteAndAwait(item);
        assertThat(accountsOf(item)).isEmpty();
    }

    @Test
    void keepsItsAccountWhileOutsideTheSelector() {
        Item item = items.applyAndAwaitReconciled("keyed", "returning", "1");
        List<String> first = accountsOf(item);
        items.awaitReadyReason(items.apply("nobody", "returning", "1"), "NotManaged");

        items.applyAndAwaitReconciled("keyed", "returning", "2");
        assertThat(accountsOf(item)).hasSize(1).isEqualTo(first);
        deleteAndAwait(item);
        assertThat(accountsOf(item)).isEmpty();
    }

    @Test
    void skipsExternalCallsForInvalidResourceWithFinalizer() {
        for (Item item : List.of(
                items.apply("databases", "rejected", "billing"),
                createItemWithFinalizer("databases", "finalized", "billing", Map.of()))) {
            items.awaitReadyReason(item, "Reserved");
            deleteAndAwait(item);
            assertThat(callsOf(item)).isEmpty();
        }
    }

    @Test
    void cleansUpInReverseOrderWithTheLastAcceptedSpec() {
        Item item = items.applyAndAwaitReconciled("databases", "edited", "shop");
        items.awaitReadyReason(items.apply("databases", "edited", "billing"), "Reserved");
        INJECTED_FAULTS.add("edited locked");
        server.client().resource(item).delete();
        items.awaitReadyReason(items.get(Item.class, "edited"), "Failed");
        runWhileOperatorsStopped(INJECTED_FAULTS::clear);

        deleteAndAwait(item);
        assertThat(callsOf(item)).containsExactly("create shop", "grant", "revoke reader", "drop shop");
    }

    @Test
    void cleansUpOnlyStartedCalls() {
        INJECTED_FAULTS.add("half down");
        Item half = items.apply("databases", "half", "shop");
        Item none = items.apply("topics", "none", "missing");
        items.awaitReadyReason(half, "Failed");
        items.awaitReadyReason(none, "Missing");
        deleteAndAwait(half);
        deleteAndAwait(none);

        assertThat(callsOf(half)).containsExactly("drop shop");
        assertThat(callsOf(none)).isEmpty();
    }

    @Test
    void cleansUpResourceWithFinalizerButNoStateAnnotation() {
        runWhileOperatorsStopped(() -> server.client()
                .resource(createItemWithFinalizer("databases", "old", "shop", Map.of()))
                .delete());

        TestServer.await("the deletion", () -> items.find(Item.class, "old").isEmpty());
        assertThat(CALLS).containsSubsequence("old revoke reader", "old drop shop");
    }

    @Test
    void cleanupUsesSavedCopyOfDeletedSecret() {
        Secret login = login("deleted");
        Item item = items.applyAndAwaitReconciled("topics", "orphaned", "deleted");
        runWhileOperatorsStopped(() -> server.client().resource(login).delete());
        items.awaitReadyReason(item, "Missing");

        deleteAndAwait(item);
        assertThat(callsOf(item)).containsExactly("drop with s3cret");
    }

    @Test
    void honorsRetainPolicyAndRejectsInvalidDeletionPolicy() {
        Item item = items.applyAndAwaitReconciled("accounts", "retained", "1");
        annotate(item, "davit.io/deletion-policy", "Retian");
        server.client().resource(item).delete();
        items.awaitReadyReason(items.get(Item.class, "retained"), "InvalidDeletionPolicy");
        annotate(item, "davit.io/deletion-policy", "Retain");

        deleteAndAwait(item);
        assertThat(accountsOf(item)).hasSize(1);
    }

    @Test
    void canSkipCleanupWhenResourceLeavesSelector() {
        login("kept");
        for (String operator : List.of("topics", "migrated")) {
            Item item = items.applyAndAwaitReconciled(operator, "released-" + operator, "kept");
            removeFromSelector(item);
            assertThat(callsOf(item)).isEmpty();
        }
    }

    @Test
    void doesNotFinalizeResourcesOfAnotherOperator() {
        Item item = items.apply("former", "unmigrated", "1");
        ConfigurableApplicationContext former = server.startApplication(List.of(Former.class));
        try (former) {
            server.awaitObject(
                    Item.class, "unmigrated", it -> !it.getFinalizers().isEmpty());
        }
        Item stray = items.applyAndAwaitReconciled("successor", "stray", "1");
        runWhileOperatorsStopped(() ->
                server.client().resource(items.apply("nobody", "stray", "1")).delete());
        TestServer.await("the deletion", () -> items.find(Item.class, "stray").isEmpty());
        TestServer.await("quiet", application.getBean(Operators.class)::isIdle);

        assertThat(callsOf(stray)).containsExactly("drop");
        assertThat(callsOf(item)).isEmpty();
        assertThat(items.get(Item.class, "unmigrated").getFinalizers()).containsExactly("items.example.com/finalizer");
    }

    private static void runWhileOperatorsStopped(Runnable action) {
        application.getBean(Operators.class).stop();
        action.run();
        application.getBean(Operators.class).start();
    }

    /** Creates an item that has the finalizer from the start. */
    private static Item createItemWithFinalizer(
            String operator, String name, String value, Map<String, String> annotations) {
        Item item = new Item();
        item.setMetadata(Items.metadataBuilder(name)
                .addToLabels("for", operator)
                .withAnnotations(annotations)
                .withFinalizers(operator + "/finalizer")
                .build());
        item.setSpec(new Item.Spec(value));
        return server.client().resource(item).create();
    }

    private static Secret login(String name) {
        return server.client()
                .resource(new SecretBuilder()
                        .withMetadata(Items.metadataBuilder(name).build())
                        .addToStringData("token", "s3cret")
                        .build())
                .create();
    }

    private static void annotate(Item item, String name, String value) {
        items.mergePatch(item, "{'metadata':{'annotations':{'%s':'%s'}}}".formatted(name, value));
    }

    private static void removeFromSelector(Item item) {
        items.apply("nobody", Resources.name(item), item.value());
        server.awaitObject(
                Item.class, Resources.name(item), it -> it.getFinalizers().isEmpty());
    }

    private static void deleteAndAwait(Item item) {
        server.client().resource(item).delete();
        TestServer.await(
                "the deletion",
                () -> items.find(Item.class, Resources.name(item)).isEmpty());
    }

    private static void failIfInjected(String fault, Item item) throws IOException {
        if (INJECTED_FAULTS.contains(Resources.name(item) + " " + fault)) {
            throw new IOException(fault);
        }
    }

    private static void recordCall(Item item, String call) {
        CALLS.add(Resources.name(item) + " " + call);
    }

    private static List<String> callsOf(Item item) {
        String prefix = Resources.name(item) + " ";
        return CALLS.stream()
                .filter(call -> call.startsWith(prefix))
                .map(call -> call.substring(prefix.length()))
                .toList();
    }

    private static List<String> accountsOf(Item item) {
        return RESOURCE_NAME_BY_ACCOUNT_ID.keySet().stream()
                .filter(id -> Resources.name(item).equals(RESOURCE_NAME_BY_ACCOUNT_ID.get(id)))
                .toList();
    }
}
