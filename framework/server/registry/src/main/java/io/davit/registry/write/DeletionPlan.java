package io.davit.registry.write;

import io.davit.kinds.DeletionRules;
import io.davit.model.meta.Meta;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides what a DELETE does to an object: remove it, or set {@code deletionTimestamp} and wait for its finalizers and grace period.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/garbage-collection/">Garbage collection</a>
 */
sealed interface DeletionPlan {

    /** Removes the object immediately. */
    record Remove() implements DeletionPlan {}

    /** Writes the deletion timestamp and then removes the object, for a graceful deletion with a zero grace period. */
    record MarkAndRemove(ObjectNode marked) implements DeletionPlan {}

    /** Sets the deletion timestamp, and keeps the object until its finalizers and grace period are done. */
    record Mark(ObjectNode marked) implements DeletionPlan {}

    /** Does nothing, because the object is already terminating. */
    record NoOp() implements DeletionPlan {}

    static DeletionPlan of(ObjectNode object, DeletionRules rules, DeleteRequest request, Instant now) {
        ObjectNode next = object.deepCopy();
        rules.beforeDelete(next);
        List<String> finalizers = computeFinalizers(Meta.of(next).finalizers(), rules, request.propagation());
        Meta.of(next).finalizers(finalizers);
        boolean blocked = !finalizers.isEmpty() || !rules.shouldDeleteDuringUpdate(next);
        Long grace = rules.gracePeriodSeconds(object, request.gracePeriodSeconds());
        if (grace != null && isGracefulDeletionPending(object, grace, request)) {
            return next.equals(object) ? new NoOp() : new Mark(next);
        }
        if (grace != null) {
            markForDeletion(next, rules, grace, now);
            return grace > 0 || blocked ? new Mark(next) : new MarkAndRemove(next);
        }
        if (!blocked && !rules.marksDeletedWithoutGracePeriod()) {
            return new Remove();
        }
        markForDeletion(next, rules, 0, now);
        if (!blocked) {
            return new MarkAndRemove(next);
        }
        return next.equals(object) ? new NoOp() : new Mark(next);
    }

    /** Returns whether a graceful deletion is in progress that this request does not shorten. */
    private static boolean isGracefulDeletionPending(ObjectNode object, long grace, DeleteRequest request) {
        Meta meta = Meta.of(object);
        Long running = meta.deletionGracePeriodSeconds();
        if (!meta.isTerminating() || running == null || running == 0) {
            return false;
        }
        return request.gracePeriodSeconds() == null || grace >= running;
    }

    private static void markForDeletion(ObjectNode object, DeletionRules rules, long grace, Instant now) {
        Meta meta = Meta.of(object);
        if (meta.isTerminating()) {
            Long before = meta.deletionGracePeriodSeconds();
            if (before == null && grace == 0 && rules.shouldDeleteDuringUpdate(object)) {
                // an object that its own kind marked as terminating is now deleted like any other
                meta.node().put("deletionGracePeriodSeconds", 0);
            }
            if (before != null && grace < before) {
                Instant shortened = Instant.parse(meta.deletionTimestamp()).minus(Duration.ofSeconds(before - grace));
                meta.set("deletionTimestamp", shortened.toString());
                meta.node().put("deletionGracePeriodSeconds", grace);
            }
            return;
        }
        meta.set(
                "deletionTimestamp",
                now.plusSeconds(grace).truncatedTo(ChronoUnit.SECONDS).toString());
        if (!rules.marksDeletedWithoutGracePeriod()) {
            meta.node().put("deletionGracePeriodSeconds", grace);
            if (meta.generation() > 0) {
                meta.generation(meta.generation() + 1);
            }
        }
        rules.markDeleted(object);
    }

    private static List<String> computeFinalizers(
            List<String> existing, DeletionRules rules, DeleteRequest.@Nullable Propagation propagation) {
        List<String> next = new ArrayList<>(existing);
        next.removeAll(List.of("orphan", "foregroundDeletion"));
        if (!rules.canHaveDependents()) {
            return next.size() == existing.size() ? existing : next;
        }
        switch (propagation) {
            case ORPHAN -> next.add("orphan");
            case FOREGROUND -> next.add("foregroundDeletion");
            case BACKGROUND -> {}
            case null -> {
                if (existing.contains("orphan")
                        || (rules.orphansByDefault() && !existing.contains("foregroundDeletion"))) {
                    next.add("orphan");
                } else if (existing.contains("foregroundDeletion")) {
                    next.add("foregroundDeletion");
                }
            }
        }
        return next.size() == existing.size() && existing.containsAll(next) ? existing : next;
    }
}
