package io.davit.admission.verdict;

import io.davit.admission.known.KnownObjects;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A validating policy implemented in Java, for checks that CEL cannot express. A ValidatingAdmissionPolicyBinding sets
 * its scope and action, and exceptions apply as to any policy. In the webhook service, every bean of this type can be
 * bound.
 */
public interface JavaPolicy {

    String name();

    /** Returns one sentence that states what the policy enforces. */
    String description();

    /** Returns the resource whose creates and updates are checked. */
    GroupVersionResource resource();

    /** Returns the kinds that the policy looks up in {@code KnownObjects}. */
    default Set<GroupVersionKind> reads() {
        return Set.of();
    }

    /**
     * Returns the object's violations; empty if it passes.
     *
     * @param old the existing object for an update, otherwise null
     * @param knownObjects may include the object itself
     */
    List<String> violations(ObjectNode object, @Nullable ObjectNode old, KnownObjects knownObjects);
}
