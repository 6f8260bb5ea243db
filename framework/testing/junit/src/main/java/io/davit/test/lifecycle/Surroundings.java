package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.FieldManagers;
import io.davit.operator.runtime.apply.TargetOwnershipMetadata;
import io.davit.test.fault.FailingTarget;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Carries out {@link Action}s. Those that may interrupt the operator are called on its threads, and never wait for it. */
final class Surroundings {

    private static final String UNHEALTHY_AFTER = "simulated.davit.io/unhealthy-after";
    static final String PAUSED = "davit.io/paused";
    static final String UNMANAGED = Scenario.SELECTOR.substring(1);
    static final String ROLLOUT = "davit.io/rollout";
    static final String RESTART = "davit.io/restart";
    static final String REPLACE = "davit.io/replace";
    private static final int BUSY_SECONDS = 25;
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final PatchContext COMMAND = new PatchContext.Builder()
            .withPatchType(PatchType.JSON_MERGE)
            .withFieldManager(FieldManagers.ADMINISTRATOR)
            .build();

    private static final String EVICTED_STATUS = """
            {"status": {"phase": "Failed", "reason": "Evicted", "conditions": [{"type": "Ready", "status": "False"}]}}""";

    private final Scenario scenario;
    private final Installation installation;
    private final NamespaceState state;
    private final Journal journal;
    private final Owner owner;
    private final Interruptions interruptions;
    private final TargetAdvice advice;

    /** What ends each trouble that lasts. */
    private final Map<Object, Runnable> remedies = new LinkedHashMap<>();

    private final AtomicInteger requestCount = new AtomicInteger();
    private String lastDamagedPod = "";
    private boolean operatorRuns = true;
    private int release;

    Surroundings(
            Scenario scenario, Installation installation, Journal journal, Owner owner, Interruptions interruptions) {
        this.scenario = scenario;
        this.installation = installation;
        this.state = installation.state();
        this.journal = journal;
        this.owner = owner;
        this.interruptions = interruptions;
        this.advice = new TargetAdvice(installation, journal);
    }

    /** Returns whether the operator can be expected to reconcile. */
    boolean operatorActs() {
        return installation.sandbox().isOperatorRunning()
                && installation
                        .resource()
                        .filter(it -> !it.annotations().has(PAUSED) && !it.isUnselected())
                        .isPresent();
    }

    /** Returns whether something lasts that {@link Action.Recover} would end. */
    boolean hasTrouble() {
        return !remedies.isEmpty();
    }

    boolean hasTargetOutage() {
        return Stream.of(SimulatedTarget.values()).anyMatch(this::isUnavailable);
    }

    boolean isUnavailable(SimulatedTarget target) {
        return remedies.containsKey(target);
    }

    /** Confirms the moves that the operator waits for. */
    void finishMoves(Consumer<String> trace) {
        if (scenario.hasTarget()) {
            advice.follow(trace);
        }
    }

    /** Returns whether something lasts that may keep the operator from its work on the resource itself. */
    boolean hasTroubleAtHome() {
        return otherTroubles().stream().anyMatch(trouble -> !(trouble instanceof SimulatedTarget));
    }

    boolean isDeleted() {
        return installation
                .resource()
                .filter(resource -> !resource.isTerminating())
                .isEmpty();
    }

