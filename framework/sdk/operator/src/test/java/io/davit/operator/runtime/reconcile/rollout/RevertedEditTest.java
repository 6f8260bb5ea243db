package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Edit;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The return to the recorded spec is an edit if the objects have received something of a later one. */
class RevertedEditTest extends PacedTests {

    @Test
    void revertWaitsAsAnEditAfterAnInterruptedReconciliation() {
        install("a");
        namespace.edit("a", "image: 'app:2'");
        interruptWhen(() -> image().equals("app:2"));

        operator.stop();
        namespace.edit("a", "image: 'app:1'");
        namespace.setAvailable("a", true);
        awaitSecondRelease();

        assertRevertWaits();
    }

    @Test
    void revertWaitsAsAnEditAfterAnIncompleteReconciliationWithAHarmlessRelease() {
        install("a");
        operator.stop();
        namespace.edit("a", "note: second");
        sites.beforeWorkers = () -> {
            if (note().equals("second")) {
                throw new Waiting("Broken", "the template is broken");
            }
        };
        release("1.1");
        operator.step("a");
        assertThat(note()).isEqualTo("second");

        operator.stop();
        namespace.edit("a", "note: first");
        sites.beforeWorkers = () -> {};
        sites.notePrefix = "new-";
        awaitSecondRelease();

        assertRevertWaits();
    }

    @Test
    void revertWaitsAsAnEditAfterAnInterruptedReconciliationOfAWaitingResource() {
        install("a");
        awaitSecondRelease();
        namespace.edit("a", "note: second");
        operator.step("a");
        interruptWhen(() -> note().equals("second"));

        operator.stop();
        namespace.edit("a", "note: first");
        sites.notePrefix = "new-";
        release("3");
        operator.settle("a");

        assertRevertWaits();
    }

    @Test
    void editThatNoObjectHasReceivedLeavesNoTrace() {
        install("a");
        operator.stop();
        namespace.edit("a", "image: 'app:2'");
        namespace.edit("a", "image: 'app:1'");

        awaitSecondRelease();

        assertThat(held().edit()).isEqualTo(Edit.NONE);
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    /** Another client's write keeps the reconciliation from storing its result. */
    private void interruptWhen(BooleanSupplier edited) {
        sites.beforeWorkers = () -> {
            if (edited.getAsBoolean()) {
                namespace.annotate("a", "example.com/note", "set");
            }
        };
        operator.reconcileOrRetry("a");
        assertThat(namespace.get(Site.class, "a").getMetadata().getAnnotations())
                .containsKey("example.com/note");
    }

    private void assertRevertWaits() {
        assertThat(held().edit()).isEqualTo(Edit.NEW);
        assertThat(namespace.condition("a", "Ready")).startsWith("False UpdatePending the edit waits");
    }

    private String image() {
        Deployment server = namespace.get(Deployment.class, "a");
        return server.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
    }

    private String note() {
        return namespace.get(ConfigMap.class, "a-index").getData().getOrDefault("note", "");
    }
}
