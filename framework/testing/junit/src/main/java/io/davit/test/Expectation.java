package io.davit.test;

import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A condition that a test waits for. */
interface Expectation {

    /** Expects that no object has this name. */
    Expectation ABSENT = object -> Optional.ofNullable(object).map(Expectation::describeWhyNotDeleted);

    /**
     * Returns a description of the actual state, or empty if the expectation is met. The object is null if it does not
     * exist.
     */
    Optional<String> describeMismatch(@Nullable GenericKubernetesResource object);

    static Expectation ready(GenericResourceClient objects) {
        return existsAndMatches(object -> ObjectRef.of(object).isCustomResource()
                ? ReadyCondition.findCurrent(object)
                        .map(ready -> ready.isTrue() ? Optional.<String>empty() : Optional.of(ready.toString()))
                        .orElseGet(() -> Optional.of("it has no Ready condition for generation "
                                + object.getMetadata().getGeneration()))
                : Readiness.notReadyReason(objects.convert(object)));
    }

    static Expectation notReady(String reason) {
        return existsAndMatches(object -> {
            Optional<ReadyCondition> ready = ReadyCondition.findCurrent(object);
            return ready.filter(it -> !it.isTrue() && it.reason().equals(reason))
                            .isPresent()
                    ? Optional.empty()
                    : Optional.of(ready.map(ReadyCondition::toString).orElse("it has no Ready condition"));
        });
    }

    static <T extends HasMetadata> Expectation matching(
            Class<T> kind, Predicate<T> predicate, GenericResourceClient objects) {
        return existsAndMatches(object -> {
            try {
                return predicate.test(objects.convert(object, kind))
                        ? Optional.empty()
                        : Optional.of("the condition is false");
            } catch (RuntimeException e) {
                return Optional.of("the condition threw " + e);
            }
        });
    }

    /** Expects that this object is deleted, even if another one with its name replaces it. */
    static Expectation deleted(HasMetadata object) {
        String uid = object.getMetadata().getUid();
        return existing -> existing != null
                        && uid != null
                        && !uid.equals(existing.getMetadata().getUid())
                ? Optional.empty()
                : ABSENT.describeMismatch(existing);
    }

    private static String describeWhyNotDeleted(GenericKubernetesResource object) {
        return object.getMetadata().getDeletionTimestamp() == null
                ? "its deletion has not been requested"
                : "it is terminating, blocked by the finalizers "
                        + object.getMetadata().getFinalizers();
    }

    private static Expectation existsAndMatches(Function<GenericKubernetesResource, Optional<String>> mismatch) {
        return object -> object == null ? Optional.of("it does not exist") : mismatch.apply(object);
    }
}
