package org.example.workerpool;

import static io.davit.operator.Resources.labels;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import java.util.Optional;

/** Runs a Deployment that users and autoscalers resize through the WorkerPool's scale subresource. */
@Operator
class WorkerPools {

    @Desired
    Deployment workers(WorkerPool pool) {
        return new DeploymentBuilder().withNewSpec()
                .withReplicas(pool.getSpec().replicas())
                .withNewSelector().withMatchLabels(labels(pool)).endSelector()
                .withNewTemplate()
                    .withNewMetadata().withLabels(labels(pool)).endMetadata()
                    .withNewSpec()
                        .addNewContainer().withName("worker").withImage(pool.getSpec().image()).endContainer()
                    .endSpec()
                .endTemplate()
                .endSpec().build();
    }

    @Reported
    WorkerPool.Status status(WorkerPool pool, Deployment workers) {
        // A Deployment without pods omits status.replicas.
        int replicas = Optional.ofNullable(workers.getStatus()).map(DeploymentStatus::getReplicas).orElse(0);
        return new WorkerPool.Status(replicas, LabelSelectors.format(workers.getSpec().getSelector()));
    }
}
