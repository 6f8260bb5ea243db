package io.davit.rbac.usage;

import java.util.List;

/**
 * What no request has needed of a rule: these verbs on this resource.
 *
 * @param resource a resource or subresource, such as {@code pods/log}; or a path, with an empty group
 */
public record UnusedRight(HeldRule held, String group, String resource, List<String> verbs) {

    public UnusedRight {
        verbs = List.copyOf(verbs);
    }

    /** Whether nothing of the rule was needed on this resource. */
    public boolean isWhole() {
        return verbs.size() == held.rule().verbs().size();
    }
}
