package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.Join;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import org.junit.jupiter.api.Test;

class DisruptionValidatorTest {
    @Operator(name = "servers")
    interface Servers {
        @Observed(every = "often")
        boolean healthy(ConfigMap resource, List<Pod> pods);

        @Observed
        List<String> names(ConfigMap resource, Disruption disruption);

        @Desired(keep = true)
        List<Pod> pods(ConfigMap resource, boolean healthy);

        @BeforeDisruption("pods")
        boolean release(ConfigMap resource, Secret member);

        @BeforeDisruption("pod")
        void misspelled(ConfigMap resource, Pod member);

        @Join("pods")
        void join(ConfigMap resource);
    }

    @Test
    void reportsInvalidObservationsAndGuards() {
        assertThatThrownBy(() -> OperatorPlan.of(Servers.class))
                .hasMessageContainingAll(
                        "Servers.healthy: every is not a valid interval",
                        "Servers.names returns List<String>; return one value",
                        "Servers.names takes a Disruption",
                        "while 'healthy' is unknown; declare it as Optional<Boolean>",
                        "Servers.pods has a guard, which supports neither keep",
                        "Servers.release returns a value",
                        "Servers.release must take the member as its second parameter: a Pod",
                        "Servers.misspelled: 'pod' is not a @Desired method",
                        "Servers.join needs a @BeforeDisruption(\"pods\")");
    }
}
