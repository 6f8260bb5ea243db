package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.plan.Step;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Replays a journal, and checks the rules of paced rollouts for all resources, with a budget of one. The workloads show
 * what a resource has received, and its {@link RolloutRecord} shows what the operator has decided.
 */
final class RolloutChecker {
    private final Scenario scenario;
    private final NamespaceState state;
    private final Map<String, RolloutRecord> recordsByName = new TreeMap<>();

    /** The releases and serials that each resource's workloads have had. To get one again is a rollback. */
    private final Map<String, Set<String>> receivedByOwner = new HashMap<>();

    /** The namespaces with several resources that used the given Secret when the operator was last idle. */
    private final Set<String> sharingNamespaces = new HashSet<>();

    /** The resources that have had a failed turn since the operator was last idle, so that it must know. */
    private final Set<String> knownFailures = new HashSet<>();

    /** The resources that have not been ready since an edit, which takes the change of a shared object with it. */
    private final Set<String> edited = new HashSet<>();

    private final Map<Step, Map<String, String>> selectorsByMethod = new LinkedHashMap<>();
    private final Set<String> deletedByTest = new HashSet<>();
    private boolean paced;
    private boolean badRelease;
    private boolean releaseMayDiffer;
    private boolean tenantForbidden;

    private RolloutChecker(Scenario scenario) {
        this.scenario = scenario;
        this.state = new NamespaceState(scenario.plan());
    }

    /** @throws Violation for the first promise that is broken */
    static void check(Journal journal, Scenario scenario) {
        if (!scenario.releases().isEmpty()) {
            journal.facts().forEach(new RolloutChecker(scenario)::accept);
        }
    }

    private void accept(Journal.Fact fact) {
        switch (fact) {
            case Journal.Stored write -> {
                state.apply(write);
                onWrite(write);
            }
            case Journal.StoredNearby(Journal.Stored write) -> onWrite(write);
            case Journal.ReleaseInstalled release -> {
                badRelease = release.bad();
                releaseMayDiffer = true;
            }
            case Journal.RecordLost ignored -> {
                releaseMayDiffer = true;
                sharingNamespaces.clear();
            }
            case Journal.Performed(Action.ForbidTenant ignored) -> tenantForbidden = true;
            case Journal.Routed(Step method, Map<String, String> selector) -> selectorsByMethod.put(method, selector);
            case Journal.LeaseHeld ignored -> selectorsByMethod.clear();
            case Journal.Deleting(String uid) -> deletedByTest.add(uid);
            case Journal.Idle ignored -> onIdle();
            default -> {}
        }
    }

    private void onWrite(Journal.Stored write) {
        StoredObject object = write.object();
        if (object.is(scenario.plan().resource())) {
            onResourceWrite(RolloutRecord.of(scenario.plan(), object), write.after() == null || object.isTerminating());
        } else if (write.after() != null && isWorkload(object)) {
            recordsByName.values().stream()
                    .filter(owner -> owner.resource().namespace().equals(object.namespace())
                            && object.controllerId()
                                    .equals(Optional.of(owner.resource().id())))
                    .forEach(owner -> onWorkloadWrite(object, owner));
        }
    }

    private void onWorkloadWrite(StoredObject workload, RolloutRecord owner) {
        if (receives(owner, workload, Scenario.RELEASE_ANNOTATION)) {
            require(
                    owner.turns().contains(RolloutRecord.RELEASE),
                    Promise.TAKES_TURNS,
                    owner,
                    "got a release without a turn: " + workload.id());
        }
        if (receives(owner, workload, Scenario.SERIAL_ANNOTATION) && sharingNamespaces.contains(workload.namespace())) {
            require(
                    !owner.turns().isEmpty() || edited.contains(owner.name()),
                    Promise.TAKES_TURNS,
                    owner,
                    "got a shared Secret without a turn: " + workload.id());
        }
    }

    /** Notes the value of an annotation, and returns whether it is new to a paced resource that has had another. */
    private boolean receives(RolloutRecord owner, StoredObject workload, String annotation) {
        Set<String> received = received(owner, annotation);
        return workload.annotations().get(annotation) instanceof JsonNode value
                && received.add(value.asText())
                && received.size() > 1
                && paced;
    }

    private Set<String> received(RolloutRecord owner, String annotation) {
        return receivedByOwner.computeIfAbsent(owner.name() + " " + annotation, any -> new HashSet<>());
    }

