package io.davit.development;

import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;

@Operator
class ClusterBoats {

    @Reported
    Condition afloat(ClusterBoat boat) {
        return new ConditionBuilder().withType("Afloat").withStatus("True").build();
    }
}
