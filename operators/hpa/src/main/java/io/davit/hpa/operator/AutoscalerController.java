package io.davit.hpa.operator;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.trigger.TriggerReader;
import io.davit.operator.ControllerFor;
import io.davit.operator.RbacRule;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;

/** Evaluates each Autoscaler at its polling interval and whenever it changes, and scales its target. */
@ControllerFor(Autoscaler.class)
@RbacRule(
        apiGroups = "davit.io",
        resources = "autoscalers",
        verbs = {"list", "watch", "patch"})
@RbacRule(apiGroups = "davit.io", resources = "autoscalers/status", verbs = "patch")
@RbacRule(
        apiGroups = "*",
        resources = "*/scale",
        verbs = {"get", "update"})
@RbacRule(resources = "secrets", verbs = "get")
public final class AutoscalerController implements Controller {

    /** Also the field manager, so it must not change. */
    static final String NAME = "autoscalers.davit.io";

    private final TriggerReader triggerReader;
    private final HpaSettings settings;

    public AutoscalerController(TriggerReader triggerReader, HpaSettings settings) {
        this.triggerReader = triggerReader;
        this.settings = settings;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        AutoscalerReconciler reconciler = new AutoscalerReconciler(cluster, triggerReader, settings);
        cluster.onStop(reconciler);
        return reconciler;
    }
}
