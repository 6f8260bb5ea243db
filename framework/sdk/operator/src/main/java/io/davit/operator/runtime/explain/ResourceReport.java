package io.davit.operator.runtime.explain;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one replica of an operator knows about a resource. {@code davit explain} reads it as JSON from operators of other
 * releases, so components may be added, but not renamed.
 *
 * @param reconciles the last ones that wrote or failed, oldest first
 * @param related what the {@code @Related} methods last returned
 * @param keySecret the namespace and name of the Secret whose keys encrypt the resource's state
 * @param targets the other clusters that hold objects of the resource
 */
public record ResourceReport(
        String operator,
        List<Reconcile> reconciles,
        List<Reference> related,
        String keySecret,
        List<TargetObjects> targets) {

    public ResourceReport {
        Objects.requireNonNull(operator);
        Objects.requireNonNull(keySecret);
        reconciles = List.copyOf(reconciles);
        related = List.copyOf(related);
        targets = List.copyOf(Objects.requireNonNullElse(targets, List.of()));
    }

    /**
     * The objects of a resource in one target, which the reader may have no access to.
     *
     * @param problem why they are unknown, or empty
     * @param statesByObject a few words about each, without any field values
     */
    public record TargetObjects(String target, String problem, Map<String, String> statesByObject) {}

    /**
     * One reconciliation, or several consecutive ones with the same result.
     *
     * @param at the start of the last one, in UTC and ISO 8601, to the second
     * @param trigger empty if it is unknown
     * @param actions the writes, without any field values
     */
    public record Reconcile(String at, int count, String trigger, List<String> actions, List<String> problems) {

        public Reconcile {
            Objects.requireNonNull(at);
            Objects.requireNonNull(trigger);
            actions = List.copyOf(actions);
            problems = List.copyOf(problems);
        }
    }

    /**
     * A related object, or a selection of them.
     *
     * @param namespace null for a cluster-scoped kind, or for a selection in all namespaces
     * @param name null for a selection by labels
     * @param required whether the resource names the object and waits while it is missing
     */
    public record Reference(
            String apiVersion,
            String kind,
            @Nullable String namespace,
            @Nullable String name,
            String labelSelector,
            boolean required) {

        public Reference {
            Objects.requireNonNull(apiVersion);
            Objects.requireNonNull(labelSelector);
        }
    }
}
