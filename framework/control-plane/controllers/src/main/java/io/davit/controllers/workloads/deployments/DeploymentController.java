package io.davit.controllers.workloads.deployments;

import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

/**
 * Rolls out and scales the ReplicaSets of Deployments.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/deployment/">Deployments</a>
 */
public final class DeploymentController implements Controller {

    static final String NAME = "deployment-controller";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Deployment> deployments = cluster.watch(Deployment.class);
        ControlledObjects<Deployment, ReplicaSet> sets = new ControlledObjects<>(
                cluster,
                Deployment.class,
                ReplicaSet.class,
                deployment -> deployment.getSpec().getSelector());
        Cache<Pod> pods = ControlledObjects.cacheByController(cluster, Pod.class);
        return ControllerClient.requeueOnConflict(key -> deployments
                .get(key)
                .map(deployment -> new DeploymentSync(cluster, deployment, sets, pods).sync())
                .orElse(Result.done()));
    }
}