    private void onResourceWrite(RolloutRecord after, boolean deleted) {
        if (deleted) {
            recordsByName.remove(after.name());
            sharingNamespaces.clear();
            if (!deletedByTest.contains(after.resource().uid())) {
                receivedByOwner.keySet().removeIf(key -> key.startsWith(after.name() + " "));
            }
            return;
        }
        RolloutRecord before = recordsByName.put(after.name(), after);
        if (before != null && before.resource().generation() != after.resource().generation()) {
            edited.add(after.name());
            sharingNamespaces.clear();
        } else if (after.resource().isReady()) {
            edited.remove(after.name());
        }
        if (before == null || !after.exists()) {
            return;
        }
        paced = true;
        after.awaitedCauses().stream()
                .filter(cause -> !before.awaitedCauses().contains(cause))
                .forEach(cause -> checkCause(after, cause));
        require(
                !after.holdsEdit() || after.awaitedCauses().contains(RolloutRecord.RELEASE),
                Promise.RECORDS_CAUSES,
                after,
                "holds an edit without a release");
        after.turns().stream()
                .filter(cause -> !before.turns().contains(cause) && !before.isRequested("now"))
                .forEach(cause -> checkTurn(before, after, cause));
        if (badRelease && before.turns().contains(RolloutRecord.RELEASE) && !before.isRequested("skip")) {
            require(
                    after.turns().contains(RolloutRecord.RELEASE),
                    Promise.HALTS,
                    after,
                    "has ended its turn with a bad release");
        }
    }

    private void checkCause(RolloutRecord waiting, String cause) {
        String namespace = waiting.resource().namespace();
        boolean founded = cause.equals(RolloutRecord.RELEASE)
                ? releaseMayDiffer
                : cause.contains("/" + namespace + "/")
                        && othersThan(waiting)
                                .anyMatch(other -> other.resource().namespace().equals(namespace));
        require(founded, Promise.RECORDS_CAUSES, waiting, "waits for " + cause);
    }

    private void checkTurn(RolloutRecord before, RolloutRecord after, String cause) {
        boolean release = cause.equals(RolloutRecord.RELEASE);
        if (!release
                && before.json().path("generation").asLong() != after.resource().generation()) {
            return; // an edit takes the change of a shared object with it
        }
        require(!before.isRequested("skip"), Promise.HALTS, after, "took a turn under skip");
        othersThan(after)
                .filter(other -> other.turns().contains(cause) && !other.isRequested("skip"))
                .forEach(other -> {
                    String detail = "took a turn for " + cause + " beside " + other.name();
                    require(
                            !other.hasFailed(cause) || !knownFailures.contains(other.name()),
                            Promise.HALTS,
                            after,
                            detail);
                    require(!other.wasReadyBefore(cause) || before.needsRepair(), Promise.TAKES_TURNS, after, detail);
                    require(
                            !(release && badRelease) || other.wasReadyBefore(cause) || after.wasReadyBefore(cause),
                            Promise.SPARES_UNREADY,
                            after,
                            detail);
                });
    }

    private Stream<RolloutRecord> othersThan(RolloutRecord one) {
        return recordsByName.values().stream()
                .filter(other -> !other.name().equals(one.name()))
                .filter(other ->
                        !tenantForbidden || other.resource().namespace().equals(Testbed.NAMESPACE));
    }

    private void onIdle() {
        knownFailures.clear();
        sharingNamespaces.clear();
        Set<String> namespaces = new HashSet<>();
        for (RolloutRecord each : recordsByName.values()) {
            if (each.turns().stream().anyMatch(each::hasFailed)) {
                knownFailures.add(each.name());
            }
            if (!each.json().path("related").isEmpty()
                    && !received(each, Scenario.SERIAL_ANNOTATION).isEmpty()
                    && !namespaces.add(each.resource().namespace())) {
                sharingNamespaces.add(each.resource().namespace());
            }
        }
        state.all(scenario.plan().resource())
                .map(resource -> RolloutRecord.of(scenario.plan(), resource))
                .filter(RolloutRecord::onlyWaits)
                .forEach(this::checkServices);
        selectorsByMethod.clear();
    }

    private void checkServices(RolloutRecord waiting) {
        state.all(Service.class).forEach(service -> {
            JsonNode selector = service.json().at("/spec/selector");
            require(
                    state.all()
                            .filter(object -> object.equals(service) || isWorkload(object))
                            .map(object -> object.annotations().path(Scenario.RELEASE_ANNOTATION))
                            .anyMatch(selector.path(Scenario.RELEASE_ANNOTATION)::equals),
                    Promise.WORKS_WHILE_WAITING,
                    waiting,
                    "selects the pods of another release with " + service.id());
            state.methodOf(service)
                    .filter(any -> waiting.resource().isReady())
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

    private static boolean isWorkload(StoredObject object) {
        return object.is(Pod.class) || object.is(Deployment.class) || object.is(StatefulSet.class);
    }

    private static void require(boolean holds, Promise promise, RolloutRecord subject, String detail) {
        if (!holds) {
            throw new Violation(promise, subject.name() + " " + detail);
        }
    }
}
