package io.davit.test;

import io.davit.model.json.Json;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** The HTTP-based implementation of {@link TestCluster}. */
sealed class HttpTestCluster implements TestCluster permits HttpTestTarget {

    private static final String FIELD_MANAGER = "davit-test";

    private final TestRun testRun;
    private final String namespace;
    private final GenericResourceClient genericClient;
    private final ClusterWaiter waiter;
    private final Supplier<SharedCluster> cluster;

    HttpTestCluster(TestRun testRun, String namespace) {
        this(testRun, namespace, SharedCluster::get);
    }

    HttpTestCluster(TestRun testRun, String namespace, Supplier<SharedCluster> cluster) {
        this.cluster = cluster;
        this.testRun = testRun;
        this.namespace = namespace;
        this.genericClient = testRun.objectAccess();
        this.waiter = new ClusterWaiter(testRun);
    }

    TestRun testRun() {
        return testRun;
    }

    @Override
    public String namespace() {
        return namespace;
    }

    @Override
    public TestCluster in(String other) {
        return new HttpTestCluster(testRun, other);
    }

    @Override
    public TestTarget inTarget(String name) {
        EmbeddedTarget target = testRun.operators().targets().require(name);
        return new HttpTestTarget(this, target, target.namespaceFor(namespace));
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> T apply(String yaml) {
        List<GenericKubernetesResource> applied =
                ManifestReader.read(yaml, testRun.testClass(), genericClient.serialization()).stream()
                        .map(each -> apply(each, Validation.STRICT))
                        .toList();
        return (T) genericClient.convert(applied.getFirst());
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> T apply(T object) {
        return (T) genericClient.convert(apply(genericClient.toGeneric(object), Validation.WARN), object.getClass());
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> T load(String yaml) {
        LoadedObjects loaded = testRun.operators()
                .loadedObjects()
                .orElseThrow(
                        () -> new UnsupportedOperationException(
                                "load needs the API server in this JVM, and does not work with @ExploreFaults: no other lets a test set UIDs and generations"));
        List<ObjectNode> objects = ManifestReader.readTrees(yaml, testRun.testClass());
        waiter.awaitIdle();
        loaded.load(objects);
        GenericKubernetesResource saved =
                genericClient.serialization().unmarshal(Json.text(objects.getFirst()), GenericKubernetesResource.class);
        ObjectRef resource = ObjectRef.of(saved);
        testRun.appliedObjects().add(resource, true);
        waiter.awaitIdle();
        GenericKubernetesResource current = genericClient.resource(resource).get();
        if (current != null) {
            loaded.requireReconciled(current);
        }
        return (T) genericClient.convert(current == null ? saved : current);
    }

    private GenericKubernetesResource apply(GenericKubernetesResource desired, Validation unknownFields) {
        ObjectMeta meta = desired.getMetadata();
        meta.setManagedFields(null);
        meta.setResourceVersion(null);
        meta.setUid(null);
        meta.setCreationTimestamp(null);
        meta.setGeneration(null);
        desired.getAdditionalProperties().remove("status");
        String targetNamespace = Objects.requireNonNullElse(meta.getNamespace(), namespace);
        var target = genericClient
                .resources(desired.getApiVersion(), desired.getKind(), targetNamespace)
                .resource(desired);
        boolean existed = target.get() != null;
        GenericKubernetesResource applied = testRun.operators()
                .apply(
                        new ObjectRef(desired.getApiVersion(), desired.getKind(), targetNamespace, meta.getName()),
                        () -> target.fieldValidation(unknownFields)
                                .forceConflicts()
                                .fieldManager(FIELD_MANAGER)
                                .serverSideApply());
        testRun.appliedObjects().add(ObjectRef.of(applied), existed);
        return applied;
    }

    @Override
    public void delete(HasMetadata object) {
        ObjectRef objectRef = objectRef(object);
        testRun.operators()
                .delete(objectRef, () -> genericClient.resource(objectRef).delete());
    }

    @Override
    public <T extends HasMetadata> T get(Class<T> kind, String name) {
        return find(kind, name).orElseThrow(() -> {
            ObjectRef objectRef = objectRef(kind, name);
            return new AssertionError(
                    objectRef + " does not exist. " + new FailureDiagnostics(testRun).describeOtherObjects(objectRef));
        });
    }

    @Override
    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return Optional.ofNullable(genericClient.resource(objectRef(kind, name)).get())
                .map(object -> genericClient.convert(object, kind));
    }

    @Override
    public <T extends HasMetadata> List<T> list(Class<T> kind) {
        ObjectRef kindRef = objectRef(kind, "");
        return genericClient
                .resources(kindRef.apiVersion(), kindRef.kind(), kindRef.namespace())
                .list()
                .getItems()
                .stream()
                .sorted(Comparator.comparing(each -> each.getMetadata().getName()))
                .map(each -> genericClient.convert(each, kind))
                .toList();
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> T awaitReady(T object) {
        GenericKubernetesResource ready = Objects.requireNonNull(
                waiter.awaitExpectation(objectRef(object), Expectation.ready(genericClient), "is not ready"));
        return (T) genericClient.convert(ready, object.getClass());
    }

    @Override
    public Condition awaitReason(HasMetadata object, String reason) {
        GenericKubernetesResource found = Objects.requireNonNull(waiter.awaitExpectation(
                objectRef(object), Expectation.notReady(reason), "does not report Ready=False with reason " + reason));
        return ReadyCondition.findCurrent(found).orElseThrow().toCondition();
    }

    @Override
    public <T extends HasMetadata> T await(Class<T> kind, String name, Predicate<T> until) {
        Expectation expectation = Expectation.matching(kind, until, genericClient);
        return genericClient.convert(
                Objects.requireNonNull(
                        waiter.awaitExpectation(objectRef(kind, name), expectation, "is not as expected")),
                kind);
    }

    @Override
    public void awaitDeleted(HasMetadata object) {
        waiter.awaitExpectation(objectRef(object), Expectation.deleted(object), "still exists");
    }

    @Override
    public void awaitIdle() {
        waiter.awaitIdle();
        testRun.invariants().check();
    }

    @Override
    public void addInvariant(String description, Predicate<ClusterSnapshot> condition) {
        testRun.invariants().add(description, condition, new ClusterHistory(cluster.get(), genericClient, namespace));
    }

    @Override
    public <T extends HasMetadata> T simulateReady(Class<T> kind, String name) {
        T object = await(kind, name);
        if (testRun.runsPods()) {
            return awaitReadyOrJobComplete(kind, object);
        }
        if (SimulatedStatus.dependsOnPods(object) && hasRunningNodes()) {
            return awaitReady(object);
        }
        if (SimulatedStatus.dependsOnPods(object)
                && !(object instanceof Pod)
                && cluster.get().hasControllerManager()) {
            try (var ignored = SimulatedKubelet.start(genericClient, genericClient.toGeneric(object))) {
                return awaitReadyOrJobComplete(kind, object);
            }
        }
        if (object instanceof PersistentVolumeClaim && cluster.get().hasControllerManager()) {
            return awaitReady(object); // The volume controller would reset a simulated phase.
        }
        awaitIdle();
        ObjectRef objectRef = objectRef(kind, name);
        GenericKubernetesResource existing =
                Objects.requireNonNull(genericClient.resource(objectRef).get());
        Object status = SimulatedStatus.statusFor(
                ObjectRef.of(existing).isCustomResource() ? existing : genericClient.convert(existing, kind));
        return genericClient.convert(
                genericClient
                        .resource(objectRef)
                        .subresource("status")
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                genericClient.serialization().asJson(Map.of("status", status))),
                kind);
    }

    /**
     * Waits for the workload's controller. A Job counts as ready once it has started, but a simulated one must
     * complete.
     */
    private <T extends HasMetadata> T awaitReadyOrJobComplete(Class<T> kind, T object) {
        if (!(object instanceof Job)) {
            return awaitReady(object);
        }
        Expectation complete =
                Expectation.matching(Job.class, job -> job.getStatus().getCompletionTime() != null, genericClient);
        // The operators may delete a finished Job at once.
        GenericKubernetesResource last = waiter.awaitExpectation(
                objectRef(object),
                job -> job == null ? Optional.empty() : complete.describeMismatch(job),
                "is not complete");
        return last == null ? object : genericClient.convert(last, kind);
    }

    private boolean hasRunningNodes() {
        return testRun.operators()
                        .loadedObjects()
                        .filter(LoadedObjects::isLoaded)
                        .isEmpty()
                && !genericClient.client().nodes().list().getItems().isEmpty();
    }

    @Override
    public List<String> unusedPermissions() {
        return testRun.operators().unusedPermissions();
    }

    @Override
    public void advance(Duration by) {
        testRun.operators().advanceClock(by);
    }

    private <T extends HasMetadata> ObjectRef objectRef(Class<T> kind, String name) {
        genericClient.serialization().registerKubernetesResource(kind);
        return ObjectRef.of(kind, namespace, name);
    }

    /** Works for objects that have not been sent yet. The namespace is ignored for cluster-scoped kinds. */
    private ObjectRef objectRef(HasMetadata object) {
        ObjectRef ref = ObjectRef.of(object);
        return ref.namespace() != null || !(object instanceof Namespaced || object instanceof GenericKubernetesResource)
                ? ref
                : new ObjectRef(ref.apiVersion(), ref.kind(), namespace, ref.name());
    }
}
