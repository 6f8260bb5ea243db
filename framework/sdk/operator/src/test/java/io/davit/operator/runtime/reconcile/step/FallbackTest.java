package io.davit.operator.runtime.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.Observed;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "When the spec has a mistake" in {@code failover.md}. */
class FallbackTest {

    interface Plain {

        @Desired
        ConfigMap config(Item item);

        @Desired
        StatefulSet servers(Item item, ConfigMap config);

        @Desired
        Pod worker(Item item, ConfigMap config);
    }

    interface Replicated extends Plain {

        @Related
        Ref<Secret> login(Item item, ConfigMap config);

        @Derived
        String password(Item item, Secret login);

        @Derived
        String version(Item item, ConfigMap config);

        @Derived
        String image(Item item, String version);

        @Derived
        String unobserved(Item item, ConfigMap config);

        @Observed
        String topology(Item item, String password, String version);

        @Observed
        Done reachable(Item item);

        @Desired
        Deployment proxy(Item item, String image, Done reachable);

        @Desired
        Service service(Item item, Optional<String> topology, StatefulSet servers);

        @External(keep = true)
        void roles(Item item, String topology, Service service, StatefulSet servers, Secret login);

        @External(keep = true)
        void tune(Item item, String topology, @Ready StatefulSet servers);

        @External(keep = true)
        void publish(Item item, String unobserved);

        @BeforeDisruption("servers")
        void guard(Item item, Pod pod, ConfigMap config);

        @Desired
        Job migration(Item item, ConfigMap config);

        @Desired
        DaemonSet agents(Item item, @Ready Optional<ConfigMap> config);
    }

    private static final OperatorPlan REPLICATED = OperatorPlan.of(Replicated.class);
    private static final Problem CAUSE = new Problem(null, Severity.FAILED, "Invalid", "");
    private static final StepResult.Unknown UNAVAILABLE = new StepResult.Unavailable(CAUSE);
    private static final StepResult.Unknown HELD_BACK = new StepResult.HeldBack(CAUSE, List.of());

    @ParameterizedTest
    @CsvSource({"service, servers", "roles, servers", "guard, config", "login, config"})
    void failoverGoesOnWithTheObjectsThatExist(String method, String source) {
        assertThat(fallback(REPLICATED, method, source, UNAVAILABLE)).isEqualTo(Fallback.LIVE_OBJECTS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        roles      | topology | an observation is never reused
        roles      | service  | the decision that the Service publishes may be about to change
        roles      | login    | only a dependent has live objects
        tune       | servers  | the parameter is @Ready
        servers    | config   | a workload rolls out the spec
        version    | config   | the value reaches a workload too
        unobserved | config   | the value serves no failover
        """)
    void otherMethodsWait(String method, String source, String because) {
        assertThat(fallback(REPLICATED, method, source, UNAVAILABLE))
                .as(because)
                .isEqualTo(Fallback.WAIT);
    }

    @Test
    void missingObjectsAreCreatedWhileTheSystemIsDown() {
        assertThat(fallback(REPLICATED, "proxy", "reachable", UNAVAILABLE)).isEqualTo(Fallback.CREATE_ONLY);
    }

    @ParameterizedTest
    @CsvSource({
        "servers, CREATE_ONLY",
        "worker, CREATE_ONLY",
        "migration, WAIT",
        "agents, WAIT",
        "version, CREATE_ONLY",
        "unobserved, WAIT"
    })
    void changeThatIsHeldBackPermitsRepairsButNoJob(String method, Fallback expected) {
        assertThat(fallback(REPLICATED, method, "config", HELD_BACK)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"servers, WAIT", "worker, CREATE_ONLY"})
    void operatorWithoutARunningSystemRepairsOnlyPods(String method, Fallback expected) {
        assertThat(fallback(OperatorPlan.of(Plain.class), method, "config", HELD_BACK))
                .isEqualTo(expected);
    }

    private static Fallback fallback(OperatorPlan plan, String method, String source, StepResult.Unknown result) {
        Step step = plan.step(method);
        Input.Result input = step.inputs().stream()
                .filter(Input.Result.class::isInstance)
                .map(Input.Result.class::cast)
                .filter(each -> each.stepName().equals(source))
                .findFirst()
                .orElseThrow();
        return Fallback.of(plan, step, input, result);
    }
}
