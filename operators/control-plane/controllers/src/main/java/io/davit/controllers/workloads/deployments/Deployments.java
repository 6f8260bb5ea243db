package io.davit.controllers.workloads.deployments;

import io.davit.controllers.workloads.Dependents;
import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

/**
 * Rolls out and scales the ReplicaSets of Deployments.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/deployment/">Deployments</a>
 */
public final class Deployments implements Controller {

    static final String NAME = "deployment-controller";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<Deployment> deployments = cluster.watch(Deployment.class, Key::of);
        Dependents<Deployment, ReplicaSet> sets = new Dependents<>(
                cluster,
                Deployment.class,
                ReplicaSet.class,
                deployment -> deployment.getSpec().getSelector());
        Watched<Pod> pods = Dependents.byController(cluster, Pod.class);
        return Writer.retrying(key -> deployments
                .get(key)
                .map(deployment -> new DeploymentStep(cluster, deployment, sets, pods).take())
                .orElse(Next.change()));
    }
}
