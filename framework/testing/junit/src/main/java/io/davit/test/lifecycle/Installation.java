package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.Role;
import io.davit.operator.runtime.apply.RunningJobs;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.status.Problem;
import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.Subscription;
import io.davit.test.ending.Ending;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A resource with its operator in a sandbox. It follows every write to the namespace, and moves the clock when the
 * operator and the controllers wait for it.
 */
final class Installation implements AutoCloseable {

    /** Longer than the default intervals of resyncs and retries. */
    static final Duration RESYNC = Duration.ofMinutes(11);

    /** The steps start over when one leads to progress. */
    private static final List<Duration> CLOCK_STEPS =
            List.of(Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofMinutes(1), RESYNC, Duration.ofHours(1));

    /** More steps than these mean that the progress is an endless loop. */
    private static final int MAX_STEPS = 200;

    /** So do more creations of one member. */
    private static final int MAX_CREATIONS = 50;

    /** How often the clock steps are taken before a goal counts as missed, and how often if real threads may be at work. */
    private static final int ROUNDS = 3;

    private static final int PATIENT_ROUNDS = 30;

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final List<String> UNFOLLOWED_KEYS = List.of("/registry/leases/", "/registry/endpointslices/");

    /** The CA is older than the simulation, and differs between JVMs. */
    private static final String ROOT_CA_KEY = "/kube-root-ca.crt";

    /** A little more than the time for which an evicted pod counts as disrupted, even if it is ready again. */
    private static final Duration EVICTION_EXPIRY = Duration.ofMinutes(3);

    private static final Duration ADMINISTRATOR_RESPONSE_TIME = Duration.ofMinutes(1);

    private final Scenario scenario;
    private final Journal journal;
    private final NamespaceState state;
    private final Testbed.Sandbox sandbox;
    private final Neighbors neighbors;
    private final SecondInstallation secondInstallation;
    private final Subscription writes;
    private final ObjectNode manifest;
    private final Map<String, Integer> creationsByMember = new ConcurrentHashMap<>();
    private volatile boolean editUnseen;

    Installation(Testbed testbed, Scenario scenario, long seed, Journal journal, Testbed.Interceptor interceptor) {
        this.scenario = scenario;
        this.journal = journal;
        this.state = new NamespaceState(scenario.plan());
        this.manifest = scenario.specs().getFirst();
        scenario.releases().stream()
                .findFirst()
                .ifPresent(release -> release.install().run());
        scenario.systems().reset(this::readinessOfMembers);
        this.sandbox = testbed.open(seed, interceptor);
        this.neighbors = new Neighbors(scenario, sandbox);
        this.secondInstallation = new SecondInstallation(scenario, sandbox, journal);
        this.writes = sandbox.store().watch("/registry/", sandbox.store().revision(), this::onChange);
    }

    private Map<String, Boolean> readinessOfMembers() {
        return state.members().collect(Collectors.toMap(StoredObject::name, StoredObject::isReady));
    }

    Testbed.Sandbox sandbox() {
        return sandbox;
    }

    Neighbors neighbors() {
        return neighbors;
    }

    SecondInstallation secondInstallation() {
        return secondInstallation;
    }

    NamespaceState state() {
        return state;
    }

    Optional<StoredObject> resource() {
        return state.find(new StoredObject(manifest).id());
    }

    /** Without a Ready condition, the last reconciliation tells. */
    boolean isReady() {
        return resource()
                .filter(resource -> scenario.hasReadyCondition()
                        ? resource.isReady()
                        : !resource.isTerminating() && problems().isEmpty())
                .isPresent();
    }

    Resource<GenericKubernetesResource> resourceClient() {
        return clientOf(new StoredObject(manifest));
    }

