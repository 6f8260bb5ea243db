package io.davit.hpa.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionLagTest {

    @ParameterizedTest
    @CsvSource({
        "latest,150,50,false",
        "latest,200,0,false",
        "latest,-1,1,true",
        "latest,20,100,true",
        "latest,500,1,true",
        "earliest,-1,100,false",
        "earliest,20,100,false",
        "earliest,500,100,false"
    })
    void dependsOnTheResetPolicyWithoutAValidOffset(String policy, long committed, long lag, boolean needsConsumer) {
        assertThat(ConsumerLag.ofPartition(100, committed, 200, policy))
                .isEqualTo(new ConsumerLag(lag, 1, null, needsConsumer, null));
    }
}
