package io.davit.registry.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Reason;
import io.davit.model.meta.Meta;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import java.util.Objects;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The common write path, tested with kinds that have few rules of their own. */
class WriterTest {

    private static final String CONFLICT_MESSAGE =
            "the object has been modified; please apply your changes to the latest version and try again";

    private final TestRegistry registry = new TestRegistry();
    private final ResourceTarget configMapTarget = registry.target("v1/configmaps", "default", "m");
    private final ResourceTarget deploymentTarget = registry.target("apps/v1/deployments", "default", "web");

    @AfterEach
    void close() {
        registry.close();
    }

    @Test
    void createPopulatesSystemMetadata() {
        ObjectNode created = registry.create(
                configMapTarget, "{'metadata':{'name':'m','uid':'mine','creationTimestamp':'1999-01-01T00:00:00Z'}}");

        Meta meta = Meta.of(created);
        assertThat(meta.uid()).hasSize(36).isNotEqualTo("mine");
        assertThat(meta.creationTimestamp()).isEqualTo(TestRegistry.NOW.toString());
        assertThat(meta.namespace()).isEqualTo("default");
        assertThat(TestRegistry.resourceVersionOf(created))
                .isEqualTo(registry.store().revision());
        assertThat(registry.get(configMapTarget)).isEqualTo(created);
    }

    @Test
    void createRecordsTheFieldManager() {
        ObjectNode created = registry.create(
                configMapTarget, "{'metadata':{'name':'m'},'data':{'a':'1'}}", registry.writeOptions("maker"));

        assertThat(created.at("/metadata/managedFields/0/manager").asString()).isEqualTo("maker");
        assertThat(created.at("/metadata/managedFields/0/fieldsV1/f:data/f:a").isObject())
                .isTrue();
    }

    @Test
    void rejectsAnExistingName() {
        registry.create(configMapTarget, "{'metadata':{'name':'m'}}");

        assertRejected(() -> registry.create(configMapTarget, "{'metadata':{'name':'m'}}"), Reason.ALREADY_EXISTS)
                .hasMessage("configmaps \"m\" already exists");
    }

    @Test
    void reportsThatAnExistingObjectIsBeingDeleted() {
        registry.create(configMapTarget, "{'metadata':{'name':'m','finalizers':['example.com/f']}}");
        registry.delete(configMapTarget);

        assertRejected(() -> registry.create(configMapTarget, "{'metadata':{'name':'m'}}"), Reason.ALREADY_EXISTS)
                .hasMessage("object is being deleted: configmaps \"m\" already exists");
    }

    @Test
    void generatesANameFromItsPrefix() {
        ObjectNode created = registry.create(configMapTarget.withName(""), "{'metadata':{'generateName':'box-'}}");

        assertThat(Meta.of(created).name()).startsWith("box-").hasSize("box-".length() + 5);
        assertThat(Meta.of(created).generateName()).isEqualTo("box-");
    }

    @Test
    void retriesAGeneratedNameOnCollision() {
        ResourceTarget any = configMapTarget.withName("");
        registry.store().collideOnNextCreates(2);
        ObjectNode created = registry.create(any, "{'metadata':{'generateName':'box-'}}");

        assertThat(registry.list(any).stream()
                        .map(each -> Meta.of(each).name())
                        .filter(name -> name.startsWith("box-")))
                .hasSize(3)
                .contains(Meta.of(created).name());
    }

    @Test
    void suggestsARetryWhenGeneratedNamesKeepColliding() {
        registry.store().collideOnNextCreates(1000);

        assertThatThrownBy(() -> registry.create(configMapTarget.withName(""), "{'metadata':{'generateName':'box-'}}"))
                .hasMessageEndingWith(
                        "already exists, the server was not able to generate a unique name for the object")
                .isInstanceOfSatisfying(ApiException.class, rejection -> {
                    assertThat(rejection.reason()).isEqualTo(Reason.ALREADY_EXISTS);
                    assertThat(rejection.details().retryAfterSeconds()).isEqualTo(1);
                });
    }

    @Test
    void createRejectsAResourceVersion() {
        assertRejected(
                        () -> registry.create(configMapTarget, "{'metadata':{'name':'m','resourceVersion':'5'}}"),
                        Reason.BAD_REQUEST)
                .hasMessage("resourceVersion should not be set on objects to be created");
    }

    @Test
    void validatesBeforeCheckingTheResourceVersion() {
        assertRejected(
                () -> registry.create(configMapTarget, "{'metadata':{'name':'M_','resourceVersion':'5'}}"),
                Reason.INVALID);
    }