    /** Returns what has happened, or empty if the action is impossible now. */
    Optional<String> perform(Action action) {
        if (isDeleted() && !(action instanceof Action.Recover || action instanceof Action.Wait)) {
            return Optional.empty();
        }
        return switch (action) {
            case Action.Edit(int spec) -> owner.edit(spec);
            case Action.Mistake(ObjectNode patch) -> owner.makeMistake(patch);
            case Action.Revert() -> owner.revert();
            // What is dropped while the operator cannot repair it takes an administrator.
            case Action.Replace() -> hasTroubleAtHome() ? Optional.empty() : Optional.of(owner.replace());
            case Action.Delete() -> hasOrphans() || hasUnrecordedCopy() ? Optional.empty() : Optional.of(delete());
            case Action.Recreate() -> recreate(saved -> owner.create());
            case Action.ApplySavedCopy() -> recreate(this::applyToNewProcess);
            case Action.ChangeOften() -> scenario.findBusyObject().map(this::changeOften);
            case Action.Restore(boolean withStatus) ->
                Optional.of(restore(installation.resource().orElseThrow(), withStatus));
            case Action.RestoreBeforeMove(boolean withStatus) -> restoreBeforeMove(withStatus);
            case Action.SelectTarget() -> scenario.hasTarget() ? owner.selectOtherTarget() : Optional.empty();
            case Action.ConfirmMove() -> advice.confirmMove();
            case Action.AbandonTarget() -> advice.abandonTarget();
            case Action.RepeatConfirmation() -> advice.repeatConfirmation();
            case Action.AddInstallation(boolean savedCopy) -> addInstallation(savedCopy);
            case Action.Stamp() -> annotate("another controller", "example.com/stamp", nextRequest());
            case Action.Relabel() -> Optional.of(relabel());
            case Action.Unselect() -> unselect();
            case Action.Reapply() -> Optional.of(owner.reapply());
            case Action.RenewSecret() -> renewSecret();
            case Action.CopyDependent(int choice) -> copyDependent(choice);
            case Action.AddNeighbors(int choice) ->
                Optional.of(installation.neighbors().moveIn(choice));
            case Action.Hang hang -> scenario.findStep(hang.method()).map(method -> begin(hang));
            case Action.LoseLease() -> Optional.of(loseLease());
            case Action.SwitchLeader() -> switchLeader();
            case Action.FailTarget(FailingTarget.Outage outage, boolean selected) ->
                failTarget(selected ? owner.target() : owner.target().other(), outage);
            case Action.DeleteDependent(int choice) -> deleteDependent(choice);
            case Action.RequestDisruption(boolean replace, int choice) -> requestDisruption(replace, choice);
            case Action.RequestTask(String annotation) -> annotate("an administrator", annotation, nextRequest());
            case Action.Pause() -> {
                remedies.put(action, () -> patch(installation.resourceClient(), PAUSED, null));
                yield annotate("an administrator", PAUSED, "true");
            }
            case Action.DamagePod(Action.Damage damage, int choice) -> damagePod(damage, choice);
            case Action.Outage outage -> scenario.findStep(outage.method()).map(method -> begin(outage));
            case Action.Disturb(Scenario.Disturbance disturbance) -> disturb(disturbance);
            case Action.StopOperator() -> {
                remedies.put(action, () -> setOperatorRuns(true));
                setOperatorRuns(false);
                yield Optional.of("the operator stops");
            }
            case Action.RestartOperator() -> {
                setOperatorRuns(false);
                setOperatorRuns(true);
                yield Optional.of("the operator restarts");
            }
            case Action.InstallRelease(int index) -> installRelease(index);
            case Action.SteerRollout(boolean now) -> {
                remedies.put(ROLLOUT, () -> {
                    journal.add(new Journal.Steering());
                    patch(installation.resourceClient(), ROLLOUT, null);
                });
                journal.add(new Journal.Steering());
                yield annotate("an administrator", ROLLOUT, now ? "now" : "skip");
            }
            case Action.ForbidTenant() -> {
                installation.sandbox().forbidOtherNamespace();
                yield perform(new Action.RestartOperator())
                        .map(restart -> restart + " without access to other namespaces");
            }
            case Action.Rest() -> {
                recover();
                owner.correctMistake();
                finishMoves(any -> {});
                installation.advanceUntil(installation::isAtRest);
                yield Optional.of("all trouble and mistakes end, and time passes");
            }
            case Action.Recover() -> recover();
            case Action.Wait(Duration time) -> {
                installation.advanceClock(time);
                installation.proceed();
                yield Optional.of(time.toMinutes() > 0 ? time.toMinutes() + " minutes pass" : "some seconds pass");
            }
            case Action.FailCall ignored -> Optional.empty(); // Interruptions carries these out
            case Action.Inject ignored -> Optional.empty();
        };
    }

    String delete() {
        checkInvariants();
        installation.sandbox().clearInvariants();
        installation.resourceClient().delete();
        return "the owner deletes the resource";
    }

    /** Nothing proves that an object belongs to a restored resource until the operator has adopted it, so it would stay. */
    private boolean hasOrphans() {
        return state.all()
                .anyMatch(object -> object.controllerId().isEmpty()
                        && state.methodOf(object)
                                .filter(scenario.plan()::hasOwnerReference)
                                .isPresent());
    }

