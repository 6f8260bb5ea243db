package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Edit;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides in one reconciliation which changes of a waiting resource go on. The objects that the causes change are held.
 * A later change goes on if it touches none of those, and is otherwise held as a whole. It sends no request.
 */
final class HeldChanges {

    private final OperatorPlan plan;
    private final Held before;
    private final Supplier<Inputs> inputs;
    private final boolean restarted;
    private final Set<String> methods;
    private final Map<String, Fingerprint> objects;

    /** The changes that new inputs have caused. They wait until it is known what else those inputs change. */
    private final Map<String, Fingerprint> postponed = new HashMap<>();

    private boolean touched;
    private boolean revealsRelease;
    private Need need = Need.NONE;

    /** @param restarted whether another process has recorded what is held. This one may have other settings. */
    HeldChanges(OperatorPlan plan, Held before, Supplier<Inputs> inputs, boolean restarted) {
        this.restarted = restarted;
        this.plan = plan;
        this.before = before;
        this.inputs = inputs;
        this.methods = new TreeSet<>(before.methods());
        this.objects = new TreeMap<>(before.objects());
    }

    /**
     * Returns whether an object that differs from the applied one may be written.
     *
     * @param digest null for a guess, from which nothing is concluded
     * @param needsTurn whether the change must wait even if it touches no held object
     */
    boolean admit(Step step, String name, @Nullable Fingerprint digest, boolean needsTurn) {
        boolean compared = methods.contains(step.name());
        if (compared && !isHeld(name) && !needsTurn) {
            // A failover cannot wait for the next reconciliation.
            boolean waits = plan.actsOnObservation(step)
                    ? inputs.get().generation() != before.inputs().generation()
                    : hasNewInputs();
            if (waits && digest != null) {
                postponed.put(name, digest);
            }
            return !waits;
        }
        if (digest != null && !digest.equals(objects.get(name))) {
            Need found = compared ? classify(step) : Need.NONE;
            touched = true;
            revealsRelease |= compared && isUnexplained(step);
            require(found);
            // A failover stays a difference, so that the need ends if the system fails back.
            if (!found.impairs()) {
                objects.put(name, digest);
            }
        }
        return false;
    }

    private boolean isUnexplained(Step step) {
        return restarted && step.canDisrupt() && !plan.dependsOnObservation(step) && !hasChangedInputs();
    }

    /** Returns whether this process has computed another workload from the same inputs than the one that began the wait. */
    boolean revealsRelease() {
        return revealsRelease;
    }

    private Need classify(Step step) {
        boolean requested = inputs.get()
                .hasChangedSince(before.inputs(), name -> name.startsWith("Secret/") || name.startsWith("ConfigMap/"));
        if (!plan.dependsOnObservation(step) || (requested && !before.need().impairs())) {
            return Need.CHANGE;
        }
        return plan.actsOnObservation(step) ? Need.REPAIR_OR_FAILOVER : Need.POSSIBLE_FAILOVER;
    }

    boolean isHeld(String name) {
        return objects.containsKey(name);
    }

    /** Returns whether an object is held, or may turn out to be held when the method first returns. */
    boolean mayHold(Step step, String name) {
        return isHeld(name) || !methods.contains(step.name());
    }

    /** Returns whether the method has returned this digest for a held object before, with the same release. */
    boolean isHeldAs(Step step, String name, Fingerprint digest) {
        return methods.contains(step.name()) && digest.equals(objects.get(name));
    }

    void onUnchanged(String name) {
        objects.remove(name);
    }

    void onCompared(Step step) {
        methods.add(step.name());
    }

    void require(Need other) {
        need = need.or(other);
    }

    Need need() {
        return need;
    }

    boolean hasNewInputs() {
        return restarted || hasChangedInputs();
    }

    private boolean hasChangedInputs() {
        return inputs.get().hasChangedSince(before.inputs(), name -> true);
    }

    /** Returns whether a change in this reconciliation has reached a held object. */
    boolean isTouched() {
        return touched;
    }

    boolean holdsEdit(Inputs applied) {
        return inputs.get().isEditOf(applied) && (before.edit() == Edit.NEW || touched);
    }

    /** @param exhaustive whether all methods have returned */
    Held conclude(Set<String> causes, Edit edit, boolean exhaustive) {
        if (touched || before.inputs().changedIn(inputs.get().related()).anyMatch(causes::contains)) {
            objects.putAll(postponed);
        }
        return new Held(
                causes,
                inputs.get().completedWith(before.inputs().related()),
                methods,
                RolloutState.sorted(objects, RolloutState.MAX_OBJECTS),
                edit,
                exhaustive && before.need().impairs() ? need : need.or(before.need()));
    }
}
