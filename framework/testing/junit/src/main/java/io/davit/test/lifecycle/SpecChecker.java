package io.davit.test.lifecycle;

import io.davit.test.lifecycle.Violation.Promise;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/** Replays a journal, and checks that no workload gets the images of an earlier spec once the resource was ready with a later one. */
final class SpecChecker {

    private final Scenario scenario;
    private final IntFunction<FreshInstallation> fresh;
    private final NamespaceState state;
    private final Set<List<String>> validImages = new HashSet<>();
    private int spec;
    private boolean caughtUp;
    private boolean reached;

    private SpecChecker(Scenario scenario, IntFunction<FreshInstallation> fresh) {
        this.scenario = scenario;
        this.fresh = fresh;
        this.state = new NamespaceState(scenario.plan());
    }

    /** @throws Violation for the first such workload */
    static void check(Journal journal, Scenario scenario, IntFunction<FreshInstallation> fresh) {
        journal.facts().forEach(new SpecChecker(scenario, fresh)::accept);
    }

    private void accept(Journal.Fact fact) {
        switch (fact) {
            case Journal.Editing edit -> {
                reached &= edit.spec() == spec;
                spec = edit.spec();
                caughtUp = false;
                validImages.addAll(fresh.apply(spec).podImages());
            }
            case Journal.CaughtUp ignored -> caughtUp = true;
            case Journal.Idle ignored ->
                reached |= caughtUp
                        && state.all(scenario.plan().resource()).anyMatch(StoredObject::isReady)
                        && state.all().noneMatch(this::isOutdated);
            case Journal.Stored write -> {
                SimulatedTarget selected = state.selectedTarget();
                state.apply(write);
                reached &= selected == state.selectedTarget();
                if (reached && write.after() instanceof StoredObject object && isOutdated(object)) {
                    throw new Violation(Promise.KEEPS_SPEC, object.id() + " has " + object.images() + " again");
                }
            }
            default -> {}
        }
    }

    private boolean isOutdated(StoredObject object) {
        Set<List<String>> current = fresh.apply(spec).podImages();
        return object.isWorkload()
                && state.isInPlace(object)
                && state.methodOf(object).isPresent()
                && !current.isEmpty()
                && validImages.contains(object.images())
                && !current.contains(object.images());
    }
}
