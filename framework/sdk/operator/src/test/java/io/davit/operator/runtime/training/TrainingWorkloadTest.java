package io.davit.operator.runtime.training;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TrainingWorkloadTest {

    @Test
    void reconcilesTheSampleResourceWithoutACluster() throws InterruptedException {
        assertThat(TrainingWorkload.run()).isTrue();
    }
}
