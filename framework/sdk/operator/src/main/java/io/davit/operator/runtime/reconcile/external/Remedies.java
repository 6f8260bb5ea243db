package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StoredState;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** Renders an {@link Obstacle} as a reason, and a message with the command that removes it. */
public record Remedies(StateAnnotation annotation) {

    RuntimeException explain(Obstacle obstacle, HasMetadata resource) {
        String target = Commands.target(resource) + options();
        return switch (obstacle) {
            case Obstacle.UnknownRecord(StoredState cause) -> explain(cause, target);
            case Obstacle.UnknownMethod(String name) ->
                new Stalled(
                        "UnknownMethod",
                        "another release has run '%1$s'; set name = \"%1$s\" on its successor or list it in @Operator(retiredMethods), or run 'davit state rename %2$s %1$s NEW' or 'davit state forget %2$s %1$s'"
                                .formatted(name, target));
            case Obstacle.CleanupInterrupted(String name) ->
                new Stalled(
                        "CleanupInterrupted",
                        "a cleanup may have deleted the external resource; if it exists, run 'davit state confirm %2$s %1$s', otherwise 'davit state forget %2$s %1$s'"
                                .formatted(name, target));
            case Obstacle.ResultUnreadable(String name) ->
                new Stalled(
                        "ResultUnreadable",
                        "the return type of %1$s cannot hold its stored result; declare former fields with @JsonProperty or @JsonIgnoreProperties, or run 'davit state show %2$s' and then rename or forget %1$s.FIELD"
                                .formatted(name, target));
            case Obstacle.ResultLost(String name) ->
                new Stalled(
                        "ResultNotStored",
                        "the result of %1$s could not be stored; return a small record, delete or import the external resource, and run 'davit state forget %2$s %1$s'"
                                .formatted(name, target));
        };
    }

    private RuntimeException explain(StoredState cause, String target) {
        String forget = "or import the external resources and run 'davit state forget %s --all'".formatted(target);
        Key secret = annotation.keys().location();
        return switch (cause) {
            case StoredState.KeyMissing(String key) ->
                new Waiting(
                        "StateKeyMissing",
                        "the external state needs the entry %s of Secret %s; restore it, set davit.operator.state.key-secret, %s"
                                .formatted(key, secret, forget));
            case StoredState.NoKey ignored ->
                new Waiting(
                        "StateKeyMissing",
                        "Secret %s is missing, although other resources have used a key; restore it, set davit.operator.state.key-secret, or run 'davit state new-key %s%s'"
                                .formatted(secret, annotation.kind(), options()));
            case StoredState.Corrupt ignored ->
                new Stalled(
                        "StateCorrupt",
                        "the annotation %s was modified; restore its value, %s"
                                .formatted(annotation.annotationKey(), forget));
            case StoredState.Lost ignored ->
                new Stalled(
                        "StateLost",
                        "the annotation %s was removed or rolled back; restore its last value, %s"
                                .formatted(annotation.annotationKey(), forget));
            case StoredState.Known ignored -> throw new IllegalArgumentException("a known record is not an obstacle");
        };
    }

    private String options() {
        return (annotation.operatorName().equals(annotation.kind()) ? "" : " --operator " + annotation.operatorName())
                + " --key-secret " + annotation.keys().location();
    }
}
