package io.davit.test.lifecycle;

import io.davit.test.ending.Ending;
import io.davit.test.ending.ExpectedEnding;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The fresh installations of a scenario's specs. What differs between two installations of a spec is random. Many
 * operators have no such values, so only the first spec is installed twice until some are found.
 */
final class FreshInstallations {

    private final Testbed testbed;
    private final Scenario scenario;
    private final Map<Integer, FreshInstallation> firstBySpec = new HashMap<>();
    private final Map<Integer, FreshInstallation> secondBySpec = new HashMap<>();
    private boolean hasRandomValues;

    FreshInstallations(Testbed testbed, Scenario scenario) {
        this.testbed = testbed;
        this.scenario = scenario;
    }

    /** Installs the spec unless that was done before. No sandbox may be open then. */
    FreshInstallation of(int spec) {
        FreshInstallation first =
                firstBySpec.computeIfAbsent(spec, any -> FreshInstallation.run(testbed, scenario, spec, 1));
        if (hasRandomValues || secondBySpec.isEmpty()) {
            installAgain(spec);
        }
        return first;
    }

    /** Returns what to expect of a spec that has been installed. */
    ExpectedEnding expect(int spec, Function<FreshInstallation, Ending> part) {
        FreshInstallation first = Objects.requireNonNull(firstBySpec.get(spec));
        return new ExpectedEnding(part.apply(first), part.apply(secondBySpec.getOrDefault(spec, first)));
    }

    /** Installs the specs again that were installed only once, and returns whether that has shown random values. */
    boolean discoverRandomValues() {
        boolean found = false;
        for (int spec : firstBySpec.keySet()) {
            found |= installAgain(spec);
        }
        return found;
    }

    private boolean installAgain(int spec) {
        if (secondBySpec.containsKey(spec)) {
            return false;
        }
        FreshInstallation first = Objects.requireNonNull(firstBySpec.get(spec));
        FreshInstallation second = FreshInstallation.run(testbed, scenario, spec, 2);
        secondBySpec.put(spec, second);
        boolean differs =
                !first.state().equals(second.state()) || !first.leftovers().equals(second.leftovers());
        hasRandomValues |= differs;
        return differs;
    }
}
