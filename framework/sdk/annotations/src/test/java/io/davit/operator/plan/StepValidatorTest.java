package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Cleanup;
import io.davit.operator.Derived;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Ready;
import io.davit.operator.Reported;
import io.davit.operator.Task;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StepValidatorTest {

    @Group("example.com")
    @Version("v1")
    static class Thing extends CustomResource<Void, Void> implements Namespaced {}

    @Operator(standardConditions = false)
    interface Things {
        @Observed
        String health(Thing thing);

        @Derived
        void nothing(Thing thing);

        @Derived
        String summary(Thing thing, String health, Optional<String> summary);

        @Derived
        ConfigMap chosen(Thing thing);

        @Task
        void export(Thing thing, @Ready ConfigMap chosen);

        @Reported
        Condition healthy(Thing thing);

        @Cleanup
        void close(Thing thing, Outcome<ConfigMap> chosen);
    }

    @Test
    void reportsInvalidDerivedValuesOutcomesAndConditions() {
        assertThatThrownBy(() -> OperatorPlan.of(Things.class))
                .hasMessageContainingAll(
                        "Things.nothing returns void; return a value",
                        "Things.summary takes its own result",
                        "Things.summary takes the observation 'health'",
                        "Things.export: @Ready does not apply to the derived value 'chosen'",
                        "Things.export stores its outcome in conditions",
                        "Things.healthy returns a condition, but the status of Thing has no field 'conditions'",
                        "Things.close cannot take 'chosen' as an Outcome");
    }
}
