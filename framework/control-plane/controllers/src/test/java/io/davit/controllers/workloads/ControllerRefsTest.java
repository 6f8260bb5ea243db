package io.davit.controllers.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import org.junit.jupiter.api.Test;

class ControllerRefsTest {

    private static String revisionName(String owner) {
        return ControllerRefs.revisionName(
                new DeploymentBuilder()
                        .withNewMetadata()
                        .withName(owner)
                        .endMetadata()
                        .build(),
                "5d8f7c9b64");
    }

    @Test
    void truncatesRevisionNameOnlyIfTooLong() {
        assertThat(revisionName("a".repeat(242))).isEqualTo("a".repeat(242) + "-5d8f7c9b64");
        assertThat(revisionName("a".repeat(253))).isEqualTo("a".repeat(242) + "-5d8f7c9b64");
        assertThat(revisionName("a".repeat(241) + ".example")).isEqualTo("a".repeat(241) + "-5d8f7c9b64");
    }
}