    /** A deletion leaves the objects in a target that the resource does not record, or that was given up. */
    private boolean hasUnrecordedCopy() {
        JsonNode annotations = installation.resource().orElseThrow().annotations();
        String placements = annotations
                .path(scenario.plan().name() + TargetOwnershipMetadata.PLACEMENTS_SUFFIX)
                .asText();
        return state.all()
                .filter(object -> state.methodOf(object).isPresent() && !state.isKept(object))
                .flatMap(object -> object.target().stream())
                .anyMatch(target -> !placements.isEmpty()
                        && (!placements.contains('"' + target.targetName() + '"') || advice.isAbandoning()));
    }

    private Optional<String> addInstallation(boolean savedCopy) {
        if (!scenario.hasTarget() || hasTrouble() || !installation.isAtRest()) {
            return Optional.empty();
        }
        SecondInstallation second = installation.secondInstallation();
        Optional<String> description =
                second.start(savedCopy ? copyOf(installation.resource().orElseThrow()) : owner.manifest());
        if (description.isPresent()) {
            installation.proceed();
            second.confirmMove();
        }
        return description;
    }

    void addInvariants() {
        asViolation(installation.sandbox()::addInvariants);
    }

    void checkInvariants() {
        asViolation(installation.sandbox()::checkInvariants);
    }

    private static void asViolation(Runnable assertion) {
        try {
            assertion.run();
        } catch (AssertionError e) {
            throw new Violation(Promise.INVARIANTS, String.valueOf(e.getMessage()));
        }
    }

    /** The volumes that remain are those of the current spec only if no procedure is in progress. */
    private Optional<String> recreate(Function<StoredObject, String> creation) {
        if (hasTrouble() || !installation.isAtRest() || hasUnrecordedCopy()) {
            return Optional.empty();
        }
        StoredObject saved = installation.resource().orElseThrow();
        owner.discardBackup();
        String deletion = delete();
        installation.awaitDeletion();
        journal.add(new Journal.RecordLost());
        return Optional.of(deletion + ", and then " + creation.apply(saved));
    }

    private String applyToNewProcess(StoredObject saved) {
        setOperatorRuns(false);
        installation.create(copyOf(saved));
        setOperatorRuns(true);
        return "applies a saved copy after the operator has restarted";
    }

    private static ObjectNode copyOf(StoredObject saved) {
        ObjectNode copy = saved.json().deepCopy();
        copy.withObjectProperty("metadata").retain("name", "labels", "annotations", "finalizers");
        return copy.without("status");
    }

    private String changeOften(StoredObject object) {
        for (int items = BUSY_SECONDS; items >= 0; items--) {
            installation.clientOf(object).patch(MERGE, "{\"data\": {\"items\": \"" + items + "\"}}");
            installation.awaitIdle();
            if (installation.problems().stream().anyMatch(it -> it.reason().equals("WriteLoop"))) {
                throw new Violation(Promise.FOLLOWS_INPUTS, installation.describeUnrest());
            }
            installation.advanceClock(Duration.ofSeconds(1));
        }
        return object.id() + " changes every second";
    }

    private Optional<String> restoreBeforeMove(boolean withStatus) {
        return owner.returnToBackup().map(saved -> restore(saved, withStatus) + ", as it was before the move");
    }

    private String restore(StoredObject saved, boolean withStatus) {
        boolean ran = operatorRuns;
        setOperatorRuns(false);
        journal.add(new Journal.RecordLost());
        journal.add(new Journal.Deleting(installation.resource().orElseThrow().uid()));
        installation.resourceClient().patch(MERGE, "{\"metadata\": {\"finalizers\": null}}");
        installation
                .resourceClient()
                .withPropagationPolicy(DeletionPropagation.ORPHAN)
                .delete();
        installation.require(
                Promise.FINALIZES, () -> installation.resource().map(it -> "its dependents are not orphaned"));
        JsonNode status = saved.json().get("status");
        installation.create(copyOf(saved));
        if (withStatus && status != null) {
            installation.resourceClient().subresource("status").patch(MERGE, "{\"status\": " + status + "}");
        }
        setOperatorRuns(ran);
        return "the resource is restored from a backup " + (withStatus ? "with" : "without") + " its status";
    }

