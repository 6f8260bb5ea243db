package io.davit.test;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes what a test class made: custom resources while all that they need is still there, then the rest, the namespace last. */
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
     * Goes on to the end, whatever operators fail to do.
     *
     * @return what they were refused meanwhile; null if nothing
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
                LOG.warn(
                        "After {}: {}\nRemoving its finalizers.",
                        run.test().getSimpleName(),
                        e.getMessage());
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

    /** Nothing that a test made may stay in a cluster, whatever its operators fail to do. */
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
