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

    private final TestRun testRun;
    private final String namespace;
    private @Nullable MissingPermissionsError permissionsError;

    TestCleanup(TestRun testRun, String namespace) {
        this.testRun = testRun;
        this.namespace = namespace;
    }

    /**
     * Runs to completion even if the operators fail.
     *
     * @return the operators' denied requests during the cleanup, or null if there were none
     */
    @Nullable
    MissingPermissionsError run() {
        testRun.operators().targets().endOutages();
        List<ObjectRef> created = testRun.appliedObjects().createdNewestFirst();
        deleteObjects(created.stream().filter(ObjectRef::isCustomResource).toList());
        deleteObjects(created.stream()
                .filter(objectRef -> !objectRef.isCustomResource() && !namespace.equals(objectRef.namespace()))
                .toList());
        if (testRun.collectsGarbage() && SharedCluster.get().shouldAwaitNamespaceDeletion(namespace)) {
            deleteObjects(List.of(new ObjectRef("v1", "Namespace", null, namespace)));
        } else {
            SharedCluster.get().discardNamespace(namespace);
        }
        try {
            DeniedRequests.assertNone(testRun.operators());
        } catch (MissingPermissionsError e) {
            recordDenial(e);
        }
        return permissionsError;
    }

    private void deleteObjects(List<ObjectRef> refs) {
        refs.forEach(objectRef -> testRun.objectAccess().resource(objectRef).delete());
        for (ObjectRef objectRef : refs) {
            try {
                new ClusterWaiter(testRun).awaitExpectation(objectRef, Expectation.ABSENT, "still exists");
            } catch (AssertionError e) {
                if (e instanceof MissingPermissionsError missing) {
                    recordDenial(missing);
                }
                LOG.warn(
                        "After {}: {}\nRemoving its finalizers.",
                        testRun.testClass().getSimpleName(),
                        e.getMessage());
                removeFinalizers(objectRef);
            }
        }
    }

    private void recordDenial(MissingPermissionsError error) {
        if (permissionsError == null) {
            permissionsError = error;
        } else {
            permissionsError.addSuppressed(error);
        }
    }

    /** Removes an object's finalizers, so that nothing is left in the cluster even if the operators fail. */
    private void removeFinalizers(ObjectRef objectRef) {
        if (objectRef.kind().equals("Namespace")) {
            testRun.crds().installedKinds().stream()
                    .flatMap(kind -> testRun
                            .objectAccess()
                            .resources(kind.apiVersion(), kind.kind(), objectRef.name())
                            .list()
                            .getItems()
                            .stream())
                    .map(ObjectRef::of)
                    .forEach(this::removeFinalizers);
            return;
        }
        try {
            testRun.objectAccess()
                    .resource(objectRef)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
        } catch (KubernetesClientException e) {
            LOG.debug("{} was already deleted", objectRef, e);
        }
    }
}
