package io.davit.operator.runtime.status;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.Set;

/** The condition of a resource that waits for its turn in a rollout. It must be removed even if pacing was turned off. */
public final class UpdatePending {

    public static final String TYPE = "UpdatePending";

    private static final Set<String> REASONS = Set.of("WaitingForTurn", "Skipped", "RolloutHalted");

    private UpdatePending() {}

    /** The reason identifies the condition after a restore, which gives it another field manager. */
    static boolean isWrittenByRuntime(Condition condition) {
        return TYPE.equals(condition.getType()) && REASONS.contains(String.valueOf(condition.getReason()));
    }
}
