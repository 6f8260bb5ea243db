package io.davit.diagnosis;

import io.davit.diagnosis.ObjectState.Level;
import io.davit.diagnosis.tree.ObjectTree;
import io.davit.diagnosis.tree.ObjectTree.Found;
import io.davit.diagnosis.tree.ObjectTree.Relation;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The object that best explains a resource's problem: the one with the most specific state, and of those the deepest. */
record RootCause(ObjectTree object, Level level, int depth) {

    static Optional<RootCause> find(Found resource, Function<ObjectTree, ObjectState> states) {
        return candidates(resource, 0, states)
                // Of a resource that is being deleted, only what holds up the deletion matters.
                .filter(each -> !resource.object().isBeingDeleted()
                        || (each.object() instanceof Found found
                                && found.relation() == Relation.DEPENDENT
                                && found.object().isBeingDeleted()))
                .min(Comparator.comparing(
                                (RootCause each) -> resource.object().isBeingDeleted() ? Level.BLOCKED : each.level())
                        .thenComparing(each -> -each.depth()));
    }

    private static Stream<RootCause> candidates(ObjectTree node, int depth, Function<ObjectTree, ObjectState> states) {
        Level level = states.apply(node).level();
        Stream<RootCause> own = level.isProblem() ? Stream.of(new RootCause(node, level, depth)) : Stream.empty();
        if (!(node instanceof Found parent)) {
            return own;
        }
        return Stream.concat(
                own,
                parent.children().stream()
                        .filter(child -> matters(parent, depth, level, child))
                        .flatMap(child -> candidates(child, depth + 1, states)));
    }

    /** Excludes optional inputs, and what has failed in the past: the runs of a CronJob, and pods that were replaced. */
    private static boolean matters(Found parent, int parentDepth, Level parentLevel, ObjectTree child) {
        boolean replacedPod = parentLevel == Level.READY
                && child instanceof Found found
                && found.object().is("Pod")
                && found.object().text("/status/phase").equals("Failed");
        boolean scheduledRun =
                parentDepth > 0 && parent.object().type().groupResource().equals("cronjobs.batch");
        boolean belowReadyInput = parent.relation() == Relation.REQUIRED && !parentLevel.isProblem();
        return child.relation() != Relation.OPTIONAL && !replacedPod && !scheduledRun && !belowReadyInput;
    }
}
