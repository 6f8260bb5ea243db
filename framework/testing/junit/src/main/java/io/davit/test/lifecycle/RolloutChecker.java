package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.test.fault.Fault;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Replays a journal, and checks the rules of paced rollouts for all resources, with a budget of one. It knows what the
 * test has done, and sees what a user sees: the workloads and the conditions. It never reads the operator's records.
 */
final class RolloutChecker {

    /** A little less than the minimum ready time, because some time also passes while watches reconnect. */
    private static final Duration GAP = Pacing.DEFAULT.minReadyTime().minusSeconds(15);

    private static final Set<Class<?>> CALM_ACTIONS = Set.of(
            Action.Edit.class,
            Action.Mistake.class,
            Action.Revert.class,
            Action.Replace.class,
            Action.Stamp.class,
            Action.Relabel.class,
            Action.Reapply.class,
            Action.RenewSecret.class,
            Action.AddNeighbors.class,
            Action.CopyDependent.class,
            Action.InstallRelease.class,
            Action.SteerRollout.class,
            Action.RestartOperator.class,
            Action.Inject.class,
            Action.Wait.class,
            Action.Rest.class,
            Action.Recover.class);

    /** A release, or other data in the given Secret. A workload shows each in an annotation. */
    private enum Update {
        RELEASE(Scenario.RELEASE_ANNOTATION),
        SECRET(Scenario.SERIAL_ANNOTATION);

        final String annotation;

        Update(String annotation) {
            this.annotation = annotation;
        }
    }

    /** What is known about one resource. */
    private static final class History {
        StoredObject resource;

        /** To get one of these values again is a rollback. */
        final Map<Update, Set<String>> received =
                Map.of(Update.RELEASE, new HashSet<>(), Update.SECRET, new HashSet<>());

        /** The UIDs of the workloads that depend on the given Secret now. */
        final Set<String> secretUsers = new HashSet<>();

        /** The release under which it was created. A return to it is a rollback, even if it has created no workload. */
        final String firstRelease;

        /** The updates that have arrived while it was skipped. */
        final Set<Update> forbidden = new HashSet<>();

        /** Whether the operator has left its {@code skip} in place, so that it has no turn. */
        boolean skipped;

        boolean hasWaited;
        boolean steered;

        /** Whether it was ready when the first update arrived, and nothing has happened to it since. */
        boolean steady;

        /** Whether it has reported since before the first update that it is not ready. */
        boolean unready;

        /** Whether it waited for the bad release when that was seen to be halted. */
        boolean halted;

        boolean hasBadRelease;

        /** Whether a skip has ended the halt that its status still reports. */
        boolean haltSkipped;

        History(StoredObject resource, String firstRelease) {
            this.resource = resource;
            this.firstRelease = firstRelease;
        }

        String name() {
            return nameOf(resource);
        }
    }

    private final Scenario scenario;
    private final boolean named;
    private final NamespaceState state;
    private final Map<String, History> historiesByName = new TreeMap<>();
    private final Map<Step, Map<String, String>> selectorsByMethod = new LinkedHashMap<>();
    private final Map<String, Duration> receiptsByName = new HashMap<>();
    private final Set<String> restoredUids = new HashSet<>();
    private Duration time = Duration.ZERO;
    private Duration arrival = Duration.ZERO;
    private String currentRelease;
    private Optional<String> badRelease = Optional.empty();
    private int updates;
    private boolean running = true;
    private boolean leaseHeld = true;

    /** Whether nothing has happened that changes what the methods see, apart from edits and updates. */
    private boolean calm = true;

    /** Whether a given object has changed, if only because a {@code partial} method has written to it. */
    private boolean referenceChanged;

    private RolloutChecker(Scenario scenario) {
        this.scenario = scenario;
        this.named = scenario.rollouts().get() == Scenario.Rollouts.NAMED;
        this.state = new NamespaceState(scenario.plan());
        this.currentRelease = scenario.releases().stream()
                .findFirst()
                .map(Scenario.Release::name)
                .orElse("");
    }

    /** @throws Violation for the first promise that is broken */
    static void check(Journal journal, Scenario scenario) {
        if (scenario.isPaced()) {
            journal.facts().forEach(new RolloutChecker(scenario)::accept);
        }
    }

