package io.davit.operator.runtime.reconcile.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.Gone;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.TestObjects;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A finished task counts only with the external resources that it ran against. */
class TaskSubjectsTest {

    @Operator(name = "sites")
    final class Databases {
        @External
        void database(Site site) {
            databases.putIfAbsent(Resources.name(site), "empty");
        }

        @Cleanup("database")
        void drop(Site site) {
            databases.remove(Resources.name(site));
        }

        @Desired
        ConfigMap connection(Site site, Done database) {
            return new ConfigMap();
        }

        @Task
        void migrate(Site site, ConfigMap connection) {
            databases.merge(Resources.name(site), " migrated", String::concat);
        }

        @Desired("server")
        Deployment server(Site site, Done database) {
            return site.workload(Deployment.class, "");
        }

        @Task
        void seed(Site site, Deployment server) {
            runs.add("seed");
        }
    }

    @Operator(name = "sites")
    final class Accounts {
        volatile String closed = "";

        @External(keep = true, verifies = true)
        String id(Site site, Optional<String> id, ExternalIdentity identity) {
            if (identity.idempotencyKey().equals(closed)) {
                throw new Gone("the account was closed");
            }
            return id.orElse(identity.idempotencyKey());
        }

        @Task
        void welcome(Site site, String id) {
            runs.add(id);
        }
    }

    @Operator(name = "sites")
    final class AccountsWithQuota {
        @External(keep = true)
        String id(Site site, Optional<String> id) {
            return id.orElseThrow();
        }

        @External(keep = true)
        String quota(Site site, Optional<String> quota) {
            return "1Gi";
        }

        @Task
        void welcome(Site site, String id, String quota) {
            runs.add(id);
        }
    }

    @Operator(name = "sites")
    final class Imports {
        @External(keep = true)
        void bucket(Site site) {}

        @Task
        Site.Status fill(Site site, Done bucket, TaskContext<Site.Status> task) throws InterruptedException {
            String checkpoint =
                    site.getStatus() == null ? null : site.getStatus().note();
            runs.add("from " + checkpoint);
            if (runs.size() == 3) {
                task.checkpoint(new Site.Status("half", null));
            }
            if (runs.size() == 2 || runs.size() == 3) {
                throw new Waiting("Busy", "the bucket is busy");
            }
            return new Site.Status("all", null);
        }
    }

    @Operator(name = "sites")
    final class Buckets {
        @External(keep = true)
        void bucket(Site site) {}

        @Task
        void fill(Site site, Done bucket) {
            runs.add("fill");
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @RegisterExtension
    final TestNamespace staging = new TestNamespace();

    @RegisterExtension
    final SteppedOperator stagingOperator = new SteppedOperator(staging);

    private final Map<String, String> databases = new ConcurrentHashMap<>();
    private final List<String> runs = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoreRepeatsNoTask(boolean withStatus) {
        Site saved = save(new Databases());
        operator.stop();
        namespace.purge(Site.class, "a");

        restore(new Databases(), saved, withStatus);

        assertThat(databases).containsEntry("a", "empty migrated");
        assertThat(runs).containsExactly("seed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manifestThatIsAppliedAfterTheCleanupRunsItsTaskAgainInAnyProcess(boolean withStatus) {
        Site saved = save(new Databases());
        namespace.delete(Site.class, "a");
        operator.reconcile("a");
        assertThat(databases).isEmpty();

        restore(new Databases(), saved, withStatus);

        assertThat(databases).containsEntry("a", "empty migrated");
        assertThat(runs).as("the runs of a task that works on a workload").containsExactly("seed");
    }

    @Test
    void manifestWithoutASubjectIsJudgedByItsRecord() {
        Site saved = save(new Databases());
        saved.getMetadata()
                .getAnnotations()
                .compute(
                        "sites/finished-tasks",
                        (any, copy) -> copy.replaceAll(",\\{\"type\":\"MigrateExternalState[^}]*}", ""));
        assertThat(saved.getMetadata().getAnnotations().get("sites/finished-tasks"))
                .contains("MigrateSucceeded")
                .doesNotContain("ExternalState");
        namespace.delete(Site.class, "a");
        operator.reconcile("a");

        restore(new Databases(), saved, false);

        assertThat(databases).containsEntry("a", "empty migrated");
    }

    @Test
    void copyInAnotherNamespaceRunsItsOwnTask() {
        Site saved = save(new Buckets());

        stagingOperator.start(new Buckets());
        create(staging, saved);
        finishTasks(stagingOperator);

        assertThat(runs).containsExactly("fill", "fill");
        assertThat(staging.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void copyContinuesOnlyFromItsOwnCheckpoints() {
        Site saved = save(new Imports());
        create(staging, saved);
        copyStatus(staging, saved);

        stagingOperator.start(new Imports());
        TestServer.await("the copy is ready", () -> {
            stagingOperator.advance(Duration.ofMinutes(1));
            stagingOperator.reconcileOrRetry("a");
            return staging.condition("a", "Ready").startsWith("True");
        });

        assertThat(runs).containsExactly("from null", "from null", "from null", "from half");
    }

    @Test
    void replacedExternalResourceGetsTheTaskBeforeTheResourceIsReady() {
        Accounts accounts = new Accounts();
        save(accounts);
        accounts.closed = runs.getFirst();

        namespace.edit("a", "note: edited");
        TestServer.await("the resource is ready", () -> {
            operator.advance(Duration.ofSeconds(1));
            operator.reconcileOrRetry("a");
            return namespace.condition("a", "Ready").startsWith("True");
        });

        assertThat(runs).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void releaseThatGivesATaskAnotherInputDoesNotRepeatIt() {
        save(new Accounts());

        operator.start(new AccountsWithQuota());
        finishTasks(operator);

        assertThat(runs).hasSize(1);
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    private Site save(Object release) {
        operator.start(release);
        namespace.createSite("a", 1);
        finishTasks(operator);
        assertThat(runs).hasSize(1);
        return namespace.get(Site.class, "a");
    }

    private void restore(Object release, Site saved, boolean withStatus) {
        operator.stop();
        List.of(ConfigMap.class, Deployment.class)
                .forEach(kind -> namespace.names(kind).forEach(name -> namespace.delete(kind, name)));
        create(namespace, saved);
        if (withStatus) {
            copyStatus(namespace, saved);
        }
        operator.start(release);
        finishTasks(operator);
        assertThat(namespace.condition("a", "MigrateSucceeded")).startsWith("True");
    }

    private static void create(TestNamespace place, Site saved) {
        Site copy = new Site();
        copy.setSpec(saved.getSpec());
        copy.setMetadata(new ObjectMetaBuilder()
                .withNamespace(place.name())
                .withName("a")
                .withAnnotations(saved.getMetadata().getAnnotations())
                .withFinalizers(saved.getMetadata().getFinalizers())
                .build());
        place.client().resource(copy).create();
    }

    private static void copyStatus(TestNamespace place, Site saved) {
        place.patchStatus(
                Site.class,
                "a",
                TestObjects.API.valueTree(saved.getStatus()).toString().replaceAll("^.|.$", ""));
    }

    private static void finishTasks(SteppedOperator process) {
        process.settle("a");
        process.awaitCalls();
        process.settle("a");
    }
}
