package io.davit.admission.known;

import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import io.davit.model.selector.LabelSelector;
import io.davit.policy.MisconfiguredPolicyException;
import io.davit.policy.ParamKind;
import io.davit.policy.ParamReference;
import io.davit.policy.ParamSource;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Resolves the parameters of policies.
 *
 * @param suppliedParams the parameters supplied with the policies
 * @param clusterObjects the cluster's objects, used as a fallback
 */
public record ParamResolver(KnownObjects suppliedParams, KnownObjects clusterObjects, EvictedReads evictedReads)
        implements ParamSource {

    public ParamResolver(KnownObjects suppliedParams, KnownObjects clusterObjects) {
        this(suppliedParams, clusterObjects, new EvictedReads());
    }

    /** Returns a resolver for the same objects that has recorded no reads. */
    public ParamResolver forNewEvaluation() {
        return new ParamResolver(suppliedParams, clusterObjects);
    }

    @Override
    public ParamLister listerFor(ParamKind paramKind) {
        GroupVersionKind kind = paramKind.kind();
        return (reference, namespace) -> {
            String location = reference.resolveNamespace(isNamespaced(kind, reference), namespace);
            List<ObjectNode> found = findParams(suppliedParams, kind, reference, location);
            if (!found.isEmpty()) {
                return found;
            }
            Optional<String> unavailable =
                    clusterObjects.unavailable(new RequiredObjects(kind, location.isEmpty() ? namespace : location));
            if (unavailable.isPresent()) {
                evictedReads.recordParam(reference);
                throw new MisconfiguredPolicyException(unavailable.get());
            }
            found = findParams(clusterObjects, kind, reference, location);
            if (found.isEmpty() && location.isEmpty() && !namespace.isEmpty()) {
                // The first object of a namespaced kind may just have been created.
                found = findParams(clusterObjects, kind, reference, namespace);
            }
            return reference.applyNotFoundAction(found);
        };
    }

    /** Returns whether the reference can be resolved without a cluster. */
    public static boolean isResolvableOffline(KnownObjects supplied, GroupVersionKind kind, ParamReference reference) {
        return !findParams(supplied, kind, reference, reference.namespace()).isEmpty();
    }

    /** Infers the scope from any object of the kind. */
    private boolean isNamespaced(GroupVersionKind kind, ParamReference reference) {
        return suppliedParams
                .findAny(kind)
                .or(() -> clusterObjects.findAny(kind))
                .map(any -> !Meta.of(any).namespace().isEmpty())
                .orElse(!reference.namespace().isEmpty());
    }

    private static List<ObjectNode> findParams(
            KnownObjects knownObjects, GroupVersionKind kind, ParamReference reference, String namespace) {
        LabelSelector selector = reference.selector();
        if (selector == null) {
            ObjectNode param = knownObjects.get(kind, namespace, reference.name());
            return param == null ? List.of() : List.of(param);
        }
        return knownObjects.select(kind, namespace, selector);
    }
}
