package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.runtime.ReleasedOperators.Accounts;
import io.davit.operator.runtime.ReleasedOperators.Exports;
import io.davit.operator.runtime.ReleasedOperators.Service;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** After an upgrade, operators continue from the external state and the task conditions of release 24e07d52. */
@Tag("slow")
class ReleasedStateTest {

    private static TestServer server;
    private static Items items;
    private static ConfigurableApplicationContext application;
    private static Service service;

    @BeforeAll
    static void upgrade() throws IOException {
        server = new TestServer();
        server.installCrds(Item.class);
        items = new Items(server);
        ObjectMapper json = new ObjectMapper();
        try (InputStream fixture = ReleasedStateTest.class.getResourceAsStream("/releases/24e07d52/objects.json")) {
            for (var object : json.readTree(fixture).properties()) {
                server.insert(object.getKey(), json.writeValueAsBytes(object.getValue()));
            }
        }
        application = server.startApplication(
                List.of(Service.class, Accounts.class, Exports.class), "davit.operator.retry.initial-interval=20ms");
        service = application.getBean(Service.class);
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"created", "rotated"})
    void decryptsResultsWithEitherKey(String name) {
        Item item = items.applyAndAwaitReconciled("accounts", name, "silver");
        assertThat(service.callsFor(name)).containsOnly("keep Account[id=id-%s, password=pässword]".formatted(name));

        server.client().resource(item).delete();
        awaitDeleted(name);
        assertThat(service.callsFor(name))
                .endsWith("delete mailbox", "close id-%1$s of plan silver with token-%1$s".formatted(name));
    }

    @Test
    void repeatsACallWithoutResultWithItsIdempotencyKey() {
        items.awaitReadyReason(items.get(Item.class, "unanswered"), "Reconciled");

        assertThat(service.callsFor("unanswered"))
                .filteredOn(call -> call.startsWith("create"))
                .containsExactly("create 5881b363-1840-3107-aef0-dd4282c70b84");
    }

    @Test
    void cleansUpWithTheLastAcceptedSpec() {
        Item item = items.get(Item.class, "rejected");
        assertThat(item.value()).isEqualTo("invalid");

        server.client().resource(item).delete();
        awaitDeleted("rejected");
        assertThat(service.callsFor("rejected"))
                .containsExactly("delete mailbox", "close id-rejected of plan gold with token-rejected");
    }

    @Test
    void runsTheRemainingCleanupWithTheCopyOfADeletedSecret() {
        awaitDeleted("deleting");

        assertThat(service.callsFor("deleting")).containsExactly("close id-deleting of plan gold with token-deleting");
    }

    /** A task that was running has crashed, which uses an attempt. */
    @ParameterizedTest
    @CsvSource({"running, 2", "running-again, 3", "retrying, 3", "waiting, 2", "queued, 2", "interrupted, 2"})
    void resumesAnUnfinishedTaskFromItsCheckpoint(String name, int attempt) {
        items.awaitReadyReason(items.get(Item.class, name), "Reconciled");

        assertThat(service.callsFor(name)).containsExactly("attempt %d from half".formatted(attempt));
    }

    @ParameterizedTest
    @ValueSource(strings = {"succeeded", "succeeded-on-retry"})
    void doesNotRerunASucceededTask(String name) {
        assertThat(items.applyAndAwaitReconciled("exports", name, "edited")
                        .getStatus()
                        .note())
                .isEqualTo("done");
        assertThat(service.callsFor(name)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "exhausted, BackoffLimitExceeded, 3, disk full",
        "stalled, NoSuchTable, 1, orders",
        "late, DeadlineExceeded, 1, disk full",
        "cancelled, Cancelled, 1, cancelled",
        "crashed, OperatorRestarted, 3, OOMKilled",
        "running-last, OperatorRestarted, 3, OOMKilled"
    })
    void reportsAFailedTaskWithoutRerunningIt(String name, String reason, int failedAttempts, String cause) {
        items.awaitReadyReason(items.apply("exports", name, "edited"), reason);

        Item item =
                server.awaitObject(Item.class, name, it -> it.getStatus().note().startsWith("edited"));
        assertThat(item.getStatus().note())
                .startsWith("edited: %s after %d: ".formatted(reason, failedAttempts))
                .contains(cause)
                .doesNotContain("[failed attempts");
        assertThat(service.callsFor(name)).isEmpty();
    }

    private static void awaitDeleted(String name) {
        TestServer.await("the deletion", () -> items.find(Item.class, name).isEmpty());
    }
}
