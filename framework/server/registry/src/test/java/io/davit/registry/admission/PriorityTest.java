package io.davit.registry.admission;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.registry.LocalRegistry;
import io.davit.registry.request.ResourceTarget;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PriorityTest {

    private final LocalRegistry localRegistry = new LocalRegistry();

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void systemClassesCannotBeDeleted() {
        assertThatThrownBy(() -> localRegistry.delete(priorityClass("system-node-critical")))
                .hasMessage("priorityclasses.scheduling.k8s.io \"system-node-critical\" is forbidden: this is a system"
                        + " priority class and cannot be deleted");
    }

    @Test
    void userDefinedClassesCanBeDeleted() {
        localRegistry.create(
                priorityClass(""),
                "{'apiVersion':'scheduling.k8s.io/v1','kind':'PriorityClass','metadata':{'name':'high'},'value':5}");
        localRegistry.delete(priorityClass("high"));
    }

    private ResourceTarget priorityClass(String name) {
        return localRegistry.target("scheduling.k8s.io/v1/priorityclasses", "", name);
    }
}
