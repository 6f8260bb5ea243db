package io.davit.operator.runtime.reconcile.finalization;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.Item;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code deletion-and-finalizers.md}. */
class FinalizationStageTest {

    interface Deleting {

        @Desired
        ConfigMap config(Item item);
    }

    @Operator(selector = "for=test", releaseUnselected = true)
    interface Releasing extends Deleting {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # cause    | finalizer | ordered teardown | stages
        DELETED    | false     | false            | [AWAIT_CALLS]
        UNSELECTED | false     | false            | [AWAIT_CALLS, DELETE_DEPENDENTS]
        DELETED    | true      | false            | [AWAIT_CALLS, CLEAN_UP, DELETE_DEPENDENTS, REMOVE_FINALIZER]
        DELETED    | true      | true             | [AWAIT_CALLS, CLEAN_UP, REMOVE_FINALIZER, TEAR_DOWN, REMOVE_TEARDOWN_FINALIZER]
        DELETED    | false     | true             | [AWAIT_CALLS, TEAR_DOWN, REMOVE_TEARDOWN_FINALIZER]
        RELEASED   | true      | true             | [AWAIT_CALLS, RELEASE]
            SUSPENDED  | true      | true             | [AWAIT_CALLS]
        """)
    void cleansUpAfterTheLastCallAndBeforeAnyDeletion(
            FinalizationStage.Cause cause, boolean finalizer, boolean teardown, String expected) {
        assertThat(FinalizationStage.plan(cause, finalizer, teardown)).hasToString(expected);
    }

    @Operator(name = "copies", selector = "for=test")
    interface Copying {
        @Desired
        ConfigMap copy(Secret secret);
    }

    @Test
    void onlyABuiltInKindIsCleanedUpWhenItLeavesTheSelector() {
        assertThat(Stream.of(Deleting.class, Releasing.class, Copying.class).map(OperatorPlan::of))
                .map(plan -> FinalizationStage.Cause.forUnselected(plan, new Item()))
                .containsExactly(
                        FinalizationStage.Cause.SUSPENDED,
                        FinalizationStage.Cause.RELEASED,
                        FinalizationStage.Cause.UNSELECTED);
    }
}
