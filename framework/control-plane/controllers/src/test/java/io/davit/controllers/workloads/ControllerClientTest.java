package io.davit.controllers.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.junit.jupiter.api.Test;

class ControllerClientTest {

    private static KubernetesClientException conflictException(String reason) {
        return new KubernetesClientException(
                new StatusBuilder().withCode(409).withReason(reason).build());
    }

    /** A quota that somebody else has just changed answers 409, too. */
    @Test
    void distinguishesAlreadyExistsFromOtherConflicts() {
        assertThat(ControllerClient.isAlreadyExists(conflictException("AlreadyExists")))
                .isTrue();
        assertThat(ControllerClient.isAlreadyExists(conflictException("Conflict")))
                .isFalse();
        assertThat(ControllerClient.isAlreadyExists(new KubernetesClientException("no answer")))
                .isFalse();
    }
}
