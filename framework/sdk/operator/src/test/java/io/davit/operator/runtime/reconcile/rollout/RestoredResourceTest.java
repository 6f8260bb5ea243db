package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A resource that is restored with its status has generation 1, and the record of another UID. */
class RestoredResourceTest extends PacedTests {

    @Test
    void isNotReadyWithoutAnEditThatItsOriginalHadNotReceived() {
        install("a");
        operator.stop();
        namespace.edit("a", "image: 'app:2'");
        restoreWithStatus();

        release("1");
        operator.settle("a");

        assertThat(held().edit()).isEqualTo(RolloutState.Edit.NEW);
        assertThat(namespace.condition("a", "Ready")).startsWith("False UpdatePending");
    }

    @Test
    void isNotReadyWithoutAnEditThatHasTheGenerationOfItsOriginal() {
        install("a");
        namespace.edit("a", "note: second");
        becomeReady("a");
        operator.stop();
        restoreWithStatus();

        release("1");
        sites.beforeSettings = () -> namespace.edit("a", "image: 'app:2'");
        operator.reconcileOrRetry("a");
        operator.settle("a");

        assertThat(held().edit()).isEqualTo(RolloutState.Edit.NEW);
        assertThat(namespace.condition("a", "Ready")).startsWith("False UpdatePending");
    }

    @Test
    void isNotReadyWithoutTheEditOfItsOriginalAfterAnInterruptedReconciliation() {
        install("a");
        operator.stop();
        namespace.edit("a", "image: 'app:2'");
        restoreWithStatus();

        release("1");
        sites.beforeSettings = () -> namespace.annotate("a", "example.com/note", "set");
        operator.reconcileOrRetry("a");
        operator.settle("a");

        assertThat(held().edit()).isEqualTo(RolloutState.Edit.NEW);
        assertThat(namespace.condition("a", "Ready")).startsWith("False UpdatePending");
    }

    @Test
    void isReadyAtItsOwnGenerationAfterTheFirstReconciliation() {
        install("a");
        namespace.edit("a", "note: second");
        becomeReady("a");
        operator.stop();
        restoreWithStatus();

        release("1");
        operator.step("a");

        assertThat(readyGeneration()).isEqualTo(1);
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void waitsForAReleaseIfItsOriginalWasUpToDate() {
        install("a");
        operator.stop();
        restoreWithStatus();

        awaitSecondRelease();

        assertThat(podSpec().getSchedulerName()).isEqualTo("first");
        assertThat(held().edit()).isEqualTo(RolloutState.Edit.NONE);
    }

    private void restoreWithStatus() {
        Site saved = namespace.get(Site.class, "a");
        long observed = readyGeneration();
        namespace.purge(Site.class, "a");
        for (var kind : List.of(ConfigMap.class, Service.class, Deployment.class)) {
            namespace.names(kind).forEach(name -> namespace.patch(kind, name, "metadata: {ownerReferences: null}"));
        }
        saved.getMetadata().setUid(null);
        saved.getMetadata().setResourceVersion(null);
        namespace.client().resource(saved).create();
        namespace.patchStatus(Site.class, "a", """
                observedGeneration: %1$d,
                conditions: [{type: Ready, status: 'True', reason: Reconciled, message: '', observedGeneration: %1$d,
                  lastTransitionTime: '1970-01-01T00:00:00Z'}]""".formatted(observed));
    }

    private long readyGeneration() {
        return Objects.requireNonNull(namespace.get(Site.class, "a").getStatus().conditions()).stream()
                .filter(each -> each.getType().equals("Ready"))
                .findFirst()
                .orElseThrow()
                .getObservedGeneration();
    }

    private PodSpec podSpec() {
        return namespace.get(Deployment.class, "a").getSpec().getTemplate().getSpec();
    }
}