    private String relabel() {
        patch(installation.resourceClient(), "labels", "example.com/chart", nextRequest());
        return "a machine relabels the resource";
    }

    private Optional<String> unselect() {
        if (!scenario.plan().selector().equals(Scenario.SELECTOR) || scenario.isPaced()) {
            return Optional.empty();
        }
        remedies.put(UNMANAGED, () -> patch(installation.resourceClient(), "labels", UNMANAGED, null));
        patch(installation.resourceClient(), "labels", UNMANAGED, "true");
        return Optional.of("a mistaken label takes the resource out of the selector");
    }

    private Optional<String> renewSecret() {
        return scenario.given().stream()
                .map(StoredObject::new)
                .filter(it -> it.is(Secret.class))
                .map(secret -> {
                    journal.add(new Journal.SecretRenewed());
                    installation
                            .clientOf(secret)
                            .patch(MERGE, "{\"stringData\": {\"serial\": \"" + nextRequest() + "\"}}");
                    remedies.put(secret.id(), () -> {
                        journal.add(new Journal.SecretRenewed());
                        installation.clientOf(secret).patch(MERGE, "{\"data\": {\"serial\": null}}");
                    });
                    return secret.id() + " is renewed";
                })
                .reduce((first, second) -> first + ", and " + second);
    }

    private String loseLease() {
        journal.add(new Journal.OutcomeUnknown());
        journal.add(new Journal.LeaseHeld(false));
        installation.sandbox().takeLease();
        remedies.put(Action.LoseLease.class, () -> {
            journal.add(new Journal.LeaseHeld(true));
            installation.sandbox().returnLease();
        });
        return "the operator loses its Lease";
    }

    private Optional<String> switchLeader() {
        if (!installation.sandbox().isOperatorRunning()) {
            return Optional.empty();
        }
        journal.add(new Journal.OutcomeUnknown());
        installation.sandbox().switchLeader();
        return Optional.of("the other replica becomes the leader");
    }

    private Optional<String> failTarget(SimulatedTarget target, FailingTarget.Outage outage) {
        if (!scenario.hasTarget()) {
            return Optional.empty();
        }
        installation.sandbox().setTargetOutage(target, outage);
        remedies.put(target, () -> installation.sandbox().setTargetOutage(target, null));
        return Optional.of(target + " is " + outage.name().toLowerCase(Locale.ROOT) + " from now on");
    }

    private void setCordoned(String node, boolean cordoned) {
        installation
                .sandbox()
                .client()
                .nodes()
                .withName(node)
                .patch(MERGE, "{\"spec\": {\"unschedulable\": " + cordoned + "}}");
    }

    /** Returns those that hold no data. */
    Stream<StoredObject> disposableDependents() {
        return state.all()
                .filter(it -> it.is(ConfigMap.class) || it.is(Service.class) || it.is(PodDisruptionBudget.class))
                .filter(it -> state.methodOf(it).isPresent());
    }

    private Optional<String> copyDependent(int choice) {
        Stream<StoredObject> dependents = state.all()
                .filter(it -> (it.is(Secret.class) || it.is(ConfigMap.class))
                        && state.methodOf(it).isPresent());
        return (choice == Action.CopyDependent.IN_TARGET
                        ? choose(dependents.filter(StoredObject::isInTarget), 0)
                        : choose(dependents, choice))
                .flatMap(installation.neighbors()::copy);
    }

    private Optional<String> deleteDependent(int choice) {
        return choose(disposableDependents(), choice).map(dependent -> {
            deleteObject(dependent);
            return "someone deletes " + dependent.id();
        });
    }

    private Optional<String> requestDisruption(boolean replace, int choice) {
        Stream<StoredObject> members = state.members().filter(member -> !replace || member.is(Pod.class));
        return choose(members, choice)
                .flatMap(member -> replace ? requestReplacement(member) : request(RESTART, member));
    }

    Optional<String> requestReplacement(StoredObject member) {
        journal.add(new Journal.ReplacementRequested(member.id()));
        return request(REPLACE, member);
    }

    /** A restore may have made the operator ignore the plain name, so each request has a value of its own. */
    Optional<String> request(String annotation, StoredObject member) {
        return annotate("an administrator", annotation, member.name() + "@" + nextRequest());
    }

