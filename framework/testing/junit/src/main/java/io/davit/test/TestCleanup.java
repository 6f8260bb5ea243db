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
final class TestCleanup {

    private static final Logger LOG = LoggerFactory.getLogger(TestCleanup.class);

    private final TestRun run;
    private final String namespace;
    private @Nullable MissingPermissionsError refusal;

    TestCleanup(TestRun run, String namespace) {
        this.run = run;
        this.namespace = namespace;
    }

    /**
     * Runs to completion even if the operators fail.
     *
     * @return the operators' denied requests during the cleanup, or null if there were none
     */
    @Nullable
    MissingPermissionsError run() {
        List<ObjectRef> made = run.applied().made();
        remove(made.stream().filter(ObjectRef::isCustom).toList());
        remove(made.stream()
                .filter(objectRef -> !objectRef.isCustom() && !namespace.equals(objectRef.namespace()))
                .toList());
        if (run.collectsGarbage() && SharedCluster.get().awaitsDeletionOf(namespace)) {
            remove(List.of(new ObjectRef("v1", "Namespace", null, namespace)));
        } else {
            SharedCluster.get().discard(namespace);
        }
        try {
            DeniedRequests.refuse(run.operators());
        } catch (MissingPermissionsError e) {
            keep(e);
        }
        return refusal;
    }

    private void remove(List<ObjectRef> places) {
        places.forEach(objectRef -> run.objects().at(objectRef).delete());
        for (ObjectRef objectRef : places) {
            try {
                new Waits(run).until(objectRef, Expectation.GONE, "still exists");
            } catch (AssertionError e) {
                if (e instanceof MissingPermissionsError missing) {
                    keep(missing);
                }
                LOG.warn("After {}: {}\nRemoving its finalizers.", run.test().getSimpleName(), e.getMessage());
                release(objectRef);
            }
        }
    }

    private void keep(MissingPermissionsError another) {
        if (refusal == null) {
            refusal = another;
        } else {
            refusal.addSuppressed(another);
        }
    }

    /** Removes an object's finalizers, so that nothing is left in the cluster even if the operators fail. */
    private void release(ObjectRef objectRef) {
        if (objectRef.kind().equals("Namespace")) {
            run.definitions().kinds().stream()
                    .flatMap(kind ->
                            run
                                    .objects()
                                    .all(kind.apiVersion(), kind.kind(), objectRef.name())
                                    .list()
                                    .getItems()
                                    .stream())
                    .map(ObjectRef::of)
                    .forEach(this::release);
            return;
        }
        try {
            run.objects()
                    .at(objectRef)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
        } catch (KubernetesClientException e) {
            LOG.debug("{} was already deleted", objectRef, e);
        }
    }
}
