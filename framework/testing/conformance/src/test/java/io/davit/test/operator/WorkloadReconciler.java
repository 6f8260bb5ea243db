package io.davit.test.operator;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import java.util.concurrent.atomic.AtomicInteger;

/** Manages a backup's workloads, and counts its reconciliations. */
@Workflow(
        dependents = {
            @Dependent(type = PlanConfigMap.class),
            @Dependent(type = Workloads.ServiceDependent.class),
            @Dependent(type = Workloads.DeploymentDependent.class),
            @Dependent(type = Workloads.StatefulSetDependent.class)
        })
@ControllerConfiguration
public class WorkloadReconciler implements Reconciler<Backup> {

    private final AtomicInteger reconcileCount = new AtomicInteger();

    @Override
    public UpdateControl<Backup> reconcile(Backup backup, Context<Backup> context) {
        reconcileCount.incrementAndGet();
        Backup.Status status = new Backup.Status();
        status.phase = "Kept";
        status.observedGeneration = backup.getMetadata().getGeneration();
        backup.setStatus(status);
        return UpdateControl.patchStatus(backup);
    }

    int reconcileCount() {
        return reconcileCount.get();
    }
}