    /** One pod fails at a time, as replicated systems assume, unless the scenario is harsh. */
    private Optional<String> damagePod(Action.Damage damage, int choice) {
        if (damage == Action.Damage.UNHEALTHY) {
            // The probes of a young pod would fail only later, when the operator may be restarting another one.
            installation.advanceClock(Duration.ofMinutes(1));
        }
        boolean recovered = scenario.harsh()
                || lastDamagedPod.isEmpty()
                || installation.isReady()
                || state.find(lastDamagedPod).filter(StoredObject::isReady).isPresent();
        Stream<StoredObject> pods = state.all(Pod.class)
                .filter(pod -> recovered && pod.isReady() && canSuffer(pod, damage))
                .filter(pod -> scenario.harsh()
                        || state.all(Pod.class)
                                .filter(other -> !other.hasFinished()
                                        && state.originOf(other).equals(state.originOf(pod)))
                                .allMatch(StoredObject::isReady));
        return (choice == Action.DamagePod.LAST_MEMBER ? lastMemberOf(pods) : choose(pods, choice)).map(pod -> {
            lastDamagedPod = pod.id();
            if (damage != Action.Damage.UNHEALTHY) {
                journal.add(new Journal.Deleting(pod.uid()));
            }
            return inflict(damage, pod);
        });
    }

    private Optional<StoredObject> lastMemberOf(Stream<StoredObject> pods) {
        Optional<Step> group = choose(state.members(), 0).flatMap(state::groupOf);
        return pods.filter(pod -> state.originOf(pod).equals(group)).reduce((first, last) -> last);
    }

    private boolean canSuffer(StoredObject pod, Action.Damage damage) {
        Step origin = state.originOf(pod).orElse(null);
        if (origin == null || origin.kinds().contains(Job.class)) {
            return false;
        }
        return switch (damage) {
            case DELETED, DRAINED -> true;
            case EVICTED_BY_KUBELET ->
                state.methodOf(pod).isEmpty()
                        || scenario.plan().isGuarded(origin)
                        || origin.desiredAnnotation().recreate();
            case UNHEALTHY -> pod.json().at("/spec/containers/0").has("readinessProbe");
            case VOLUME_LOST ->
                state.groupOf(pod).isPresent() && !pod.claimNames().isEmpty();
        };
    }

    private String inflict(Action.Damage damage, StoredObject pod) {
        return switch (damage) {
            case DELETED -> {
                deleteObject(pod);
                yield "someone deletes " + pod.id();
            }
            case DRAINED -> {
                String node = pod.json().at("/spec/nodeName").asText();
                setCordoned(node, true);
                remedies.put("Node " + node, () -> setCordoned(node, false));
                deleteObject(pod);
                yield "a drain cordons " + node + " and deletes " + pod.id();
            }
            case EVICTED_BY_KUBELET -> {
                installation.clientOf(pod).subresource("status").patch(MERGE, EVICTED_STATUS);
                yield "the kubelet evicts " + pod.id();
            }
            case UNHEALTHY -> {
                patch(installation.clientOf(pod), UNHEALTHY_AFTER, "1s");
                remedies.put(pod.id(), () -> patch(installation.clientOf(pod), UNHEALTHY_AFTER, null));
                yield pod.id() + " fails its probes from now on";
            }
            case VOLUME_LOST -> {
                pod.claimNames()
                        .forEach(name ->
                                state.find("PersistentVolumeClaim " + name).ifPresent(this::deleteObject));
                // A scheduler that has not seen the deletion would give the old volume to the next pod.
                installation.awaitIdle();
                // A PVC is not deleted while any pod uses it.
                for (StoredObject user : state.all(Pod.class)
                        .filter(each -> each.id().equals(pod.id())
                                || each.claimNames().stream().anyMatch(pod.claimNames()::contains))
                        .toList()) {
                    journal.add(new Journal.VolumeLost(user.id()));
                    deleteObject(user);
                }
                yield pod.id() + " loses its volume";
            }
        };
    }

    private String begin(Action.Hang hang) {
        remedies.put(hang, interruptions.begin(hang));
        return hang.method() + " hangs from now on";
    }

    private String begin(Action.Outage outage) {
        interruptions.begin(outage);
        remedies.put(outage, () -> interruptions.endOutage(outage.method()));
        return outage.method() + (outage.waits() ? " throws Waiting" : " fails") + " from now on";
    }

