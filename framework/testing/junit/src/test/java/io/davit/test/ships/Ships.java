package io.davit.test.ships;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;

/** Loads a ship, and writes its log when that is done. */
@Operator
class Ships {

    private final Harbour harbour;

    Ships(Harbour harbour) {
        this.harbour = harbour;
    }

    @Desired
    Job loading(Ship ship) {
        return new JobBuilder()
                .withNewSpec()
                .withNewTemplate()
                .withNewSpec()
                .withRestartPolicy("Never")
                .addNewContainer()
                .withName("crane")
                .withImage("crane")
                .withArgs(ship.getSpec().cargo())
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    @Desired
    ConfigMap log(Ship ship) {
        return new ConfigMapBuilder().addToData("cargo", ship.getSpec().cargo()).build();
    }

    @Reported
    Ship.Status status(Ship ship, ConfigMap log, @Ready Job loading) {
        return new Ship.Status(Resources.name(log));
    }

    @Cleanup
    void leave(Ship ship) {
        harbour.recordDeparture(Resources.name(ship));
    }
}
