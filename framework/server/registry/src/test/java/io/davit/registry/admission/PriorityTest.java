package io.davit.registry.admission;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PriorityTest {

    private final TestRegistry localRegistry = new TestRegistry();

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void systemClassesCannotBeDeleted() {
        assertThatThrownBy(() -> localRegistry.delete(priorityClassTarget("system-node-critical")))
                .hasMessage("priorityclasses.scheduling.k8s.io \"system-node-critical\" is forbidden: this is a system"
                        + " priority class and cannot be deleted");
    }

    @Test
    void userDefinedClassesCanBeDeleted() {
        localRegistry.create(
                priorityClassTarget(""),
                "{'apiVersion':'scheduling.k8s.io/v1','kind':'PriorityClass','metadata':{'name':'high'},'value':5}");
        localRegistry.delete(priorityClassTarget("high"));
    }

    private ResourceTarget priorityClassTarget(String name) {
        return localRegistry.target("scheduling.k8s.io/v1/priorityclasses", "", name);
    }
}
