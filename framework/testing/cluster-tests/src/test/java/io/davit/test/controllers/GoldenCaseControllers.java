package io.davit.test.controllers;

import io.davit.controllers.ControlPlane;
import io.davit.hpa.HpaController;
import io.davit.hpa.decision.HpaSettings;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.TestControllers;
import io.davit.test.TestNodes;
import io.fabric8.kubernetes.client.Config;
import java.util.ArrayList;
import java.util.List;

/** The recorded clusters made pods, but had no node to run them. Where there are nodes, {@link ControlPlaneOfTests} makes them. */
public final class GoldenCaseControllers implements TestControllers {

    @Override
    public Running start(Config administrator, TestNodes nodes, OperatorClock clock) {
        List<Controller> workloads = new ArrayList<>();
        if (nodes.isEmpty()) {
            workloads.addAll(ControlPlane.workloads());
            workloads.add(new HpaController(HpaSettings.DEFAULT));
        }
        ControlPlane controllers = ControlPlane.start(administrator, workloads, clock);
        return new Running() {
            @Override
            public boolean isIdle() {
                return controllers.isIdle();
            }

            @Override
            public void close() {
                controllers.close();
            }
        };
    }
}
