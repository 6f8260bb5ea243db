package io.davit.test;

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

/** The HTTP-based implementation of {@link TestCluster}. */
final class LiveCluster implements TestCluster {

    private static final String FIELD_MANAGER = "davit-test";

    private final TestRun run;
    private final String namespace;
    private final ObjectAccess objects;
    private final Waits waits;

    LiveCluster(TestRun run, String namespace) {
        this.run = run;
        this.namespace = namespace;
        this.objects = run.objects();
        this.waits = new Waits(run);
    }

    @Override
    public String namespace() {
        return namespace;
    }

    @Override
    public TestCluster in(String other) {
        return new LiveCluster(run, other);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> T apply(String yaml) {
        List<GenericKubernetesResource> applied = Manifest.read(yaml, run.test(), objects.serialization()).stream()
                .map(each -> apply(each, Validation.STRICT))
                .toList();
        return (T) objects.convert(applied.getFirst());
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> T apply(T object) {
        return (T) objects.convert(apply(objects.toGeneric(object), Validation.WARN), object.getClass());
    }

    private GenericKubernetesResource apply(GenericKubernetesResource desired, Validation unknownFields) {
        ObjectMeta meta = desired.getMetadata();
        meta.setManagedFields(null);
        meta.setResourceVersion(null);
        meta.setUid(null);
        meta.setCreationTimestamp(null);
        meta.setGeneration(null);
        desired.getAdditionalProperties().remove("status");
        String homeNamespace = Objects.requireNonNullElse(meta.getNamespace(), namespace);
        var target = objects.resources(desired.getApiVersion(), desired.getKind(), homeNamespace)
                .resource(desired);
        boolean existed = target.get() != null;
        GenericKubernetesResource applied = run.operators()
                .apply(
                        new ObjectRef(desired.getApiVersion(), desired.getKind(), homeNamespace, meta.getName()),
                        () -> target.fieldValidation(unknownFields)
                                .forceConflicts()
                                .fieldManager(FIELD_MANAGER)
                                .serverSideApply());
        run.applied().add(ObjectRef.of(applied), existed);
        return applied;
    }

    @Override
    public void delete(HasMetadata object) {
        ObjectRef objectRef = objectRef(object);
        run.operators().delete(objectRef, () -> objects.resource(objectRef).delete());
    }

    @Override
    public <T extends HasMetadata> T get(Class<T> kind, String name) {
        return find(kind, name).orElseThrow(() -> {
            ObjectRef objectRef = objectRef(kind, name);
            return new AssertionError(
                    objectRef + " does not exist. " + new FailureDiagnostics(run).describeOtherObjects(objectRef));
        });
    }

    @Override
    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return Optional.ofNullable(objects.resource(objectRef(kind, name)).get())
                .map(object -> objects.convert(object, kind));
    }

    @Override
    public <T extends HasMetadata> List<T> list(Class<T> kind) {
        ObjectRef any = objectRef(kind, "");
        return objects.resources(any.apiVersion(), any.kind(), any.namespace()).list().getItems().stream()
                .sorted(Comparator.comparing(each -> each.getMetadata().getName()))
                .map(each -> objects.convert(each, kind))
                .toList();
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> T awaitReady(T object) {
        GenericKubernetesResource ready =
                Objects.requireNonNull(waits.until(objectRef(object), Expectation.ready(objects), "is not ready"));
        return (T) objects.convert(ready, object.getClass());
    }

    @Override
    public Condition awaitReason(HasMetadata object, String reason) {
        GenericKubernetesResource found = Objects.requireNonNull(waits.until(
                objectRef(object), Expectation.notReady(reason), "does not report Ready=False with reason " + reason));
        return ReadyCondition.of(found).orElseThrow().asCondition();
    }

    @Override
    public <T extends HasMetadata> T await(Class<T> kind, String name, Predicate<T> until) {
        Expectation expectation = Expectation.matching(kind, until, objects);
        return objects.convert(
                Objects.requireNonNull(waits.until(objectRef(kind, name), expectation, "is not as expected")), kind);
    }

    @Override
    @Deprecated
    public void awaitGone(HasMetadata object) {
        waits.until(objectRef(object), Expectation.deleted(object), "still exists");
    }

    @Override
    @Deprecated
    public void awaitQuiet() {
        waits.untilIdle();
    }

    @Override
    @Deprecated
    public <T extends HasMetadata> T pretendReady(Class<T> kind, String name) {
        T object = await(kind, name);
        if (run.runsPods()) {
            return awaitController(kind, object);
        }
        if (SimulatedStatus.runsPods(object) && hasNodes()) {
            return awaitReady(object);
        }
        if (SimulatedStatus.runsPods(object)
                && !(object instanceof Pod)
                && SharedCluster.get().hasControllerManager()) {
            try (var ignored = SimulatedKubelet.start(objects, objects.toGeneric(object))) {
                return awaitController(kind, object);
            }
        }
        if (object instanceof PersistentVolumeClaim && SharedCluster.get().hasControllerManager()) {
            return awaitReady(object); // The volume controller would reset a simulated phase.
        }
        awaitIdle();
        ObjectRef objectRef = objectRef(kind, name);
        GenericKubernetesResource existing =
                Objects.requireNonNull(objects.resource(objectRef).get());
        Object status = SimulatedStatus.statusFor(
                ObjectRef.of(existing).isCustom() ? existing : objects.convert(existing, kind));
        return objects.convert(
                objects.resource(objectRef)
                        .subresource("status")
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                objects.serialization().asJson(Map.of("status", status))),
                kind);
    }

    /**
     * Waits for the workload's controller. A Job counts as ready once it has started, but a simulated one must
     * complete.
     */
    private <T extends HasMetadata> T awaitController(Class<T> kind, T object) {
        if (!(object instanceof Job)) {
            return awaitReady(object);
        }
        Expectation complete =
                Expectation.matching(Job.class, job -> job.getStatus().getCompletionTime() != null, objects);
        // The operators may delete a finished Job at once.
        GenericKubernetesResource last = waits.until(
                objectRef(object),
                job -> job == null ? Optional.empty() : complete.describeMismatch(job),
                "is not complete");
        return last == null ? object : objects.convert(last, kind);
    }

    private boolean hasNodes() {
        return !objects.client().nodes().list().getItems().isEmpty();
    }

    @Override
    @Deprecated
    public List<String> unusedRights() {
        return run.operators().unusedPermissions();
    }

    @Override
    public void advance(Duration by) {
        run.operators().advanceClock(by);
    }

    private <T extends HasMetadata> ObjectRef objectRef(Class<T> kind, String name) {
        objects.serialization().registerKubernetesResource(kind);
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
