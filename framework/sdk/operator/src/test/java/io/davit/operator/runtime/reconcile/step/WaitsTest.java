package io.davit.operator.runtime.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Done;
import io.davit.operator.Outcome;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Task;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitsTest {

    interface Tiers {

        @Desired
        StatefulSet servers(Item item);

        @Desired
        Deployment proxy(Item item, @Ready StatefulSet servers);

        @Desired
        Service service(Item item, StatefulSet servers);

        @Task
        void backup(Item item, Deployment proxy);

        @Task
        void report(Item item, Optional<Deployment> proxy);

        @Task
        void verify(Item item, @Ready Optional<Deployment> proxy);

        @Task
        void export(Item item, Outcome<Deployment> proxy);

        @Related
        Ref<Secret> token(Item item, Optional<Deployment> proxy);

        @Task
        void upload(Item item, Secret token);
    }

    interface Routing {

        @Desired
        StatefulSet servers(Item item);

        @Derived
        String address(Item item, @Ready Outcome<StatefulSet> servers);

        @Desired
        Deployment proxy(Item item, String address);

        @Task
        void backup(Item item, String address, @Ready Outcome<StatefulSet> servers);
    }

    interface Credentials {

        @Task
        void rotate(Item item);

        @Derived
        String name(Item item, Optional<Done> rotate);

        @Related
        Ref<Secret> secret(Item item, String name);

        @Desired
        StatefulSet servers(Item item, Secret secret);
    }

    private static final OperatorPlan PLAN = OperatorPlan.of(Tiers.class);
    private static final Problem PROGRESS = new Problem(null, Severity.WAITING, Problem.PROGRESSING, "");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method | servers restart | proxy is known | waits for
        proxy    | true            | false          | [servers]
        proxy    | false           | false          | []
        service  | true            | false          | []
        backup   | true            | false          | [proxy, servers]
        backup   | false           | false          | [proxy]
        backup   | true            | true           | []
        """)
    void methodWaitsForUnknownResultsAndForTheRestartsOfReadyParameters(
            String method, boolean restarting, boolean known, String expected) {
        assertThat(waits(restarting, known).of(PLAN.step(method)).stream()
                        .map(Step::name)
                        .toList())
                .hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method | servers restart | proxy is known | behind the restart
        backup   | true            | false          | true
        verify   | true            | false          | true
        report   | true            | false          | false
        export   | true            | false          | false
        backup   | false           | false          | false
        backup   | true            | true           | false
        """)
    void onlyAParameterThatWaitsPutsATaskBehindARestart(
            String method, boolean restarting, boolean known, boolean expected) {
        assertThat(waits(restarting, known).hasInputBehindProcedure(PLAN.step(method)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # name | secret | exists | servers wait for
        UPDATE | UPDATE | false  | [rotate]
        UPDATE | UPDATE | true   | []
        DELETE | UPDATE | false  | []
        UPDATE | DELETE | false  | []
        """)
    void methodWaitsForTheCauseOfAGuessThatNamesAMissingObject(
            Permit name, Permit secret, boolean exists, String expected) {
        OperatorPlan plan = OperatorPlan.of(Credentials.class);
        StepScope scope = new StepScope(new Item(), Instant.EPOCH, step -> List.of());
        scope.put(plan.step("rotate"), new StepResult.Unavailable(PROGRESS));
        scope.put(plan.step("name"), new StepResult.Value("initial", name));
        scope.put(plan.step("secret"), reference(exists, secret));

        assertThat(new Waits(plan, scope)
                        .of(plan.step("servers")).stream().map(Step::name).toList())
                .hasToString(expected);
    }

    @Test
    void guessWaitsForItsCause() {
        OperatorPlan plan = OperatorPlan.of(Credentials.class);
        StepScope scope = new StepScope(new Item(), Instant.EPOCH, step -> List.of());
        scope.put(plan.step("rotate"), new StepResult.Unavailable(PROGRESS));
        scope.put(plan.step("name"), new StepResult.Value("initial", Permit.UPDATE));
        scope.put(plan.step("secret"), new StepResult.Objects(List.of(), Permit.UPDATE));
        scope.put(plan.step("servers"), new StepResult.Objects(List.of(), Permit.UPDATE));

        assertThat(new Waits(plan, scope).of(plan.step("servers"))).containsExactly(plan.step("rotate"));
    }

    @ParameterizedTest
    @CsvSource({"address, true, [servers]", "proxy, true, [servers]", "proxy, false, []", "backup, true, []"})
    void onlyAGuessWaitsForTheRestartsOfAReadyOutcome(String method, boolean restarting, String expected) {
        OperatorPlan plan = OperatorPlan.of(Routing.class);
        StepScope scope = new StepScope(new Item(), Instant.EPOCH, step -> List.of());
        scope.put(plan.step("servers"), new StepResult.Objects(List.of(), Permit.DELETE, restarting ? PROGRESS : null));
        scope.put(plan.step("address"), new StepResult.Value("none", Permit.UPDATE));
        scope.put(plan.step("proxy"), new StepResult.Objects(List.of(), Permit.UPDATE));

        assertThat(new Waits(plan, scope)
                        .of(plan.step(method)).stream().map(Step::name).toList())
                .hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource({"UPDATE, false, true", "UPDATE, true, false", "DELETE, false, false"})
    void guessThatNamesAMissingObjectPutsATaskBehindARestart(Permit token, boolean exists, boolean expected) {
        Waits waits = waits(true, false);
        waits.scope().put(PLAN.step("token"), reference(exists, token));

        assertThat(waits.hasInputBehindProcedure(PLAN.step("upload"))).isEqualTo(expected);
    }

    private static StepResult reference(boolean exists, Permit permit) {
        return exists
                ? new StepResult.Objects(List.of(), permit)
                : new StepResult.Absent(PROGRESS, List.of(), List.of(), permit);
    }

    private static Waits waits(boolean restarting, boolean proxyKnown) {
        StepScope scope = new StepScope(new Item(), Instant.EPOCH, step -> List.of());
        scope.put(PLAN.step("servers"), new StepResult.Objects(List.of(), Permit.DELETE, restarting ? PROGRESS : null));
        scope.put(
                PLAN.step("proxy"),
                proxyKnown ? new StepResult.Objects(List.of(), Permit.DELETE) : new StepResult.Unavailable(PROGRESS));
        return new Waits(PLAN, scope);
    }
}
