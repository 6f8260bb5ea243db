package io.davit.admission.verdict;

import io.davit.admission.known.KnownObjects;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A validating policy in Java, for what CEL can't say. A ValidatingAdmissionPolicyBinding that names it says where it holds and with which action, and
 * exceptions apply as to any policy. In the webhook service, every bean of this type can be bound.
 */
public interface JavaPolicy {

    String name();

    /** One sentence: what holds when objects pass. */
    String description();

    /** The resource whose creations and updates it checks. */
    GroupVersionResource resource();

    /** The kinds that it looks up among the known objects. */
    default Set<GroupVersionKind> reads() {
        return Set.of();
    }

    /**
     * What is wrong with an object; empty if it passes.
     *
     * @param old null unless it is updated
     * @param known may have the object itself
     */
    List<String> violations(ObjectNode object, @Nullable ObjectNode old, KnownObjects known);
}