    @Test
    void dryRunCreateAcceptsResourceVersion() {
        ObjectNode dryRunResult = registry.create(
                configMapTarget,
                "{'metadata':{'name':'m','resourceVersion':'5'}}",
                registry.writeOptions("").dryRun(true));

        assertThat(Meta.of(dryRunResult).resourceVersion()).isEqualTo("5");
    }

    @Test
    void omitsWipedSystemFieldsFromManagedFields() {
        ObjectNode created = registry.create(
                configMapTarget,
                "{'metadata':{'name':'m','uid':'u','selfLink':'/m','creationTimestamp':'1999-01-01T00:00:00Z',"
                        + "'deletionTimestamp':'1999-01-01T00:00:00Z','deletionGracePeriodSeconds':0},'data':{'a':'1'}}",
                registry.writeOptions("maker"));

        assertThat(created.at("/metadata/managedFields/0/fieldsV1"))
                .isEqualTo(TestRegistry.parse("{'f:data':{'.':{},'f:a':{}}}"));
        assertThat(Meta.of(created).isTerminating()).isFalse();
    }

    @Test
    void rejectsANamespaceThatDiffersFromThePath() {
        assertRejected(
                        () -> registry.create(configMapTarget, "{'metadata':{'name':'m','namespace':'other'}}"),
                        Reason.BAD_REQUEST)
                .hasMessage("the namespace of the provided object does not match the namespace sent on the request");
    }

    @Test
    void reportsAllValidationErrorsAtOnce() {
        assertThatThrownBy(() -> registry.create(
                        configMapTarget, "{'metadata':{'name':'M_','labels':{'-':'x'}},'data':{'a/b':'1'}}"))
                .isInstanceOfSatisfying(ApiException.class, rejection -> {
                    assertThat(rejection.reason()).isEqualTo(Reason.INVALID);
                    assertThat(rejection.details().causes())
                            .extracting(Cause::field)
                            .contains("metadata.name", "metadata.labels", "data[a/b]");
                });
    }

    @Test
    void doesNotStoreInvalidObject() {
        long before = registry.store().revision();

        assertRejected(() -> registry.create(configMapTarget, "{'metadata':{'name':'M_'}}"), Reason.INVALID);
        assertThat(registry.store().revision()).isEqualTo(before);
    }

    @Test
    void dryRunReturnsObjectWithoutPersisting() {
        long before = registry.store().revision();
        ObjectNode dryRunResult = registry.create(
                configMapTarget,
                "{'metadata':{'name':'m'},'data':{'a':'1'}}",
                registry.writeOptions("").dryRun(true));

        assertThat(dryRunResult.at("/data/a").asString()).isEqualTo("1");
        assertThat(Meta.of(dryRunResult).uid()).isNotEmpty();
        assertThat(registry.store().revision()).isEqualTo(before);
        assertThat(registry.get(configMapTarget)).isNull();
    }

    @Test
    void dryRunCreateRejectsExistingName() {
        registry.create(configMapTarget, "{'metadata':{'name':'m'}}");

        assertRejected(
                () -> registry.create(
                        configMapTarget,
                        "{'metadata':{'name':'m'}}",
                        registry.writeOptions("").dryRun(true)),
                Reason.ALREADY_EXISTS);
    }

    @Test
    void updateKeepsSystemMetadata() {
        ObjectNode created = registry.create(configMapTarget, "{'metadata':{'name':'m'},'data':{'a':'1'}}");
        ObjectNode replaced = registry.replace(configMapTarget, "{'metadata':{'name':'m'},'data':{'b':'2'}}");

        assertThat(replaced.get("data")).isEqualTo(TestRegistry.parse("{'b':'2'}"));
        assertThat(Meta.of(replaced).uid()).isEqualTo(Meta.of(created).uid());
        assertThat(Meta.of(replaced).creationTimestamp())
                .isEqualTo(Meta.of(created).creationTimestamp());
        assertThat(TestRegistry.resourceVersionOf(replaced)).isGreaterThan(TestRegistry.resourceVersionOf(created));
    }

    @Test
    void updateRejectsAStaleResourceVersion() {
        ObjectNode created = registry.create(configMapTarget, "{'metadata':{'name':'m'}}");
        registry.patch(configMapTarget, "{'data':{'a':'1'}}");

        assertRejected(
                        () -> registry.replace(
                                configMapTarget,
                                "{'metadata':{'name':'m','resourceVersion':'" + TestRegistry.resourceVersionOf(created)
                                        + "'}}"),
                        Reason.CONFLICT)
                .hasMessage("Operation cannot be fulfilled on configmaps \"m\": " + CONFLICT_MESSAGE);
    }

