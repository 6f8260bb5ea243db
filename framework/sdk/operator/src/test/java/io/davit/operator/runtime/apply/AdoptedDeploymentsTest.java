package io.davit.operator.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import org.junit.jupiter.api.Test;

class AdoptedDeploymentsTest {
    private final AdoptedDeployments adopted = new AdoptedDeployments();

    @Test
    void generationOfAnAdoptionIsHiddenUntilItIsObserved() {
        adopted.record(deployment(3, 3, 1), deployment(4, 3, 1));

        assertThat(generationOf(deployment(4, 3, 1))).isEqualTo(3);
        assertThat(generationOf(deployment(4, 4, 1))).isEqualTo(4);
    }

    @Test
    void earlierChangeThatIsNotObservedStaysVisible() {
        adopted.record(deployment(3, 2, 1), deployment(4, 2, 1));

        assertThat(generationOf(deployment(4, 2, 1))).isEqualTo(3);
    }

    @Test
    void laterChangeStaysVisible() {
        adopted.record(deployment(3, 3, 1), deployment(4, 3, 1));

        assertThat(generationOf(deployment(5, 3, 2))).isEqualTo(5);
    }

    @Test
    void changeByAnAdmissionWebhookStaysVisible() {
        adopted.record(deployment(3, 3, 1), deployment(4, 3, 2));

        assertThat(generationOf(deployment(4, 3, 2))).isEqualTo(4);
    }

    @Test
    void adoptionWithoutANewGenerationHidesNothing() {
        adopted.record(deployment(3, 2, 1), deployment(3, 2, 1));

        assertThat(generationOf(deployment(3, 2, 1))).isEqualTo(3);
    }

    private long generationOf(Deployment deployment) {
        return adopted.withoutAdoption(deployment).getMetadata().getGeneration();
    }

    private static Deployment deployment(long generation, long observedGeneration, int replicas) {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withUid("a")
                .withGeneration(generation)
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .endSpec()
                .withNewStatus()
                .withObservedGeneration(observedGeneration)
                .endStatus()
                .build();
    }
}
