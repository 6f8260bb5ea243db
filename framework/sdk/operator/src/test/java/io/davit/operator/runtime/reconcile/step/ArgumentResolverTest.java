package io.davit.operator.runtime.reconcile.step;

import static io.davit.operator.runtime.reconcile.TestObjects.API;
import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static io.davit.operator.runtime.reconcile.TestObjects.resource;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.davit.operator.BeforeDisruption;
import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.Done;
import io.davit.operator.Events;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.HomeCluster;
import io.davit.operator.Now;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Progress;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.TaskState;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.api.ValueCopy;
import io.davit.operator.runtime.apply.AdoptedDeployments;
import io.davit.operator.runtime.event.SecretMask;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "What a failure affects" in {@code errors-and-retries.md}, and the parameter forms that the guide describes. */
class ArgumentResolverTest {

    @Operator(name = "sites")
    interface Sites {

        @Related(required = false)
        Ref<Secret> login(Item item);

        @Related
        Optional<Ref<Secret>> tls(Item item);

        @Related
        List<Ref<ConfigMap>> pages(Item item);

        @External(keep = true)
        String url(Item item, Optional<String> url, ExternalIdentity identity, Progress<String> progress);

        @Task
        Item.Status export(Item item);

        @Desired
        Pod server(Item item);

        @Observed
        String health(Item item, Pod server);

        @Observed
        Done reachable(Item item);

        @BeforeDisruption("server")
        void guard(Item item, Pod pod, Disruption disruption, Now now, Events events);

        @External(keep = true)
        void secret(Item item, Secret login);

        @External(keep = true)
        void optionalSecret(Item item, Optional<Secret> login);

        @External(keep = true)
        void requiredSecret(Item item, Optional<Secret> tls);

        @External(keep = true)
        void value(Item item, String url);

        @External(keep = true)
        void optionalValue(Item item, Optional<String> url, Now now);

        @External(keep = true)
        void taskResult(Item item, Item.Status export);

        @External(keep = true)
        void afterCall(Item item, Done pod);

        @External(keep = true)
        void taskState(Item item, TaskState<Item.Status> export);

        @External(keep = true)
        void pod(Item item, Pod server);

        @External(keep = true)
        void readyPod(Item item, @Ready Pod server);

        @External(keep = true)
        void optionalReadyPod(Item item, @Ready Optional<Pod> server);

        @External(keep = true)
        void secretOutcome(Item item, Outcome<Secret> login);

        @External(keep = true)
        void listOutcome(Item item, Outcome<List<ConfigMap>> pages);

        @External(keep = true)
        void readyOutcome(Item item, @Ready Outcome<Pod> server);

        @Desired("route")
        Service route(Item item, Pod server, Optional<String> health);

        @Desired("repair")
        Service repair(Item item, @Ready Pod server, Now now);

        @Desired("probe")
        Service probe(Item item, Done reachable);

        @Cleanup
        void close(Item item, Optional<Pod> server);
    }

    interface Reports {

        @Related
        Ref<Secret> login(Item item);

        @Reported
        Item.Status status(Item item, Outcome<Secret> login);
    }

    @Operator(standardConditions = false)
    interface PublishedStatus extends Reports {}

    private static final OperatorPlan PLAN = OperatorPlan.of(Sites.class);
    private static final Events EVENTS = (object, type, reason, message) -> {};
    private static final Problem CAUSE = new Problem("source", Severity.FAILED, "Broken", "it is broken");
    private static final Secret SECRET = object(Secret.class, "login");
    private static final Pod READY_POD =
            object(Pod.class, "ready", "status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}");
    private static final Pod STARTING_POD = object(Pod.class, "starting", "status: {phase: Pending}");

