package io.davit.development;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;

@Operator
class Boats {

    @Desired
    ConfigMap seats(Boat boat) {
        return new ConfigMapBuilder()
                .withData(Map.of("seats", String.valueOf(boat.getSpec().seats())))
                .build();
    }
}
