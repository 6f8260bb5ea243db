package org.example.database;

import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;

@Operator
class Databases {

    @Check void size(Database database, Admission<Database> admission) {
        admission.old().ifPresent(old -> {
            if (database.getSpec().gigabytes() < old.getSpec().gigabytes())
                throw new Stalled("Smaller", "spec.gigabytes: a database cannot shrink");
        });
        if (database.getSpec().gigabytes() > 1000) admission.warn("this takes an hour");
    }

    @Desired ConfigMap settings(Database database) {
        return new ConfigMapBuilder().addToData("size", database.getSpec().gigabytes() + "G").build();
    }
}
