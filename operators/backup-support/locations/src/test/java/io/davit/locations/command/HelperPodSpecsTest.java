package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class HelperPodSpecsTest {

    @Test
    void dataMoverHasTheSeLinuxChangePolicyOfItsWorkloadAsAnyUser() {
        Pod workload = new PodBuilder()
                .withNewSpec()
                .withNewSecurityContext()
                .withSeLinuxChangePolicy("Recursive")
                .endSecurityContext()
                .endSpec()
                .build();

        Pod mover = HelperPodSpecs.buildVolumePod("shop", "mover", "data", true, workload);

        assertThat(List.of(
                        mover,
                        HelperPodSpecs.withRestrictedSecurityContext(mover, PodUser.NOBODY),
                        HelperPodSpecs.withAdmissionAssignedUser(mover)))
                .extracting(pod -> pod.getSpec().getSecurityContext().getSeLinuxChangePolicy())
                .containsOnly("Recursive");
    }
}
