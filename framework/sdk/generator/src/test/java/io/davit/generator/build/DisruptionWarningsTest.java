package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class DisruptionWarningsTest {
    @Operator(name = "servers")
    interface Servers {
        @Desired
        List<Pod> pods(ConfigMap resource);

        @Desired("proxy")
        Pod proxy(ConfigMap resource);

        @Desired
        List<StatefulSet> zones(ConfigMap resource);

        @BeforeDisruption("zones")
        void release(ConfigMap resource, Pod member);
    }

    @Test
    void warnsOnlyAboutUnguardedLists() {
        assertThat(DisruptionWarnings.find(OperatorPlan.of(Servers.class)))
                .singleElement()
                .asString()
                .startsWith("Servers.pods returns List<Pod>, and a change restarts all");
    }
}