    @Test
    void updateRejectsADifferentUid() {
        registry.create(configMapTarget, "{'metadata':{'name':'m'}}");

        assertRejected(
                        () -> registry.replace(configMapTarget, "{'metadata':{'name':'m','uid':'another'}}"),
                        Reason.CONFLICT)
                .hasMessageContaining("UID in precondition: another, UID in object meta: ");
    }

    @Test
    void updateOfAMissingObjectIsNotFound() {
        assertRejected(() -> registry.replace(configMapTarget, "{'metadata':{'name':'m'}}"), Reason.NOT_FOUND);
    }

    @Test
    void createsLeaseOnUpdate() {
        ResourceTarget lease = registry.target("coordination.k8s.io/v1/leases", "default", "l");

        assertThat(registry.put(lease, "{'metadata':{'name':'l'}}").created()).isTrue();
        assertThat(registry.get(lease)).isNotNull();
    }

    @Test
    void rejectsLeaseUpdateWithoutResourceVersion() {
        ResourceTarget lease = registry.target("coordination.k8s.io/v1/leases", "default", "l");
        registry.create(lease, "{'metadata':{'name':'l'}}");

        assertRejected(() -> registry.replace(lease, "{'metadata':{'name':'l'}}"), Reason.INVALID)
                .hasMessageContaining("metadata.resourceVersion: Invalid value: 0: must be specified for an update");
    }

    @Test
    void skipsNoOpUpdates() {
        ObjectNode created = registry.create(configMapTarget, "{'metadata':{'name':'m'},'data':{'a':'1'}}");
        long before = registry.store().revision();

        assertThat(registry.patch(configMapTarget, "{'data':{'a':'1'}}")).isEqualTo(created);
        assertThat(registry.replace(configMapTarget, "{'metadata':{'name':'m'},'data':{'a':'1'}}"))
                .isEqualTo(created);
        assertThat(registry.store().revision()).isEqualTo(before);
    }

    @Test
    void retriesAPatchOnConflict() {
        registry.create(configMapTarget, "{'metadata':{'name':'m'}}");
        registry.store().beforeNextWrite(() -> registry.patch(configMapTarget, "{'data':{'theirs':'1'}}"));

        ObjectNode patched = registry.patch(configMapTarget, "{'data':{'ours':'1'}}");
        assertThat(patched.get("data")).isEqualTo(TestRegistry.parse("{'theirs':'1','ours':'1'}"));
    }

    @Test
    void conditionalUpdateFailsOnConcurrentWrite() {
        ObjectNode created = registry.create(configMapTarget, "{'metadata':{'name':'m'}}");
        registry.store().beforeNextWrite(() -> registry.patch(configMapTarget, "{'data':{'theirs':'1'}}"));

        String version = "'resourceVersion':'" + TestRegistry.resourceVersionOf(created) + "'";
        assertRejected(
                () -> registry.replace(
                        configMapTarget, "{'metadata':{'name':'m'," + version + "},'data':{'ours':'1'}}"),
                Reason.CONFLICT);
    }

    @Test
    void retriesAnUnconditionalUpdateOnConflict() {
        registry.create(configMapTarget, "{'metadata':{'name':'m'}}");
        registry.store().beforeNextWrite(() -> registry.patch(configMapTarget, "{'data':{'theirs':'1'}}"));

        ObjectNode replaced = registry.replace(configMapTarget, "{'metadata':{'name':'m'},'data':{'ours':'1'}}");
        assertThat(replaced.get("data")).isEqualTo(TestRegistry.parse("{'ours':'1'}"));
    }

    @Test
    void returnsNotFoundWhenObjectIsDeletedDuringPatch() {
        registry.create(configMapTarget, "{'metadata':{'name':'m'}}");
        registry.store().beforeNextWrite(() -> registry.delete(configMapTarget));

        assertRejected(() -> registry.patch(configMapTarget, "{'data':{'a':'1'}}"), Reason.NOT_FOUND);
    }

    @Test
    void suggestsARetryAfterRepeatedConflicts() {
        registry.create(configMapTarget, "{'metadata':{'name':'m'}}");
        int[] writes = new int[1];
        registry.store()
                .beforeEachWrite(() -> registry.patch(configMapTarget, "{'data':{'theirs':'" + writes[0]++ + "'}}"));

        assertRejected(() -> registry.patch(configMapTarget, "{'data':{'ours':'1'}}"), Reason.CONFLICT)
                .hasMessageEndingWith(CONFLICT_MESSAGE);
        assertThat(writes[0]).isGreaterThan(1);
    }

