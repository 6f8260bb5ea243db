package io.davit.webhook.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchCondition;
import java.util.List;
import org.junit.jupiter.api.Test;

class MatchConditionsTest {

    @Test
    void usesNoOptionalTypesBecauseKubernetes128RejectsThem() {
        assertThat(List.of(
                        MatchConditions.NOT_TERMINATING,
                        MatchConditions.NOT_FINALIZER_REMOVAL,
                        MatchConditions.EDIT,
                        MatchConditions.NOT_EDIT,
                        MatchConditions.markedBy("team=shop")))
                .map(MatchCondition::getExpression)
                .allSatisfy(expression ->
                        assertThat(expression).doesNotContain(".?", "[?", "{?", "optional.", "orValue", "hasValue"));
    }
}
