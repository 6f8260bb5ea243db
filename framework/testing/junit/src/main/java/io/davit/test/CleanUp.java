package io.davit.test;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes what a test class created: custom resources first, while their dependencies still exist, then other objects,
 * and finally the namespace.
 */
final class CleanUp {

    private static final Logger LOG = LoggerFactory.getLogger(CleanUp.class);

    private final TestRun run;
    private final String namespace;
    private @Nullable MissingRights refusal;

    CleanUp(TestRun run, String namespace) {
        this.run = run;
        this.namespace = namespace;
    }

    /**
     * Runs to completion even if the operators fail.
     *
     * @return the operators' denied requests during the cleanup, or null if there were none
     */
    @Nullable
    MissingRights run() {
        List<Place> made = run.applied().made();
        remove(made.stream().filter(Place::isCustom).toList());
        remove(made.stream()
                .filter(place -> !place.isCustom() && !namespace.equals(place.namespace()))
                .toList());
        if (run.collectsGarbage() && SharedCluster.get().awaitsDeletionOf(namespace)) {
            remove(List.of(new Place("v1", "Namespace", null, namespace)));
        } else {
            SharedCluster.get().discard(namespace);
        }
        try {
            Refusals.refuse(run.operators());
        } catch (MissingRights e) {
            keep(e);
        }
        return refusal;
    }

    private void remove(List<Place> places) {
        places.forEach(place -> run.objects().at(place).delete());
        for (Place place : places) {
            try {
                new Waits(run).until(place, Expectation.GONE, "still exists");
            } catch (AssertionError e) {
                if (e instanceof MissingRights missing) {
                    keep(missing);
                }
                LOG.warn("After {}: {}\nRemoving its finalizers.", run.test().getSimpleName(), e.getMessage());
                release(place);
            }
        }
    }

    private void keep(MissingRights another) {
        if (refusal == null) {
            refusal = another;
        } else {
            refusal.addSuppressed(another);
        }
    }

    /** Removes an object's finalizers, so that nothing is left in the cluster even if the operators fail. */
    private void release(Place place) {
        if (place.kind().equals("Namespace")) {
            run.definitions().kinds().stream()
                    .flatMap(kind ->
                            run.objects().all(kind.apiVersion(), kind.kind(), place.name()).list().getItems().stream())
                    .map(Place::of)
                    .forEach(this::release);
            return;
        }
        try {
            run.objects()
                    .at(place)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
        } catch (KubernetesClientException e) {
            LOG.debug("{} was already deleted", place, e);
        }
    }
}
