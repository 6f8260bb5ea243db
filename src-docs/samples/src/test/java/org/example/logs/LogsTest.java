package org.example.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@OperatorTest
class LogsTest {

    @Autowired Logs logs;

    @Test
    void canReadPodLogs(TestCluster cluster) {
        assertThat(logs.of(cluster.namespace(), "missing")).isNull();
    }

    @AfterAll
    static void usesAllItsPermissions(TestCluster cluster) {
        assertThat(cluster.unusedPermissions()).isEmpty();
    }
}
