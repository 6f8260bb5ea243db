package org.example.greeting;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;

@Operator
class Greetings {
    @Desired ConfigMap card(Greeting greeting) {
        return new ConfigMapBuilder().addToData("text", "Hello, " + greeting.getSpec().to()).build();
    }
}