    private final Map<String, List<?>> previousResults = new HashMap<>();
    private final StepScope scope =
            new StepScope(resource(), Instant.EPOCH, step -> previousResults.getOrDefault(step.name(), List.of()));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method       | result of login and tls | last result | receives
        secret         | present                 |             | login, permits DELETE
        secret         | guessed                 |             | login, permits UPDATE
        secret         | none                    |             | reports Missing
        secret         | absent                  |             | reports Broken
        secret         | failed                  | present     | waits for Broken
        optionalSecret | present                 |             | Optional[login], permits DELETE
        optionalSecret | none                    |             | Optional.empty, permits DELETE
        optionalSecret | absent                  |             | Optional.empty, permits DELETE
        optionalSecret | failed                  | present     | Optional[login], permits DELETE
        optionalSecret | failed                  |             | waits for Broken
        optionalSecret | not run                 | present     | Optional[login], permits DELETE
        optionalSecret | remaining               |             | Optional[login], permits DELETE
        requiredSecret | none                    |             | Optional.empty, permits DELETE
        requiredSecret | absent                  |             | reports Broken
        requiredSecret | failed                  | present     | waits for Broken
        """)
    void waitsForRequiredObjectAndRunsWithoutOptionalOne(
            String method, String result, @Nullable String last, String expected) throws Exception {
        for (String source : List.of("login", "tls")) {
            previousResults.put(source, last == null ? List.of() : List.of(SECRET));
            put(source, result, SECRET);
        }

        assertThat(describe(method, Gates.ENFORCED)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method         | result of server | pod      | gates             | receives
        pod              | present          | starting | ENFORCED          | starting, permits DELETE
        pod              | restarting       | ready    | ENFORCED          | ready, permits DELETE
        readyPod         | present          | ready    | ENFORCED          | ready, permits DELETE
        readyPod         | present          | starting | ENFORCED          | reports Progressing
        readyPod         | restarting       | ready    | ENFORCED          | waits for Broken
        readyPod         | restarting       | ready    | EXCEPT_PROCEDURES | ready, permits DELETE
        readyPod         | restarting       | starting | EXCEPT_PROCEDURES | reports Progressing
        readyPod         | restarting       | starting | WAIVED            | starting, permits DELETE
        readyPod         | failed           | starting | WAIVED            | starting, permits UPDATE
        optionalReadyPod | none             | ready    | ENFORCED          | Optional.empty, permits DELETE
        optionalReadyPod | failed           | ready    | ENFORCED          | waits for Broken
        close            | remaining        | starting | ENFORCED          | Optional[starting], permits DELETE
        """)
    void readyParameterWaitsForReadinessAndForTheEndOfARestart(
            String method, String result, String name, Gates gates, String expected) throws Exception {
        assertThat(describeWithServer(method, result, name, gates)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method | result of server | pod      | receives
        health   | not run          | starting | starting, permits DELETE
        health   | not run          |          | reports Missing
        route    | failed           | starting | starting, permits UPDATE
        route    | held back        | starting | starting, permits UPDATE
        route    | failed           |          | waits for Broken
        repair   | held back        | ready    | ready, permits CREATE
        repair   | held back        | starting | waits for Broken
        repair   | failed           | ready    | waits for Broken
        pod      | held back        | ready    | waits for Broken
        """)
    void failoversAndRepairsReceiveTheObjectsThatExist(
            String method, String result, @Nullable String name, String expected) throws Exception {
        scope.put(PLAN.step("health"), new StepResult.Value("healthy", Permit.DELETE));

        assertThat(describeWithServer(method, result, name, Gates.ENFORCED)).isEqualTo(expected);
    }

    @Test
    void repairKeepsTheCauseOfItsLimit() throws Exception {
        put("server", "held back", READY_POD);
        put("reachable", "failed", READY_POD);

        assertThat(arguments("repair").cause()).isEqualTo(CAUSE);
        assertThat(arguments("probe"))
                .isEqualTo(new Arguments(
                        PLAN.step("probe"), List.of(scope.resource(), Done.INSTANCE), Permit.CREATE, CAUSE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method      | url | permit | receives
        value         | a   | DELETE | a, permits DELETE
        value         | a   | UPDATE | a, permits UPDATE
        value         |     | DELETE | reports Waiting
        optionalValue | a   | UPDATE | Optional[a], permits UPDATE
        optionalValue |     | DELETE | Optional.empty, permits DELETE
        """)
    void valuePassesOnItsPermit(String method, @Nullable String url, Permit permit, String expected) throws Exception {
        scope.put(PLAN.step("url"), new StepResult.Value(url, permit));

        assertThat(describe(method, Gates.ENFORCED)).isEqualTo(expected);
    }

    @Test
    void optionalValueIsNotWrappedTwice() throws Exception {
        scope.put(PLAN.step("url"), new StepResult.Value(Optional.of("a"), Permit.DELETE));

        assertThat(arguments("optionalValue").values().get(1)).isEqualTo(Optional.of("a"));
    }

    @Test
    void parameterWithTheMethodsOwnNameReceivesItsPreviousResult() throws Exception {
        assertThat(describe("url", Gates.ENFORCED)).isEqualTo("Optional.empty, permits DELETE");
        previousResults.put("url", List.of("a"));
        assertThat(describe("url", Gates.ENFORCED)).isEqualTo("Optional[a], permits DELETE");
    }

    @Test
    void resolvesParametersByType() throws Exception {
        assertThat(arguments("guard").values())
                .satisfiesExactly(
                        resource -> assertThat(resource).isSameAs(scope.resource()),
                        member -> assertThat(member).isEqualTo(new Input.MemberInput(Pod.class)),
                        disruption -> assertThat(disruption).isEqualTo(new Input.DisruptionInput()),
                        now -> assertThat(((Now) now).instant()).isEqualTo(Instant.EPOCH),
                        events -> assertThat(events).isSameAs(EVENTS));
    }

    @Test
    void taskStateIsAvailableBeforeTheTaskHasFinished() throws Exception {
        TaskState<Object> state = new TaskState<>(Optional.empty(), 1, Optional.empty());

        assertThat(describe("taskState", Gates.ENFORCED)).isEqualTo("reports Waiting");
        scope.put(PLAN.step("export"), state);
        assertThat(arguments("taskState").values()).endsWith(state);
    }

    @Test
    void lastAcceptedSpecPermitsNoDeletion() throws Exception {
        StepScope rejected = new StepScope(resource(), false, Instant.EPOCH, step -> List.of());

        assertThat(resolver(PLAN).resolve(PLAN.step("server"), rejected))
                .isEqualTo(new Arguments(PLAN.step("server"), List.of(rejected.resource()), Permit.COMPARE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method      | result  | pod      | gates    | outcome | permit
        secretOutcome | present | ready    | ENFORCED | Success | DELETE
        secretOutcome | absent  | ready    | ENFORCED | Missing | DELETE
        secretOutcome | failed  | ready    | ENFORCED | Failure | UPDATE
        readyOutcome  | present | ready    | ENFORCED | Success | DELETE
        readyOutcome  | present | starting | ENFORCED | Pending | UPDATE
        readyOutcome  | present | starting | WAIVED   | Pending | UPDATE
        """)
    void outcomeNeverWaitsAndPermitsDeletionOnlyIfItIsKnown(
            String method, String result, String name, Gates gates, String outcome, Permit permit) throws Exception {
        put("login", result, SECRET);

        assertThat(describeWithServer(method, result, name, gates))
                .startsWith(outcome)
                .endsWith("permits " + permit);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method      | source | has returned | last result | gates    | receives
        value         | url    | false        | old         | WAIVED   | old, permits DELETE
        value         | url    | false        | old         | ENFORCED | waits for Broken
        value         | url    | false        |             | WAIVED   | waits for Broken
        value         | url    | true         | old         | WAIVED   | new, permits DELETE
        optionalValue | url    | false        |             | WAIVED   | Optional.empty, permits UPDATE
        taskResult    | export | false        | old         | WAIVED   | old, permits DELETE
        afterCall     | pod    | false        |             | WAIVED   | permits DELETE
        """)
    void lastResultOfARequiredCallIsNoGuessIfTheGatesAreWaived(
            String method, String source, boolean returned, @Nullable String last, Gates gates, String expected)
            throws Exception {
        previousResults.put(source, last == null ? List.of() : List.of(last));
        scope.put(
                PLAN.step(source),
                returned ? new StepResult.Value("new", Permit.DELETE) : new StepResult.Unavailable(CAUSE));

        assertThat(describe(method, gates)).endsWith(expected);
    }

    @Test
    void missingOutcomeOfAListHasTheObjectsThatExist() throws Exception {
        ConfigMap index = object(ConfigMap.class, "index");
        List<Ref<?>> missing = List.of(Ref.to("about"));
        scope.put(PLAN.step("pages"), new StepResult.Absent(CAUSE, List.of(index), missing, Permit.DELETE));
        scope.put(PLAN.step("login"), new StepResult.Absent(CAUSE, List.of(), missing, Permit.DELETE));

        assertThat(arguments("listOutcome").values())
                .endsWith(new Outcome.Missing<>(missing, Optional.of(List.of(index))));
        assertThat(arguments("secretOutcome").values()).endsWith(new Outcome.Missing<>(missing, Optional.empty()));
    }

    @Test
    void outcomeReportsARejectedSpecOnlyWithoutTheStandardConditions() throws Exception {
        put("login", "present", SECRET);
        assertThat(reportedOutcome(PublishedStatus.class)).isEqualTo(new Outcome.Success<>(SECRET));

        scope.setSpecProblem(CAUSE);
        assertThat(reportedOutcome(PublishedStatus.class))
                .isEqualTo(new Outcome.Failure<>("Broken", "it is broken", false));
        assertThat(reportedOutcome(Reports.class)).isEqualTo(new Outcome.Success<>(SECRET));
    }

    @Test
    void unreadableObjectIsNeverTreatedAsAbsent() throws Exception {
        Secret placeholder = object(Secret.class, "login");
        placeholder
                .getMetadata()
                .setAdditionalProperty("davit.io/unreadable", new Unreadable("bad", MissingNode.getInstance()));
        Outcome<?> failure = new Outcome.Failure<>("Unreadable", "bad", true);

        put("login", "present", placeholder);
        scope.put(PLAN.step("pages"), new StepResult.Absent(CAUSE, List.of(placeholder)));
        assertThat(arguments("secretOutcome").values()).endsWith(failure);
        assertThat(arguments("listOutcome").values()).endsWith(failure);

        put("login", "failed", placeholder);
        previousResults.put("login", List.of(placeholder));
        assertThatThrownBy(() -> arguments("optionalSecret")).isInstanceOf(Stalled.class);
    }

    @Test
    void valuesOfSecretArgumentsAreMasked() {
        put("login", "present", object(Secret.class, "login", "data: {password: aHVudGVyMg==}"));

        SecretMask.runWithNewMask(() -> {
            StepOutcome outcome = resolver(PLAN).withArguments(PLAN.step("secret"), scope, arguments -> {
                throw new Stalled("Denied", "hunter2 is wrong");
            });

            assertThat(outcome.report().problems()).map(Problem::message).containsExactly("*** is wrong");
        });
    }

    @Test
    void methodCannotModifyTheCache() throws Exception {
        Secret cached = API.observed(object(Secret.class, "login"), "sites");
        put("login", "present", cached);

        assertThat(arguments("secret").values().get(1)).isEqualTo(cached).isNotSameAs(cached);
    }

    @Test
    void failedMethodIsCalledAgainAtTheTimeThatItHasNotReached() {
        Instant renewal = Instant.ofEpochSecond(60);

        StepOutcome outcome = resolver(PLAN).withArguments(PLAN.step("guard"), scope, arguments -> {
            assertThat(((Now) arguments.values().get(3)).reached(renewal)).isFalse();
            throw new Stalled("Expired", "renew it");
        });

        assertThat(outcome.report().problems()).extracting(Problem::reason).containsExactly("Expired");
        assertThat(outcome.report().requeue()).isEqualTo(Requeue.at(renewal));
    }

    private Object reportedOutcome(Class<?> operator) throws Exception {
        OperatorPlan plan = OperatorPlan.of(operator);
        return ((Arguments) resolver(plan).resolve(plan.step("status"), scope))
                .values()
                .get(1);
    }

    private String describeWithServer(String method, String result, @Nullable String name, Gates gates)
            throws Exception {
        Pod pod = "ready".equals(name) ? READY_POD : STARTING_POD;
        previousResults.put("server", name == null || result.equals("held back") ? List.of() : List.of(pod));
        put("server", result, pod);
        return describe(method, gates);
    }

    private void put(String source, String result, HasMetadata object) {
        if (!result.equals("not run")) {
            scope.put(
                    PLAN.step(source),
                    switch (result) {
                        case "present" -> new StepResult.Objects(List.of(object), Permit.DELETE);
                        case "guessed" -> new StepResult.Objects(List.of(object), Permit.UPDATE);
                        case "restarting" -> new StepResult.Objects(List.of(object), Permit.DELETE, CAUSE);
                        case "none" -> new StepResult.Objects(List.of(), Permit.DELETE);
                        case "remaining" -> new StepResult.Remaining(List.of(object));
                        case "absent" -> new StepResult.Absent(CAUSE, List.of());
                        case "failed" -> new StepResult.Unavailable(CAUSE);
                        case "held back" -> new StepResult.HeldBack(CAUSE, List.of(object));
                        default -> throw new IllegalArgumentException(result);
                    });
        }
    }

    /** Describes the second argument, or the wait. A method reports only a cause that no other has reported. */
    private String describe(String method, Gates gates) throws Exception {
        return switch (resolver(PLAN).resolve(PLAN.step(method), scope, gates)) {
            case Arguments arguments -> nameOf(arguments.values().get(1)) + ", permits " + arguments.permit();
            case Resolution.Blocked blocked ->
                (blocked.inherited() ? "waits for " : "reports ")
                        + blocked.cause().reason();
        };
    }

    private static String nameOf(Object argument) {
        return switch (argument) {
            case HasMetadata object -> Resources.name(object);
            case Optional<?> optional ->
                optional.map(ArgumentResolverTest::nameOf).toString();
            default -> argument.toString();
        };
    }

    private Arguments arguments(String method) throws Exception {
        return (Arguments) resolver(PLAN).resolve(PLAN.step(method), scope);
    }

    private static ArgumentResolver resolver(OperatorPlan plan) {
        UnaryOperator<HasMetadata> copier = object -> DeepCopy.copy(API, object);
        MethodInvoker invoker = new MethodInvoker(plan.type(), List.of(), new Object());
        return new ArgumentResolver(
                plan,
                new ReadinessRules(plan, invoker, copier, new AdoptedDeployments()),
                new ValueCopy(API)::of,
                EVENTS,
                HomeCluster.DEFAULT);
    }
}
