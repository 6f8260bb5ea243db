package io.davit.test.fault;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Records an operator's writes during one run, across crashes, and decides where to inject the fault. */
public final class FaultPlan {

    private final @Nullable PlannedFault plannedFault;
    private final List<Write> writes = new ArrayList<>();
    private final List<Write> completedWrites = new ArrayList<>();
    private final List<TestChange> testChanges = new ArrayList<>();
    private final Map<String, Write> templatesByAppliedKind = new LinkedHashMap<>();
    private final Set<String> watchedKinds = new HashSet<>();
    private final @Nullable UnreadableObject unreadableObject;
    private final Function<Write, @Nullable Fault> injector;
    private int matchCount;

    /** @param plannedFault null for a run without a fault */
    public FaultPlan(@Nullable PlannedFault plannedFault) {
        this(plannedFault, write -> null);
    }

    /** Returns a plan that asks before each write and external call which fault to inject. The function may block. */
    public static FaultPlan decidedBy(Function<Write, @Nullable Fault> injector) {
        return new FaultPlan(null, injector);
    }

    private FaultPlan(@Nullable PlannedFault plannedFault, Function<Write, @Nullable Fault> injector) {
        this.injector = injector;
        this.plannedFault = plannedFault;
        this.unreadableObject = plannedFault != null && plannedFault.fault().needsOwnProcess()
                ? new UnreadableObject(plannedFault.write(), plannedFault.fault() == Fault.UNREADABLE_IN_LIST)
                : null;
    }

    public boolean hasFault() {
        return plannedFault != null;
    }

    /** All write requests and external calls, in order. */
    public synchronized List<Write> writes() {
        return List.copyOf(writes);
    }

    /** Returns the written objects, with the names that the API server assigned. */
    public synchronized List<Write> objects() {
        return List.copyOf(completedWrites);
    }

    /** Whether the fault has happened, if one was planned. */
    public synchronized boolean isDone() {
        return plannedFault == null
                || matchCount >= plannedFault.nth()
                || (unreadableObject != null && unreadableObject.wasDelivered());
    }

    /** What the test has applied and deleted, in order. */
    public synchronized List<TestChange> changes() {
        return List.copyOf(testChanges);
    }

    /** A template of an unreadable object for each kind that the test has applied and the operators watch. */
    public synchronized List<Write> neighbors() {
        return templatesByAppliedKind.entrySet().stream()
                .filter(each -> watchedKinds.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Records a change that the test is about to make, and returns the fault to inject around it. */
    public synchronized @Nullable Fault beforeChange(Write write) {
        Write apply = new Write("apply", "", write.apiVersion(), write.kind(), write.namespace(), write.name());
        List<Write> previous = testChanges.stream().map(TestChange::write).toList();
        TestChange change = new TestChange(write, Collections.frequency(previous, write) + 1, previous.contains(apply));
        testChanges.add(change);
        return faultAt(change);
    }

    /** The fault to inject after the last statement of the test. */
    public synchronized @Nullable Fault atEnd() {
        return faultAt(TestChange.END);
    }

    private @Nullable Fault faultAt(TestChange change) {
        if (plannedFault == null
                || plannedFault.fault().appliesToWrites()
                || !plannedFault.equals(change.with(plannedFault.fault()))) {
            return null;
        }
        matchCount = plannedFault.nth();
        return plannedFault.fault();
    }

    /** Records an object that the test has applied, as the API server returned it. */
    public synchronized void applied(GenericKubernetesResource object) {
        String namespace = object.getMetadata().getNamespace() == null ? null : Write.HOME;
        object.getAdditionalProperties().entrySet().stream()
                .filter(field -> field.getValue() instanceof Map || field.getValue() instanceof List)
                .findFirst()
                .ifPresent(field -> templatesByAppliedKind.putIfAbsent(
                        object.getApiVersion() + "/" + object.getKind(),
                        new Write(
                                "read",
                                field.getKey(),
                                object.getApiVersion(),
                                object.getKind(),
                                namespace,
                                Write.ANY_NAME)));
    }

    /** @param kind such as {@code apps/v1/Deployment} */
    synchronized void recordWatch(String kind) {
        watchedKinds.add(kind);
    }

    @Nullable
    UnreadableObject unreadableObject() {
        return unreadableObject;
    }

    /** Records the write and returns the fault to inject at it. */
    @Nullable
    Fault onWrite(Write write) {
        Fault planned = recordAndMatch(write);
        return planned != null ? planned : injector.apply(write);
    }

    private synchronized @Nullable Fault recordAndMatch(Write write) {
        writes.add(write);
        return plannedFault != null
                        && write.supports(plannedFault.fault())
                        && plannedFault.write().isEquivalentTo(write)
                        && ++matchCount == plannedFault.nth()
                ? plannedFault.fault()
                : null;
    }

    synchronized void recordCompleted(Write object) {
        completedWrites.add(object);
    }
}
