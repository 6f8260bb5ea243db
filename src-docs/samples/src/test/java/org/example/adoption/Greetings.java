package org.example.adoption;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import org.example.greeting.Greeting;

@Operator(selector = "!former", formerFieldManagers = "greetingreconciler", formerFinalizers = "greetings.example.com/finalizer")
class Greetings {
    @Desired ConfigMap card(Greeting greeting) {
        return new ConfigMapBuilder().addToData("text", "Hello, " + greeting.getSpec().to()).build();
    }
}
