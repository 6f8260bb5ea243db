package io.davit.test.controllers.members;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.Done;
import io.davit.operator.Join;
import io.davit.operator.Now;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Resources;
import io.davit.operator.Task;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Operators for each form of member, and the system that they manage. */
final class QuorumOperators {
    private QuorumOperators() {}

    /** The managed system, which records the permitted steps. */
    static final class Database {
        final List<String> steps = new CopyOnWriteArrayList<>();
        volatile BooleanSupplier healthy = () -> true;
        volatile Instant windowStart = Instant.MIN;
        volatile boolean losesRemovalResponses;
        final Semaphore defragmentation = new Semaphore(0);

        void reset() {
            steps.clear();
            healthy = () -> true;
            windowStart = Instant.MIN;
            losesRemovalResponses = false;
        }

        /** The member with the ordinal 2 is the leader. */
        void release(HasMetadata member, boolean observedHealthy, Disruption disruption, Now now) {
            if (!observedHealthy) {
                throw new Waiting("Degraded", "a member is out of sync");
            }
            if (!now.reached(windowStart)) {
                throw new Waiting("MaintenanceWindow", "not now").retryAfter(Duration.ofDays(7));
            }
            if (Resources.name(member).endsWith("-2") && disruption.othersEligible()) {
                throw new Waiting("LeaderLast", "followers go first");
            }
            steps.add((disruption.isRemoval() ? "remove " : "restart ") + Resources.name(member));
            if (disruption.isRemoval() && losesRemovalResponses) {
                throw new IllegalStateException("connection reset");
            }
        }
    }

    abstract static class Guarded<M extends HasMetadata> {
        final Database database;

        Guarded(Database database) {
            this.database = database;
        }

        @Observed(every = "1d", timeout = "2s")
        boolean healthy(Quorum quorum) {
            return database.healthy.getAsBoolean();
        }

        @BeforeDisruption("members")
        void release(Quorum quorum, M member, boolean healthy, Disruption disruption, Now now) {
            database.release(member, healthy, disruption, now);
        }

        @Join("members")
        void join(Quorum quorum, M member) {
            database.steps.add("join " + Resources.name(member));
        }

        @Ready
        boolean formed(Quorum quorum, boolean healthy) {
            return healthy;
        }
    }

    @Operator(name = "set", selector = "for=set")
    static class OfStatefulSet extends Guarded<Pod> {
        OfStatefulSet(Database database) {
            super(database);
        }

        @Task(on = "example.com/defragment")
        void defragment(Quorum quorum) throws InterruptedException {
            database.steps.add("defragment");
            database.defragmentation.acquire();
        }

        @Desired
        StatefulSet members(Quorum quorum) {
            return quorum.statefulSet(Resources.name(quorum), quorum.getSpec().replicas());
        }
    }

    @Operator(name = "pods", selector = "for=pods")
    static class OfPods extends Guarded<Pod> {
        OfPods(Database database) {
            super(database);
        }

        @Desired
        List<PersistentVolumeClaim> claims(Quorum quorum) {
            return quorum.memberNames().map(quorum::claim).toList();
        }

        @Desired
        List<Pod> members(Quorum quorum, List<PersistentVolumeClaim> claims) {
            return claims.stream()
                    .map(claim -> quorum.pod(Resources.name(claim))
                            .edit()
                            .editMetadata()
                            .addToLabels("of-" + claims.size(), "")
                            .endMetadata()
                            .build())
                    .toList();
        }
    }

    @Operator(name = "zones", selector = "for=zones")
    static class OfWorkloads extends Guarded<StatefulSet> {
        OfWorkloads(Database database) {
            super(database);
        }

        @Desired
        List<StatefulSet> members(Quorum quorum) {
            return quorum.memberNames()
                    .map(name -> quorum.statefulSet(name, 1)
                            .edit()
                            .editSpec()
                            .withPodManagementPolicy("Parallel")
                            .endSpec()
                            .build())
                    .toList();
        }
    }

    /** Has no guard, and scales down by one for each healthy observation. */
    @Operator(name = "stepwise", selector = "for=stepwise")
    static class Stepwise {
        @Observed
        void healthy(Quorum quorum, Optional<StatefulSet> members) {
            if (members.filter(set -> set.getSpec().getReplicas() == 5).isEmpty()) {
                throw new Waiting("Degraded", "a member is missing");
            }
        }

        @Desired
        StatefulSet members(Quorum quorum, Done healthy, Optional<StatefulSet> members) {
            return quorum.statefulSet(
                    Resources.name(quorum),
                    Math.max(
                            quorum.getSpec().replicas(),
                            members.map(set -> set.getSpec().getReplicas() - 1).orElse(0)));
        }
    }

    /** Has no guard, and gives up a pod only while the system is healthy. */
    @Operator(name = "draining", selector = "for=draining")
    record Draining(Database database) {
        @Desired(awaited = false)
        List<PersistentVolumeClaim> claims(Quorum quorum) {
            return quorum.memberNames()
                    .flatMap(name -> Stream.of(name, name + "-unused"))
                    .map(quorum::claim)
                    .toList();
        }

        @Desired
        List<Pod> members(Quorum quorum, List<PersistentVolumeClaim> claims) {
            if (!database.healthy.getAsBoolean()) {
                throw new Waiting("Draining", "the last member still has data");
            }
            return quorum.memberNames().map(quorum::pod).toList();
        }
    }

    /** Leaves the size to an autoscaler if the spec has none. */
    @Operator(name = "autoscaled", selector = "for=autoscaled")
    static class Autoscaled {
        @Desired
        StatefulSet members(Quorum quorum) {
            return quorum.statefulSet(
                    Resources.name(quorum),
                    quorum.getSpec().replicas() == 0 ? null : quorum.getSpec().replicas());
        }
    }
}
