package io.davit.operator.runtime.reconcile.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.Task;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.TestObjects;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A backup tool restores a resource with its annotations, but with a new UID and without its status. */
class RestoredTasksTest {

    @Operator(name = "sites")
    final class Imports {
        @Task(attempts = 1)
        void seed(Site site) {
            runs.add("seed " + Resources.name(site));
        }

        @Task(on = "spec.note")
        void rotate(Site site) {
            runs.add("rotate " + Resources.name(site) + " " + site.getSpec().note());
        }
    }

    @Operator(name = "sites")
    final class Exports {
        @Task
        Site.Status export(Site site) {
            runs.add("export");
            return new Site.Status("exported", null);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final List<String> runs = new CopyOnWriteArrayList<>();

    @Test
    void finishedTasksDoNotRunAgain() {
        restore(backUp(new Imports()), "a");

        assertThat(runs).isEmpty();
        assertThat(namespace.condition("a", "SeedSucceeded")).startsWith("True");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void newRequestStillRuns() {
        restore(backUp(new Imports()), "a");

        namespace.edit("a", "note: second");
        finishTasks("a");

        assertThat(runs).containsExactly("rotate a second");
    }

    @Test
    void copyWithAnotherNameRunsItsOwnTasks() {
        restore(backUp(new Imports()), "b");

        assertThat(runs).containsExactlyInAnyOrder("seed b", "rotate b first");
    }

    @Test
    void forgottenTaskRunsAgain() {
        restore(backUp(new Imports()), "a");

        namespace.patchStatus(Site.class, "a", "conditions: []");
        finishTasks("a");

        assertThat(runs).containsExactlyInAnyOrder("seed a", "rotate a first");
    }

    @Test
    void missingResultIsNeitherComputedAgainNorMadeUp() {
        Site saved = backUp(new Exports());
        restore(saved, "a");

        assertThat(runs).isEmpty();
        assertThat(namespace.condition("a", "Ready"))
                .startsWith("False ResultNotRestored")
                .contains("davit state forget");
        assertThat(saved.getMetadata().getAnnotations().get("sites/finished-tasks"))
                .contains("\"needsStatus\":true");

        namespace.patchStatus(
                Site.class,
                "a",
                TestObjects.API.valueTree(saved.getStatus()).toString().replaceAll("^.|.$", ""));
        finishTasks("a");

        assertThat(runs).isEmpty();
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    private Site backUp(Object release) {
        operator.start(release);
        namespace.createSite("a", 1);
        finishTasks("a");
        assertThat(runs).isNotEmpty();
        runs.clear();
        Site saved = namespace.get(Site.class, "a");
        namespace.delete(Site.class, "a");
        operator.finish("a");
        return saved;
    }

    private void restore(Site saved, String name) {
        Site restored = new Site();
        restored.setSpec(saved.getSpec());
        restored.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace.name())
                .withName(name)
                .withAnnotations(saved.getMetadata().getAnnotations())
                .build());
        namespace.client().resource(restored).create();
        finishTasks(name);
    }

    private void finishTasks(String name) {
        operator.settle(name);
        operator.awaitCalls();
        operator.settle(name);
    }
}
