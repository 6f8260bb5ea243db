package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DockerConditionTest {

    @Test
    void skipsTestsOnK3sWithoutDocker() {
        assertThat(new DockerCondition(() -> "rancher/k3s:v1.35.1-k3s1", () -> false).disabledReason())
                .contains("Docker is not available to run rancher/k3s:v1.35.1-k3s1");
        assertThat(new DockerCondition(() -> "rancher/k3s:v1.35.1-k3s1", () -> true).disabledReason())
                .isEmpty();
    }

    @Test
    void checksForDockerOnlyWhenNeeded() {
        DockerCondition condition = new DockerCondition(() -> null, () -> {
            throw new AssertionError("nobody needs Docker here");
        });
        assertThat(condition.disabledReason()).isEmpty();
    }
}