    private void accept(Journal.Fact fact) {
        switch (fact) {
            case Journal.Stored write -> {
                state.apply(write);
                referenceChanged |= write.before() != null
                        && scenario.given().stream()
                                .anyMatch(given -> new StoredObject(given)
                                        .id()
                                        .equals(write.object().id()));
                onWrite(write);
            }
            case Journal.StoredNearby(Journal.Stored write) -> onWrite(write);
            case Journal.ReleaseInstalled release -> {
                currentRelease = release.name();
                badRelease = Optional.of(release.name()).filter(any -> release.bad());
                histories().forEach(each -> each.halted = each.hasBadRelease = false);
                onArrival(Update.RELEASE);
            }
            case Journal.SecretRenewed ignored -> onArrival(Update.SECRET);
            case Journal.Steering ignored -> findMain().ifPresent(this::onSteering);
            case Journal.RecordLost ignored -> findMain().ifPresent(RolloutChecker::endSkip);
            case Journal.Performed(Action action) -> onAction(action);
            case Journal.Deleting(String uid) -> restoredUids.add(uid);
            case Journal.TimePassed(Duration by) -> time = time.plus(by);
            case Journal.OperatorRuns(boolean runs) -> running = runs;
            case Journal.Routed(Step method, Map<String, String> selector) -> selectorsByMethod.put(method, selector);
            case Journal.LeaseHeld(boolean held) -> {
                leaseHeld = held;
                selectorsByMethod.clear();
            }
            case Journal.Idle ignored -> onIdle();
            default -> {}
        }
    }

    private void onArrival(Update update) {
        updates++;
        arrival = time;
        // What a partial method writes to a shared object is an update too, whose turns may not have ended.
        boolean first = updates == 1 && histories().noneMatch(each -> each.hasWaited);
        for (History each : historiesByName.values()) {
            each.steady = first
                    && each.resource.isReady()
                    && !each.steered
                    && (update == Update.RELEASE || sharesSecret(each));
            each.unready = first && named && scenario.hasReadyCondition() && !each.resource.isReady() && !each.steered;
            if (each.skipped && (update == Update.RELEASE ? named : sharesSecret(each))) {
                each.forbidden.add(update);
            }
        }
    }

    private boolean sharesSecret(History one) {
        return histories()
                        .filter(each -> each.resource.namespace().equals(one.resource.namespace()))
                        .filter(each -> each.resource.isReady() && !each.secretUsers.isEmpty())
                        .count()
                > 1;
    }

    private void onSteering(History main) {
        endSkip(main);
        main.steered = true;
        main.steady = main.unready = false;
        // A skip ends its turn at once, so the next resource need not wait for the minimum ready time.
        receiptsByName.remove(main.name());
        histories().forEach(each -> each.halted = false);
    }

    private static void endSkip(History one) {
        one.skipped = false;
        one.forbidden.clear();
    }

    private void onAction(Action action) {
        calm &= CALM_ACTIONS.contains(action.getClass());
        // The status does not report a conflict, because the methods are called again after a short delay.
        if (action.equals(new Action.Inject(Fault.CONFLICT))) {
            selectorsByMethod.clear();
        }
    }

    private void onWrite(Journal.Stored write) {
        StoredObject object = write.object();
        if (object.is(scenario.plan().resource())) {
            onResourceWrite(write);
        } else if (object.isWorkload()) {
            histories()
                    .filter(owner -> owner.resource.namespace().equals(object.namespace())
                            && object.controllerId().equals(Optional.of(owner.resource.id())))
                    .forEach(owner -> onWorkloadWrite(write, owner));
        }
    }

    private void onWorkloadWrite(Journal.Stored write, History owner) {
        owner.secretUsers.remove(write.object().uid());
        if (write.after() instanceof StoredObject workload) {
            if (workload.annotations().has(Update.SECRET.annotation)) {
                owner.secretUsers.add(workload.uid());
            }
            Stream.of(Update.values()).forEach(update -> checkUpdate(workload, owner, update));
        }
    }

    private void onResourceWrite(Journal.Stored write) {
        StoredObject after = write.object();
        if (write.after() == null || after.isTerminating()) {
            if (!restoredUids.contains(after.uid())) {
                historiesByName.remove(nameOf(after));
            }
            histories().forEach(each -> each.halted = each.steady = each.unready = false);
            calm = false;
            return;
        }
        // A resource that is restored without any workload is a new one, which never waits.
        if (write.before() == null && state.all().noneMatch(each -> each.isWorkload() && !each.isTerminating())) {
            historiesByName.remove(nameOf(after));
        }
        History one = historiesByName.computeIfAbsent(nameOf(after), any -> new History(after, currentRelease));
        one.steady &= one.resource.generation() == after.generation();
        one.unready &= !after.isReady();
        one.hasWaited |= after.waitsForTurn();
        one.haltSkipped = after.haltsRollout() && (one.haltSkipped || isSkipped(after));
        one.resource = after;
        require(one.forbidden.isEmpty() || isSkipped(after), Promise.HALTS, one, "has lost its skip");
        require(
                !after.waitsForTurn() || updates > 0 || referenceChanged || !calm,
                Promise.WAITS_FOR_UPDATES,
                one,
                "waits, although it was only edited or its operator restarted");
        require(
                !after.haltsRollout() || badRelease.isPresent() || updates > 1 || !calm,
                Promise.BLAMES_NO_EDIT,
                one,
                "has halted a good update");
    }

