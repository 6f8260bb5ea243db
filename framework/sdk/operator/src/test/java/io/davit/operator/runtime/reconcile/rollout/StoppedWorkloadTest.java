package io.davit.operator.runtime.reconcile.rollout;

import static io.davit.operator.runtime.reconcile.rollout.PacedSites.AUTOSCALED;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A workload that the operator has stopped must start when its method leaves the size to an autoscaler. */
class StoppedWorkloadTest extends PacedTests {

    @ParameterizedTest
    @ValueSource(ints = {0, 2, AUTOSCALED})
    void startsWithItsOldTemplateWhileTheResourceWaits(int sizeBeforeRelease) {
        stopWhileWaiting(sizeBeforeRelease);

        resize(AUTOSCALED);

        assertThat(server().getReplicas()).isOne();
        assertThat(server().getTemplate().getSpec().getSchedulerName()).isEqualTo("first");
        assertThat(held().edit()).isEqualTo(RolloutState.Edit.NONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, AUTOSCALED})
    void startsAfterARollback(int sizeBeforeRelease) {
        stopWhileWaiting(sizeBeforeRelease);
        namespace.edit("a", "replicas: " + AUTOSCALED);

        release(new PacedSites(), "1");
        operator.settle("a");

        assertThat(server().getReplicas()).isOne();
    }

    @Test
    void startsIfTheSameProcessHasAppliedTheSameManifestBefore() {
        install("a", "b");
        resize(AUTOSCALED);
        becomeReady("a");
        namespace.patch(Secret.class, "shared", "stringData: {key: second}");
        operator.settle("a");
        resize(0);
        assertThat(state().phase()).isEqualTo(RolloutState.Phase.PENDING);
        assertThat(server().getReplicas()).isZero();

        namespace.patch(Secret.class, "shared", "stringData: {key: first}");
        resize(AUTOSCALED);

        assertThat(server().getReplicas()).isOne();
    }

    @Test
    void staysAtZeroIfTheAutoscalerHasStoppedIt() {
        install("a");
        resize(AUTOSCALED);
        namespace.patch(Deployment.class, "a", "spec: {replicas: 0}");
        becomeReady("a");
        assertThat(server().getReplicas()).isZero();

        awaitSecondRelease();
        assertThat(server().getReplicas()).isZero();

        release(new PacedSites(), "1");
        operator.settle("a");
        assertThat(server().getReplicas()).isZero();
    }

    private void stopWhileWaiting(int sizeBeforeRelease) {
        install("a");
        resize(sizeBeforeRelease);
        becomeReady("a");
        awaitSecondRelease();
        resize(0);
        assertThat(server().getReplicas()).isZero();
    }

    private void resize(int replicas) {
        namespace.edit("a", "replicas: " + replicas);
        operator.settle("a");
    }

    private DeploymentSpec server() {
        return namespace.get(Deployment.class, "a").getSpec();
    }
}
