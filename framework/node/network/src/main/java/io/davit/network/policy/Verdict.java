package io.davit.network.policy;

import static java.util.stream.Collectors.joining;

import io.davit.operator.cache.Key;
import java.util.List;

/** The result of evaluating NetworkPolicies for a connection in one direction. */
public sealed interface Verdict {

    /** NetworkPolicies do not apply to the connection. */
    record Exempt(String reason) implements Verdict {

        @Override
        public String toString() {
            return reason;
        }
    }

    /** No policy selects the pod for this direction. */
    record NotIsolated(Direction direction) implements Verdict {

        @Override
        public String toString() {
            return "no NetworkPolicy isolates the pod for " + direction;
        }
    }

    /**
     * @param ruleNumber the rule's number, starting at 1
     */
    record Allowed(Key policy, Direction direction, int ruleNumber) implements Verdict {

        @Override
        public String toString() {
            return "NetworkPolicy %s allows it, %s rule %d".formatted(policy, direction, ruleNumber);
        }
    }

    /** @param isolatingPolicies the policies that select the pod; none of their rules allows the connection */
    record Denied(List<Key> isolatingPolicies, Direction direction) implements Verdict {

        @Override
        public String toString() {
            String names = isolatingPolicies.stream().map(Key::toString).collect(joining(", "));
            return (isolatingPolicies.size() == 1
                            ? "NetworkPolicy " + names + " isolates the pod for "
                            : "NetworkPolicies " + names + " isolate the pod for ")
                    + direction + ", and no rule allows it";
        }
    }

    default boolean isAllowed() {
        return !(this instanceof Denied);
    }
}
