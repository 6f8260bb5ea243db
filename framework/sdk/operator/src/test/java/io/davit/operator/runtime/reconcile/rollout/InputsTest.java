package io.davit.operator.runtime.reconcile.rollout;

import static io.davit.operator.runtime.reconcile.TestObjects.API;
import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.explain.ResourceReport.Reference;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InputsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # fields afterwards                                            | is a change
        metadata: {uid: '1', resourceVersion: '2', generation: 2}      | false
        metadata: {uid: '1'}, status: {conditions: [{type: Ready}]}    | false
        metadata: {uid: '1'}, status: {podIP: 10.0.0.1}                | true
        metadata: {uid: '1', labels: {role: primary}}                  | true
        metadata: {uid: '2'}                                           | true
        """)
    void referencedObjectChangesWithWhatAMethodWouldCopyFromIt(String fields, boolean changed) {
        for (Reference reference : List.of(
                new Reference("v1", "Pod", "shop", "a", "", false),
                new Reference("v1", "Pod", "shop", null, "app=a", false))) {
            Map<String, String> before = Inputs.digestsOf(
                    API, List.of(reference), List.of(object(Pod.class, "a", "metadata: {uid: '1'}, status: {}")));
            Pod pod = object(Pod.class, "a", fields.contains("status") ? fields : fields + ", status: {}");

            assertThat(before).containsOnlyKeys(reference.name() == null ? "Pod/shop/[app=a]" : "Pod/shop/a");
            assertThat(new Inputs("1", 1, null, null, before)
                            .changedIn(Inputs.digestsOf(API, List.of(reference), List.of(pod))))
                    .hasSize(changed ? 1 : 0);
        }
    }

    @Test
    void returnToASpecIsAnEditOnlyIfTheObjectsNoLongerHaveIt() {
        Inputs applied = new Inputs("1", 1, "spec", null, Map.of());
        Inputs reverted = new Inputs("1", 3, "spec", null, Map.of());

        assertThat(reverted.isEditOf(applied)).isFalse();
        assertThat(reverted.isEditOf(applied.withoutSpec())).isTrue();
    }

    @Test
    void recordKeepsOnlyTheFirstEntriesThatFit() {
        assertThat(RolloutState.sorted(Map.of("c", 3, "a", 1, "b", 2), 2)).containsOnlyKeys("a", "b");
    }
}
