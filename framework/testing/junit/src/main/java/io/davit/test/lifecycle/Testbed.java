package io.davit.test.lifecycle;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.schedule.Platform;
import io.davit.operator.runtime.status.Problem;
import io.davit.storage.Store;
import io.davit.test.ending.Ending;
import io.davit.test.fault.FailingTarget;
import io.davit.test.fault.Fault;
import io.davit.test.fault.Write;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/** Runs the application in a cluster whose threads, time and random numbers a seed controls. */
public interface Testbed {

    /** The namespace of the resource in every sandbox. */
    String NAMESPACE = "lifecycle-test";

    /** The name of the installation that {@link Sandbox#startSecondInstallation} starts. */
    String SECOND_INSTALLATION = "staging";

    /** A namespace that only the second installation watches. Both may use its counterpart in the first target. */
    String STAGING_NAMESPACE = "staging";

    /** The namespace that the second installation sees as {@link #NAMESPACE}. */
    String NAMESAKE_NAMESPACE = "lifecycle-twin";

    /** Starts a process of the application in an empty namespace, and resets the fakes. One is open at a time. */
    Sandbox open(long seed, Interceptor interceptor);

    /** Returns a testbed whose processes run one operator without Spring, and nothing outside the simulation. */
    Testbed running(Supplier<Program> program);

    /**
     * What a process without Spring runs.
     *
     * @param plan that of the next process, which may be of another release
     * @param operator creates the bean
     * @param pacing that of the next process
     * @param sharded whether it holds its Lease as a sharded replica, instead of as the leader
     */
    record Program(
            Supplier<OperatorPlan> plan,
            Function<Platform, Object> operator,
            Supplier<Pacing> pacing,
            boolean sharded) {}

    /** Surrounds what the operator does, on the operator's threads. */
    interface Interceptor {

        /** Returns one that changes nothing. */
        static Interceptor observing(Consumer<String> onSend) {
            return new Interceptor() {
                @Override
                public @Nullable Fault beforeWrite(Write write) {
                    return null;
                }

                @Override
                public void onSend(String request) {
                    onSend.accept(request);
                }

                @Override
                public @Nullable Object call(MethodInvocation invocation) throws Throwable {
                    return invocation.proceed();
                }
            };
        }

        /** Called before a write or an external call. Returns the fault to inject at it. */
        @Nullable
        Fault beforeWrite(Write write);

        /** Called when the operator starts to send a write, other than of its Lease or an Event. */
        default void onSend(String request) {}

        /** Makes a call of one of the operator's methods. */
        @Nullable
        Object call(MethodInvocation invocation) throws Throwable;
    }

    /** A namespace with its own operator. Closing it discards both. */
    interface Sandbox extends AutoCloseable {

        String namespace();

        /** Returns a second namespace, which does not exist yet. Only a {@link Program} watches it. */
        String otherNamespace();

        /** Returns an administrator's client. */
        KubernetesClient client();

        /** Returns an administrator's client for a kind in a namespace. */
        NonNamespaceOperation<
                        GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
                resources(String apiVersion, String kind, String namespace);

        /** Returns the API server's store, whose watches report each write before its response is sent. */
        Store store();

        void advanceClock(Duration by);

        /**
         * Runs the operator and the controllers until nothing can run, and a running operator has seen every change. Time
         * passes only for watches and targets to reconnect, and for hung calls and requests to time out.
         *
         * @return false if they stay busy
         */
        boolean settle();

        /** Gives the threads that the application has started itself some real time. Returns false if it cannot have any. */
        boolean awaitOtherThreads();

        /** Returns whether the operator runs, and has not lost its Lease. */
        boolean isOperatorRunning();

        /** Blocks a call of the operator until the future completes. */
        void hang(CompletableFuture<?> end) throws InterruptedException;

        /** Lets the renew deadline of a {@link Program} pass, and gives its Lease to another replica. */
        void takeLease();

        void returnLease();

        /** Lets the other of two replicas of a {@link Program} lead. The first call starts that replica. */
        void switchLeader();

        /** Makes the API server reject the requests of later processes for the {@link #otherNamespace}. */
        void forbidOtherNamespace();

        /** @param outage null to end it */
        void setTargetOutage(SimulatedTarget target, FailingTarget.@Nullable Outage outage);

        /**
         * Starts another installation of a {@link Program} with the same targets, and creates its namespaces. It has no faults of its own.
         *
         * @param onSend see {@link Interceptor#onSend}
         */
        void startSecondInstallation(Consumer<String> onSend);

        void stopOperator();

        void startOperator();

        /** Returns why the last reconciliation of a resource left it unready. */
        List<Problem> problemsOf(String apiVersion, String kind, String name);

        /** Returns the state of the beans that stand in for external systems. */
        Ending fakes();

        /** Makes the author's invariants apply from now on, unless they already do. */
        void addInvariants();

        /** @throws AssertionError if an invariant was violated, or a request of the operator was denied */
        void checkInvariants();

        void clearInvariants();

        @Override
        void close();
    }
}
