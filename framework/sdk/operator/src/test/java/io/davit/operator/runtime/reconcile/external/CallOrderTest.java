package io.davit.operator.runtime.reconcile.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Task;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What must have happened before a method is called. */
class CallOrderTest {

    @Operator(name = "sites")
    final class Accounts {
        @External
        String id(Site site, Optional<String> id) {
            log.add("create");
            // Fills the annotations to their limit, so that the API server rejects the result.
            namespace.annotate("a", "ballast", "x".repeat(256 * 1024 - annotationSize() - "ballast".length()));
            return "account-1".repeat(50);
        }

        @Desired
        ConfigMap card(Site site, String id) {
            log.add("use");
            return new ConfigMapBuilder().addToData("id", id).build();
        }

        @Cleanup
        void close(Site site) {}
    }

    @Operator(name = "sites")
    final class Imports {
        /** Ignores the interruption, as a client that blocks in a socket read does. */
        @Task
        void load(Site site) {
            log.add("task");
            endOfTask.acquireUninterruptibly();
            log.add("task ended");
        }

        @Cleanup
        void drop(Site site) {
            log.add("cleanup");
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Semaphore endOfTask = new Semaphore(0);

    @Test
    void resultIsStoredBeforeAnotherMethodReceivesIt() {
        operator.start(new Accounts());
        namespace.createSite("a", 1);

        operator.reconcileOrRetry("a");
        operator.awaitCalls();
        operator.reconcileOrRetry("a");
        assertThat(log).containsExactly("create");

        namespace.annotate("a", "ballast", null);
        operator.settle("a");

        assertThat(log).startsWith("create", "use").containsOnlyOnce("create");
    }

    @Test
    void cleanupWaitsForARunningTask() {
        operator.start(new Imports());
        namespace.createSite("a", 1);
        operator.reconcile("a");
        TestServer.await("the task runs", () -> log.contains("task"));

        namespace.delete(Site.class, "a");
        Report deletion = operator.reconcile("a");
        endOfTask.release();

        assertThat(operator.problemsOf(deletion)).containsExactly("Stopping load: the call has not stopped yet");
        operator.awaitCalls();
        operator.reconcile("a");
        operator.awaitCalls();
        assertThat(log).containsExactly("task", "task ended", "cleanup");
    }

    private int annotationSize() {
        return namespace.get(Site.class, "a").getMetadata().getAnnotations().entrySet().stream()
                .mapToInt(each -> each.getKey().length() + each.getValue().length())
                .sum();
    }
}