    private Optional<String> disturb(Scenario.Disturbance disturbance) {
        if (remedies.putIfAbsent(disturbance, disturbance.end()) != null) {
            return Optional.empty();
        }
        disturbance.begin().run();
        return Optional.of(disturbance.description());
    }

    /** Returns whether a workload comes from another release than the installed one. */
    boolean hasOutdatedWorkload() {
        return state.all()
                .filter(it -> it.isWorkload()
                        && !it.isTerminating()
                        && state.methodOf(it).isPresent())
                .map(it -> it.annotations().path(Scenario.RELEASE_ANNOTATION))
                .anyMatch(name -> name.isTextual()
                        && !name.asText()
                                .equals(scenario.releases().get(release).name()));
    }

    boolean hasBadRelease() {
        return remedies.containsKey(Scenario.Release.class);
    }

    Optional<String> installRelease(int index) {
        if (index == release || index >= scenario.releases().size()) {
            return Optional.empty();
        }
        int former = release;
        Scenario.Release next = scenario.releases().get(index);
        switchTo(index);
        remedies.remove(Scenario.Release.class);
        if (next.bad()) {
            remedies.put(Scenario.Release.class, () -> switchTo(former));
        }
        return Optional.of("an administrator installs the release " + next.name());
    }

    private void switchTo(int index) {
        boolean ran = operatorRuns;
        setOperatorRuns(false);
        release = index;
        Scenario.Release next = scenario.releases().get(index);
        next.install().run();
        journal.add(new Journal.ReleaseInstalled(next.name(), next.bad()));
        setOperatorRuns(ran);
    }

    private Optional<String> recover() {
        installation.secondInstallation().removeNamesake();
        return end(List.copyOf(remedies.keySet()), "the trouble ends");
    }

    /** The fakes outlive a lifecycle, which may fail before its trouble ends. */
    void endDisturbances() {
        scenario.disturbances().stream()
                .filter(remedies::containsKey)
                .forEach(each -> each.end().run());
    }

    Optional<String> recoverExceptForRollout() {
        return end(otherTroubles(), "the trouble ends, apart from that of a rollout");
    }

    /** Returns what lasts, apart from a bad release and a request to the rollout. */
    private List<Object> otherTroubles() {
        return remedies.keySet().stream()
                .filter(trouble -> !Set.of(Scenario.Release.class, ROLLOUT).contains(trouble))
                .toList();
    }

    private Optional<String> end(List<Object> troubles, String description) {
        troubles.stream().map(remedies::remove).toList().forEach(Runnable::run);
        return troubles.isEmpty() ? Optional.empty() : Optional.of(description);
    }

    private void setOperatorRuns(boolean runs) {
        if (runs && !operatorRuns) {
            journal.add(new Journal.OperatorRuns(true));
            installation.sandbox().startOperator();
        } else if (!runs && operatorRuns) {
            installation.sandbox().stopOperator();
            journal.add(new Journal.OperatorRuns(false));
        }
        operatorRuns = runs;
    }

    void deleteObject(StoredObject object) {
        journal.add(new Journal.Deleting(object.uid()));
        installation.clientOf(object).delete();
    }

    Optional<String> annotate(String who, String annotation, String value) {
        patch(installation.resourceClient(), annotation, value);
        return Optional.of(who + " sets " + annotation + "=" + value);
    }

    /** Sets or removes an annotation, unless the object is gone. */
    static void patch(Resource<GenericKubernetesResource> object, String annotation, @Nullable String value) {
        patch(object, "annotations", annotation, value);
    }

    private static void patch(
            Resource<GenericKubernetesResource> object, String field, String key, @Nullable String value) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/" + field).put(key, value);
        try {
            object.patch(COMMAND, patch.toString());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private String nextRequest() {
        return Integer.toString(requestCount.incrementAndGet());
    }

    /** Sorts by method, so that a generated name does not decide. */
    private Optional<StoredObject> choose(Stream<StoredObject> objects, int choice) {
        List<StoredObject> all = objects.sorted(Comparator.comparing(
                        it -> state.originOf(it).map(Step::name).orElse("")))
                .toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(choice % all.size()));
    }
}
