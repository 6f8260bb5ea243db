package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.runtime.ReleasedOperators.Service;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** After an upgrade, the tasks that release ba523a39 has finished do not run again. */
@Tag("slow")
class ReleasedTasksTest {

    private static TestServer server;
    private static Items items;
    private static ConfigurableApplicationContext application;

    record Database(String id) {}

    /** Its state is in {@code releases}, so its names and signatures must not change. */
    @Operator(name = "migrations")
    static class Migrations {
        private final Service service;

        Migrations(Service service) {
            this.service = service;
        }

        @External
        Database database(Item item, Optional<Database> database) {
            return database.orElse(new Database("id-" + Resources.name(item)));
        }

        @Cleanup("database")
        void drop(Item item) {}

        @External
        void bucket(Item item) {}

        @Cleanup("bucket")
        void deleteBucket(Item item) {}

        @Task
        void announce(Item item) {
            service.call(item, "announce");
        }

        @Task
        void migrate(Item item, Database database) {
            service.call(item, "migrate");
            if (item.value().equals("broken")) {
                throw new Stalled("NoSuchTable", "orders");
            }
        }

        @Task
        void fill(Item item, Done bucket) {
            service.call(item, "fill");
        }

        @Task(on = "example.com/compact")
        void compact(Item item, Database database) {
            service.call(item, "compact");
        }
    }

    @BeforeAll
    static void upgrade() throws IOException {
        server = ReleasedStores.serve("ba523a39/tasks");
        server.installCrds(Item.class);
        items = new Items(server);
        application = server.startApplication(List.of(Service.class, Migrations.class));
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    @Test
    void runsTheTasksOfANewResource() {
        items.applyAndAwaitReconciled("migrations", "new", "first");

        assertThat(tasksOf("new")).containsExactlyInAnyOrder("announce", "migrate", "fill");
    }

    @Test
    void repeatsNoSucceededTask() {
        items.applyAndAwaitReconciled("migrations", "succeeded", "edited");

        assertThat(tasksOf("succeeded")).isEmpty();
    }

    @Test
    void repeatsNoFailedTask() {
        items.awaitReadyReason(items.apply("migrations", "failed", "edited"), "NoSuchTable");

        assertThat(tasksOf("failed")).isEmpty();
    }

    @Test
    void repeatsARequestedTaskOnlyForANewRequest() {
        Item item = items.applyAndAwaitReconciled("migrations", "requested", "edited");
        assertThat(tasksOf("requested")).isEmpty();

        items.mergePatch(item, "{'metadata': {'annotations': {'example.com/compact': 'second'}}}");

        TestServer.await("the task runs", () -> !tasksOf("requested").isEmpty());
        assertThat(tasksOf("requested")).containsExactly("compact");
    }

    @Test
    void repeatsNoTaskOfAResourceThatIsRestoredFromABackupOfTheRelease() {
        server.awaitObject(
                Item.class, "restored", it -> Items.findCondition(it, "Ready").isPresent());

        assertThat(tasksOf("restored")).isEmpty();
    }

    private static List<String> tasksOf(String name) {
        TestServer.await("the operator is idle", application.getBean(Operators.class)::isIdle);
        return application.getBean(Service.class).callsFor(name);
    }
}
