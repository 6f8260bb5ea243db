package io.davit.operator.runtime.reconcile.disruption;

import java.util.Map;
import java.util.Optional;

/**
 * What a {@link Procedure} must know besides its members.
 *
 * @param busy whether a task, or a call that acts on an observation, is under way
 * @param revisions the desired revision of each group whose method has returned
 */
public record Circumstances(boolean busy, Deadlocks deadlocks, Map<String, String> revisions) {

    Optional<String> revisionOf(Member member) {
        return Optional.ofNullable(revisions.get(member.id().group()));
    }
}
