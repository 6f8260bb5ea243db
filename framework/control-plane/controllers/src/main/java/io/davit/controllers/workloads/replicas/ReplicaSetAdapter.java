package io.davit.controllers.workloads.replicas;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.ReplicationControllerBuilder;
import io.fabric8.kubernetes.api.model.ReplicationControllerCondition;
import io.fabric8.kubernetes.api.model.ReplicationControllerConditionBuilder;
import io.fabric8.kubernetes.api.model.ReplicationControllerStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetCondition;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetConditionBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetSpec;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatusBuilder;
import java.util.List;

/** Adapts ReplicaSets and ReplicationControllers to one controller, which reads and writes both as ReplicaSets. */
interface ReplicaSetAdapter<T extends HasMetadata> {

    Class<T> kind();

    ReplicaSetSpec spec(T object);

    ReplicaSetStatus status(T object);

    T withStatus(T object, ReplicaSetStatus status);

    final class ForReplicaSet implements ReplicaSetAdapter<ReplicaSet> {

        @Override
        public Class<ReplicaSet> kind() {
            return ReplicaSet.class;
        }

        @Override
        public ReplicaSetSpec spec(ReplicaSet object) {
            return object.getSpec();
        }

        @Override
        public ReplicaSetStatus status(ReplicaSet object) {
            return object.getStatus() == null ? new ReplicaSetStatus() : object.getStatus();
        }

        @Override
        public ReplicaSet withStatus(ReplicaSet object, ReplicaSetStatus status) {
            return new ReplicaSetBuilder(object).withStatus(status).build();
        }
    }

    final class ForReplicationController implements ReplicaSetAdapter<ReplicationController> {

        @Override
        public Class<ReplicationController> kind() {
            return ReplicationController.class;
        }

        @Override
        public ReplicaSetSpec spec(ReplicationController object) {
            var spec = object.getSpec();
            LabelSelector selector = new LabelSelectorBuilder()
                    .withMatchLabels(spec.getSelector())
                    .build();
            return new ReplicaSetSpec(spec.getMinReadySeconds(), spec.getReplicas(), selector, spec.getTemplate());
        }

        @Override
        public ReplicaSetStatus status(ReplicationController object) {
            var status = object.getStatus();
            return status == null
                    ? new ReplicaSetStatus()
                    : new ReplicaSetStatusBuilder()
                            .withReplicas(status.getReplicas())
                            .withFullyLabeledReplicas(status.getFullyLabeledReplicas())
                            .withReadyReplicas(status.getReadyReplicas())
                            .withAvailableReplicas(status.getAvailableReplicas())
                            .withObservedGeneration(status.getObservedGeneration())
                            .withConditions(status.getConditions().stream()
                                    .map(ForReplicationController::toReplicaSetCondition)
                                    .toList())
                            .build();
        }

        @Override
        public ReplicationController withStatus(ReplicationController object, ReplicaSetStatus status) {
            List<ReplicationControllerCondition> conditions = status.getConditions().stream()
                    .map(ForReplicationController::toControllerCondition)
                    .toList();
            return new ReplicationControllerBuilder(object)
                    .withStatus(new ReplicationControllerStatusBuilder()
                            .withReplicas(status.getReplicas())
                            .withFullyLabeledReplicas(status.getFullyLabeledReplicas())
                            .withReadyReplicas(status.getReadyReplicas())
                            .withAvailableReplicas(status.getAvailableReplicas())
                            .withObservedGeneration(status.getObservedGeneration())
                            .withConditions(conditions)
                            .build())
                    .build();
        }

        private static ReplicaSetCondition toReplicaSetCondition(ReplicationControllerCondition condition) {
            return new ReplicaSetConditionBuilder()
                    .withType(condition.getType())
                    .withStatus(condition.getStatus())
                    .withReason(condition.getReason())
                    .withMessage(condition.getMessage())
                    .withLastTransitionTime(condition.getLastTransitionTime())
                    .build();
        }

        private static ReplicationControllerCondition toControllerCondition(ReplicaSetCondition condition) {
            return new ReplicationControllerConditionBuilder()
                    .withType(condition.getType())
                    .withStatus(condition.getStatus())
                    .withReason(condition.getReason())
                    .withMessage(condition.getMessage())
                    .withLastTransitionTime(condition.getLastTransitionTime())
                    .build();
        }
    }
}