    Resource<GenericKubernetesResource> clientOf(StoredObject object) {
        return resourcesLike(object).withName(object.name());
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            resourcesLike(StoredObject object) {
        return sandbox.resources(object.apiVersion(), object.kind(), object.namespaceNearby(sandbox.namespace()));
    }

    /** Creates an object, after the scenario's given objects if they are missing. */
    void create(ObjectNode object) {
        Stream.concat(scenario.given().stream(), Stream.of(object))
                .map(StoredObject::new)
                .filter(each -> state.find(each.id()).isEmpty())
                .forEach(each -> request(each).create());
    }

    void announce(Journal.Editing edit) {
        journal.add(edit);
        editUnseen = true;
    }

    /** Returns a client that sends the object. */
    Resource<GenericKubernetesResource> request(StoredObject object) {
        return resourcesLike(object).resource(MAPPER.convertValue(object.json(), GenericKubernetesResource.class));
    }

    List<Problem> problems() {
        StoredObject resource = new StoredObject(manifest);
        return sandbox.problemsOf(resource.apiVersion(), resource.kind(), resource.name());
    }

    /** Returns whether the resource and all pods are ready, and nothing is terminating. */
    boolean isAtRest() {
        return isReady() && unsettledObjects().findAny().isEmpty();
    }

    String describeUnrest() {
        return Stream.concat(
                        Stream.of(isReady() ? "the resource is ready" : "the resource is not ready"),
                        Stream.concat(
                                problems().stream().map(problem -> problem.reason() + ": " + problem),
                                unsettledObjects()
                                        .map(it ->
                                                it.id() + (it.isTerminating() ? " is terminating" : " is not ready"))))
                .collect(Collectors.joining("\n"));
    }

    private Stream<StoredObject> unsettledObjects() {
        return state.all().filter(it -> it.isTerminating() || (it.is(Pod.class) && !it.hasFinished() && !it.isReady()));
    }

    /** @param autoscaled see {@link ComparableState#of} */
    Ending comparableState(Set<String> autoscaled) {
        return withoutIgnored(Ending.of(ComparableState.of(state, scenario.plan(), autoscaled), sandbox.namespace()))
                .with(comparableFakes());
    }

    Ending comparableFakes() {
        return withoutIgnored(sandbox.fakes());
    }

    private Ending withoutIgnored(Ending ending) {
        return ending.withoutGroups(scenario.ignored()).ignoring(scenario.ignored());
    }

    void advanceClock(Duration by) {
        // One jump would let a rollout's deadline pass before a PodDisruptionBudget has forgotten its last eviction.
        if (scenario.isPaced()
                && scenario.plan().has(Role.GUARD)
                && by.compareTo(Pacing.DEFAULT.progressDeadline()) >= 0) {
            jump(EVICTION_EXPIRY);
            jump(by.minus(EVICTION_EXPIRY));
        } else {
            jump(by);
        }
    }

    private void jump(Duration by) {
        journal.add(new Journal.TimePassed(by));
        sandbox.advanceClock(by);
        awaitIdle();
        if (by.compareTo(ADMINISTRATOR_RESPONSE_TIME) >= 0) {
            deleteStuckJobs();
        }
    }

    /** Follows the operator's advice if a change waits for a Job that will never end. */
    private void deleteStuckJobs() {
        for (StoredObject job :
                Stream.concat(state.stuckJobs(), neighbors.stuckJobs()).toList()) {
            StoredObject resource = new StoredObject(manifest);
            if (sandbox
                    .problemsOf(
                            resource.apiVersion(),
                            resource.kind(),
                            state.ownerNameOf(job).orElseThrow())
                    .stream()
                    .anyMatch(problem -> problem.reason().equals(RunningJobs.REASON))) {
                journal.add(new Journal.Deleting(job.uid()));
                clientOf(job).delete();
                awaitIdle();
            }
        }
    }

    /** Advances the clock in short steps for as long as that leads to progress. */
    void proceed() {
        advanceUntil(() -> false, CLOCK_STEPS.subList(0, 1));
    }

    /** Advances the clock until the goal is reached, or nothing happens even after a long time. */
    boolean advanceUntil(BooleanSupplier goal) {
        return advanceUntil(goal, CLOCK_STEPS);
    }

    /**
     * Advances the clock until there is no mismatch.
     *
     * @throws Violation with the mismatch that remains
     */
    void require(Promise promise, Supplier<Optional<String>> mismatch) {
        require(promise, mismatch, CLOCK_STEPS);
    }

    void require(Promise promise, Supplier<Optional<String>> mismatch, List<Duration> clockSteps) {
        BooleanSupplier goal = () -> mismatch.get().isEmpty();
        for (int round = 0; round < ROUNDS || (round < PATIENT_ROUNDS && sandbox.awaitOtherThreads()); round++) {
            if (advanceUntil(goal, clockSteps)) {
                return;
            }
        }
        mismatch.get().ifPresent(detail -> {
            throw new Violation(promise, detail);
        });
    }

    /** Waits until the deleted resource and its dependents are gone. */
    void awaitDeletion() {
        require(
                Promise.FINALIZES,
                () -> resource()
                        .or(() -> state.all()
                                .filter(object -> object.is(Pod.class)
                                        || (state.methodOf(object).isPresent() && !state.isKept(object)))
                                .findFirst())
                        .map(object -> object.id() + " still exists\n" + describeUnrest()));
    }

    private boolean advanceUntil(BooleanSupplier goal, List<Duration> clockSteps) {
        awaitIdle();
        Set<List<Object>> seen = new HashSet<>(Set.of(summarize()));
        for (int step = 0, total = 0; !goal.getAsBoolean(); total++) {
            if (step == clockSteps.size() || total == MAX_STEPS) {
                return false;
            }
            advanceClock(clockSteps.get(step));
            step = seen.add(summarize()) ? 0 : step + 1;
        }
        return true;
    }

    void awaitIdle() {
        if (!sandbox.settle()) {
            throw new Violation(Promise.CONVERGES, "the operator stays busy\n" + describeUnrest());
        }
        creationsByMember.forEach((member, count) -> {
            if (count > MAX_CREATIONS) {
                throw new Violation(Promise.CONVERGES, member + " is created again and again");
            }
        });
        scenario.systems().findMisuse().ifPresent(misuse -> {
            throw new Violation(Promise.SATISFIES_SYSTEMS, misuse);
        });
        journal.add(new Journal.Idle());
        if (editUnseen && sandbox.isOperatorRunning()) {
            editUnseen = false;
            journal.add(new Journal.CaughtUp());
        }
    }

    private void onChange(Change change) {
        if (followedNamespaces().noneMatch(namespace -> change.key().contains("/" + namespace + "/"))
                || UNFOLLOWED_KEYS.stream().anyMatch(change.key()::startsWith)
                || change.key().endsWith(ROOT_CA_KEY)) {
            return;
        }
        StoredObject after = parse(change.entry());
        Journal.Stored write = new Journal.Stored(parse(change.previous()), after);
        StoredObject object = write.object();
        if (change.key().startsWith("/registry/events/")) {
            onEvent(write);
        } else if (object.isInTarget() && secondInstallation.claim(write)) {
            journal.add(new Journal.StoredBySecondInstallation(write));
        } else if (neighbors.own(object.homeNamespace(), object.name())) {
            journal.add(new Journal.StoredNearby(write));
            neighbors.apply(write);
        } else {
            journal.add(write);
            state.apply(write);
            if (write.before() == null && state.groupOf(object).isPresent()) {
                creationsByMember.merge(object.id(), 1, Integer::sum);
            }
        }
    }

    private Stream<String> followedNamespaces() {
        List<String> homes = List.of(sandbox.namespace(), sandbox.otherNamespace());
        return Stream.concat(
                homes.stream(),
                Stream.of(SimulatedTarget.values())
                        .flatMap(target -> Stream.concat(homes.stream(), Stream.of(Testbed.STAGING_NAMESPACE))
                                .map(target.prefix()::concat)));
    }

    private void onEvent(Journal.Stored write) {
        JsonNode event = write.object().json();
        String subject = event.at("/involvedObject/kind").asText() + " "
                + event.at("/involvedObject/name").asText();
        if (write.after() != null
                && write.object().namespace().equals(sandbox.namespace())
                && subject.equals(new StoredObject(manifest).id())) {
            journal.add(new Journal.Reported(
                    event.path("type").asText(),
                    event.path("reason").asText(),
                    event.path("message").asText()));
        }
    }

    /** Returns what changes with progress. It omits most of the status, which a failed pull or a poll changes forever. */
    private List<Object> summarize() {
        return Stream.concat(state.all(), neighbors.objects())
                .<Object>map(it -> List.of(
                        it.uid(),
                        it.generation(),
                        it.annotations(),
                        it.isReady(),
                        it.isTerminating(),
                        it.hasFinished(),
                        it.conditions()
                                .map(condition -> condition.path("status"))
                                .toList()))
                .toList();
    }

    private static @Nullable StoredObject parse(@Nullable Entry entry) {
        try {
            return entry == null ? null : new StoredObject(MAPPER.readTree(entry.value()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        writes.close();
        sandbox.close();
    }
}