    private void checkUpdate(StoredObject workload, History owner, Update update) {
        Set<String> received = owner.received.getOrDefault(update, Set.of());
        if (!(workload.annotations().get(update.annotation) instanceof JsonNode value)
                || !received.add(value.asText())
                || received.size() == 1
                || (update == Update.RELEASE && value.asText().equals(owner.firstRelease))) {
            return;
        }
        String got = "got " + update + " " + value + " in " + workload.id();
        require(!owner.forbidden.contains(update), Promise.HALTS, owner, got + " under skip");
        if (calm && owner.steady) {
            Duration last =
                    receiptsByName.values().stream().max(Duration::compareTo).orElse(arrival);
            require(time.minus(last).compareTo(GAP) >= 0, Promise.TAKES_TURNS, owner, got + " before its turn");
            receiptsByName.put(owner.name(), time);
        }
        if (update == Update.SECRET) {
            return;
        }
        require(
                !named || owner.hasWaited || owner.steered || !scenario.hasReadyCondition(),
                Promise.TAKES_TURNS,
                owner,
                got + " without waiting");
        if (badRelease.equals(Optional.of(value.asText()))) {
            require(!owner.halted, Promise.HALTS, owner, got + " during a halt");
            require(
                    !isSecond(owner, each -> each.steady),
                    Promise.TAKES_TURNS,
                    owner,
                    got + " as the second ready resource");
            require(!isSecond(owner, each -> each.unready), Promise.SPARES_UNREADY, owner, got);
            owner.hasBadRelease = true;
        }
    }

    private boolean isSecond(History owner, Predicate<History> group) {
        return calm && group.test(owner) && histories().filter(group).anyMatch(each -> each.hasBadRelease);
    }

    private void onIdle() {
        // A reconciliation that outlasts the Lease still calls methods, but can write nothing.
        if (!leaseHeld) {
            selectorsByMethod.clear();
        }
        // A halt ends with the deletion of its resource, also if a backup brings that back without its status.
        boolean halted = histories()
                .filter(each -> !restoredUids.contains(each.resource.uid()))
                .anyMatch(each -> each.hasBadRelease && each.resource.haltsRollout() && !each.haltSkipped);
        for (History each : historiesByName.values()) {
            each.skipped |= calm && running && isSkipped(each.resource) && each.resource.isReady() && updates == 0;
            each.halted |= halted
                    && !each.steered
                    && each.resource
                            .findPendingUpdate()
                            .filter(it -> it.path("reason").asText().equals("RolloutHalted"))
                            .isPresent();
        }
        findMain().filter(main -> main.resource.waitsForTurn()).ifPresent(this::checkServices);
        selectorsByMethod.clear();
    }

    private void checkServices(History waiting) {
        boolean neverHadPods =
                waiting.received.getOrDefault(Update.RELEASE, Set.of()).isEmpty();
        state.all(Service.class).forEach(service -> {
            JsonNode selector = service.json().at("/spec/selector");
            require(
                    neverHadPods
                            || state.all()
                                    .filter(object -> object.equals(service) || object.isWorkload())
                                    .map(object -> object.annotations().path(Scenario.RELEASE_ANNOTATION))
                                    .anyMatch(selector.path(Scenario.RELEASE_ANNOTATION)::equals),
                    Promise.WORKS_WHILE_WAITING,
                    waiting,
                    "selects the pods of another release with " + service.id());
            state.methodOf(service)
                    .filter(any -> waiting.resource.isReady())
                    .map(selectorsByMethod::get)
                    .orElse(Map.of())
                    .forEach((key, value) -> require(
                            key.equals(Scenario.RELEASE_ANNOTATION)
                                    || selector.path(key).asText().equals(value),
                            Promise.WORKS_WHILE_WAITING,
                            waiting,
                            "is ready, although " + service.id() + " has not followed a failover"));
        });
    }

    /** Returns the resource that the actions concern. */
    private Optional<History> findMain() {
        return state.all(scenario.plan().resource()).findFirst().map(it -> historiesByName.get(nameOf(it)));
    }

    private Stream<History> histories() {
        return historiesByName.values().stream();
    }

    private static boolean isSkipped(StoredObject resource) {
        return resource.annotations().path(Surroundings.ROLLOUT).asText().equals("skip");
    }

    private static String nameOf(StoredObject resource) {
        return resource.namespace() + "/" + resource.name();
    }

    private static void require(boolean holds, Promise promise, History subject, String detail) {
        if (!holds) {
            throw new Violation(promise, subject.name() + " " + detail);
        }
    }
}
