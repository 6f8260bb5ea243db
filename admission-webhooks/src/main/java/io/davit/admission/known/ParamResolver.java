package io.davit.admission.known;

import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import io.davit.model.selector.LabelSelector;
import io.davit.policy.MisconfiguredPolicyException;
import io.davit.policy.ParamKind;
import io.davit.policy.ParamReference;
import io.davit.policy.ParamSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Resolves the parameters of policies.
 *
 * @param given the parameters supplied with the policies
 * @param others the cluster's objects, used as a fallback
 */
public record ParamResolver(KnownObjects given, KnownObjects others) implements ParamSource {

    @Override
    public Objects of(ParamKind paramKind) {
        GroupVersionKind kind = paramKind.kind();
        return (reference, namespace) -> {
            String where = reference.in(isNamespaced(kind, reference), namespace);
            List<ObjectNode> found = find(given, kind, reference, where);
            if (!found.isEmpty()) {
                return found;
            }
            Optional<String> unavailable =
                    others.unavailable(new RequiredObjects(kind, where.isEmpty() ? namespace : where));
            if (unavailable.isPresent()) {
                throw new MisconfiguredPolicyException(unavailable.get());
            }
            return reference.checked(find(others, kind, reference, where));
        };
    }

    /** Returns whether the reference can be resolved without a cluster. */
    public static boolean isGiven(KnownObjects given, GroupVersionKind kind, ParamReference reference) {
        return !find(given, kind, reference, reference.namespace()).isEmpty();
    }

    /** If the kind has no objects, its scope does not matter. */
    private boolean isNamespaced(GroupVersionKind kind, ParamReference reference) {
        return given.any(kind)
                .or(() -> others.any(kind))
                .map(any -> !Meta.of(any).namespace().isEmpty())
                .orElse(!reference.namespace().isEmpty());
    }

    private static List<ObjectNode> find(
            KnownObjects known, GroupVersionKind kind, ParamReference reference, String namespace) {
        LabelSelector selector = reference.selector();
        if (selector == null) {
            ObjectNode named = known.get(kind, namespace, reference.name());
            return named == null ? List.of() : List.of(named);
        }
        return known.in(kind, namespace).stream()
                .filter(each -> selector.matches(Meta.of(each).labels()))
                .toList();
    }
}