    @Test
    void returnsConflictForUnmetPrecondition() {
        ObjectNode created = registry.create(configMapTarget, "{'metadata':{'name':'m'}}");

        assertRejected(
                        () -> registry.patch(
                                configMapTarget,
                                "{'data':{'a':'1'}}",
                                new Precondition("other", ""),
                                registry.writeOptions("")),
                        Reason.CONFLICT)
                .hasMessageContaining("the UID in the precondition (other) does not match the UID in record ("
                        + Meta.of(created).uid() + "). The object might have been deleted and then recreated");
        assertRejected(
                        () -> registry.patch(
                                configMapTarget,
                                "{'data':{'a':'1'}}",
                                new Precondition("", "7"),
                                registry.writeOptions("")),
                        Reason.CONFLICT)
                .hasMessageContaining("The object might have been modified");
        Precondition met =
                new Precondition(Meta.of(created).uid(), Meta.of(created).resourceVersion());
        assertThat(registry.patch(configMapTarget, "{'data':{'a':'1'}}", met, registry.writeOptions(""))
                        .at("/data/a")
                        .asString())
                .isEqualTo("1");
    }

    @Test
    void specChangesIncrementTheGeneration() {
        registry.create(deploymentTarget, deploymentJson(1, "i"));
        assertThat(deploymentGeneration()).isEqualTo(1);
        registry.patch(deploymentTarget, "{'metadata':{'labels':{'a':'b'}}}");
        assertThat(deploymentGeneration()).isEqualTo(1);
        registry.patch(deploymentTarget, "{'spec':{'replicas':2}}");
        assertThat(deploymentGeneration()).isEqualTo(2);
    }

    @Test
    void separatesSpecAndStatusUpdates() {
        registry.create(deploymentTarget, deploymentJson(1, "i"));
        ObjectNode patched = registry.patch(deploymentTarget, "{'status':{'replicas':7},'spec':{'replicas':2}}");
        assertThat(patched.at("/status/replicas").isMissingNode()).isTrue();

        ResourceTarget status = new ResourceTarget(deploymentTarget.servedVersion(), "default", "web", "status");
        ObjectNode written = registry.patch(status, "{'status':{'replicas':7},'spec':{'replicas':9}}");
        assertThat(written.at("/status/replicas").asInt()).isEqualTo(7);
        assertThat(written.at("/spec/replicas").asInt()).isEqualTo(2);
    }

    @Test
    void removingTheLastFinalizerCompletesDeletion() {
        registry.create(configMapTarget, "{'metadata':{'name':'m','finalizers':['example.com/a','example.com/b']}}");
        registry.delete(configMapTarget);
        registry.patch(configMapTarget, "{'metadata':{'finalizers':['example.com/b']}}");
        assertThat(registry.get(configMapTarget)).isNotNull();

        registry.patch(configMapTarget, "{'metadata':{'finalizers':null}}");
        assertThat(registry.get(configMapTarget)).isNull();
    }

    @Test
    void rejectsNewFinalizersDuringDeletion() {
        registry.create(configMapTarget, "{'metadata':{'name':'m','finalizers':['example.com/a']}}");
        registry.delete(configMapTarget);

        assertRejected(
                        () -> registry.patch(
                                configMapTarget, "{'metadata':{'finalizers':['example.com/a','example.com/b']}}"),
                        Reason.INVALID)
                .hasMessageContaining("no new finalizers can be added if the object is being deleted");
    }

    @Test
    void rejectsPatchWithStaleResourceVersion() {
        registry.create(configMapTarget, "{'metadata':{'name':'m'}}");

        assertRejected(
                () -> registry.patch(configMapTarget, "{'metadata':{'resourceVersion':'1'},'data':{'a':'1'}}"),
                Reason.CONFLICT);
    }

    @Test
    void warnsOfUnknownFieldsOnceAcrossRetries() {
        registry.create(configMapTarget, "{'metadata':{'name':'m'}}");
        registry.store().beforeNextWrite(() -> registry.patch(configMapTarget, "{'data':{'theirs':'1'}}"));
        registry.patch(configMapTarget, "{'data':{'ours':'1'},'bogus':1}");

        assertThat(registry.warnings()).containsExactly("unknown field \"bogus\"");
    }

    private long deploymentGeneration() {
        return Meta.of(Objects.requireNonNull(registry.get(deploymentTarget))).generation();
    }

    private static String deploymentJson(int replicas, String image) {
        return "{'metadata':{'name':'web'},'spec':{'replicas':" + replicas + ",'selector':{'matchLabels':{'a':'b'}},"
                + "'template':{'metadata':{'labels':{'a':'b'}},'spec':{'containers':[{'name':'c','image':'" + image
                + "'}]}}}}";
    }

    private static AbstractThrowableAssert<?, ?> assertRejected(ThrowingCallable write, Reason reason) {
        return assertThatThrownBy(write)
                .isInstanceOfSatisfying(
                        ApiException.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(reason));
    }
}
