package io.davit.test;

import io.davit.generator.rbac.FoundRights;
import io.davit.generator.rbac.Right;
import io.davit.generator.rbac.RightsFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Aggregates the use of declared permissions over all tests in this JVM, since one class may need what another does
 * not.
 */
final class RightsReport {

    private static final Logger LOG = LoggerFactory.getLogger(RightsReport.class);

    private final boolean finds = TestSettings.findsRights();
    private final List<TestedRights> tested = new ArrayList<>();

    /** Returns the permissions for the next test class. */
    synchronized TestedRights begin(ConfigurableListableBeanFactory beans, String watched) {
        FoundRights found = finds ? FoundRights.NONE : RightsFile.read(RightsFile.USUAL);
        TestedRights rights = TestedRights.of(beans, watched, found);
        tested.add(rights);
        return rights;
    }

    /** Returns whether tests are recording permissions, in which case operators have full access. */
    boolean finds() {
        return finds;
    }

    /** Called after the last test. */
    synchronized void end() {
        if (finds) {
            update();
        } else {
            log();
        }
    }

    /** Logs the unused permissions, one line per class. */
    private void log() {
        Map<String, List<String>> unused = new LinkedHashMap<>();
        unused().forEach(right -> unused.computeIfAbsent(String.join("; ", right.reasons()), any -> new ArrayList<>())
                .add(describe(right)));
        unused.forEach((reason, rights) ->
                LOG.info("{}: no test needed permission to {}", reason, String.join(", or to ", rights)));
    }

    /** Returns a description such as {@code get pods/log}. */
    static String describe(Right right) {
        return String.join(", ", right.verbs()) + " " + right.resource();
    }

    /** Updates the permissions file that authors commit. */
    private void update() {
        FoundRights before = RightsFile.read(RightsFile.USUAL);
        FoundRights after = before.after(all(TestedRights::told), unused(), all(TestedRights::beyond));
        if (!after.equals(before)) {
            RightsFile.write(RightsFile.USUAL, after);
            LOG.info("Updated {} with the permissions that the tests recorded", RightsFile.USUAL);
        }
    }

    /** Returns the {@code @RbacRule} permissions that no test class used. */
    private List<Right> unused() {
        Map<Right, Set<String>> used = new LinkedHashMap<>();
        for (TestedRights each : tested) {
            List<Right> unused = each.unused();
            each.granted().stream().filter(Right::isWritten).forEach(right -> {
                Set<String> verbs = unused.stream()
                        .filter(right::isSameRule)
                        .flatMap(it -> it.verbs().stream())
                        .collect(Collectors.toSet());
                used.merge(
                        right,
                        Set.copyOf(right.without(verbs).verbs()),
                        (one, other) ->
                                Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet()));
            });
        }
        return used.entrySet().stream()
                .map(each -> each.getKey().without(each.getValue()))
                .filter(right -> !right.verbs().isEmpty())
                .toList();
    }

    private List<Right> all(Function<TestedRights, Collection<Right>> what) {
        return tested.stream().flatMap(each -> what.apply(each).stream()).toList();
    }
}
