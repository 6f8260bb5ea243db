package io.davit.operator.runtime.reconcile.dependent;

import static io.davit.operator.runtime.reconcile.TestObjects.dependent;
import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static io.davit.operator.runtime.reconcile.TestObjects.resource;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.HomeOwnershipMetadata;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code deletion-and-finalizers.md}, and "Deletion requires proof of ownership" in {@code guarantees.md}. */
class DeletionPlannerTest {

    @Operator(name = "sites")
    interface Sites {

        @Desired
        Optional<ConfigMap> config(Item item);

        @Desired(keep = true)
        Optional<Secret> password(Item item);

        @Desired(anyNamespace = true)
        List<ServiceAccount> accounts(Item item, List<ServiceAccount> accounts);

        @Desired
        Service service(Item item, Optional<ConfigMap> config);

        @Desired
        Deployment server(Item item, Service service);

        @Desired
        StatefulSet members(Item item);

        @Desired
        HorizontalPodAutoscaler autoscaler(Item item);

        @BeforeDisruption("members")
        void guard(Item item, Pod pod);
    }

    private static final OperatorPlan PLAN = OperatorPlan.of(Sites.class);
    private static final DeletionPlanner PLANNER =
            new DeletionPlanner(PLAN, new HomeOwnershipMetadata("sites", Kind.of(Item.class)));
    private static final String TERMINATING = "metadata: {deletionTimestamp: '2026-01-01T12:00:00Z'}";

    private final Item owner = resource();
    private final StepScope scope = new StepScope(owner, Instant.EPOCH, step -> List.of());
    private final ConfigMap config = dependent(ConfigMap.class, "config", "", "");
    private final Service service = dependent(Service.class, "service", "", "");
    private final Deployment server = dependent(Deployment.class, "server", "", "");

    @Test
    void prunesWhatIsNoLongerReturnedInReverseDependencyOrder() {
        returned("config", Permit.DELETE);
        returned("service", Permit.DELETE, service);
        returned("server", Permit.DELETE);

        assertThat(PLANNER.prune(owner, scope, List.of(config, service, server)))
                .containsExactly(
                        new Deletion("server", server, "server no longer returns it"),
                        new Deletion("config", config, "config no longer returns it"));
    }

    @ParameterizedTest
    @CsvSource({"DELETE, 2", "UPDATE, 0", "CREATE, 0"})
    void guessPrunesNeitherItsOwnObjectsNorThoseOfAFormerName(Permit permit, int deletions) {
        returned("config", permit);

        assertThat(pruned(config, dependent(ConfigMap.class, "former", "former", "")))
                .hasSize(deletions);
    }

    @Test
    void prunesARetiredKindWithoutWaitingForOtherMethods() {
        Pod retired = dependent(Pod.class, "retired", "", "");

        assertThat(pruned(config, retired)).containsExactly(retired);
    }

    @Test
    void objectInAnotherVersionOfItsKindIsNotRetired() {
        HasMetadata older =
                dependent(io.fabric8.kubernetes.api.model.autoscaling.v1.HorizontalPodAutoscaler.class, "hpa", "", "");

        assertThat(PLANNER.findStep(older)).contains(PLAN.step("autoscaler"));
    }

    @Test
    void deletesNothingThatIsKeptOrTerminatingOrHasAnotherOwner() {
        returned("config", Permit.DELETE);
        returned("password", Permit.DELETE);
        ConfigMap foreign = dependent(ConfigMap.class, "foreign", "", "");
        foreign.getMetadata().getOwnerReferences().getFirst().setUid("2");
        List<HasMetadata> objects = List.of(
                config,
                foreign,
                dependent(Secret.class, "password", "", ""),
                dependent(ConfigMap.class, "kept", "former", "metadata: {annotations: {sites/keep: 'true'}}"),
                dependent(ConfigMap.class, "terminating", "", TERMINATING));

        assertThat(PLANNER.prune(owner, scope, objects)).map(Deletion::object).containsExactly(config);
        assertThat(PLANNER.all(owner, objects)).map(Deletion::object).containsExactly(config);
    }

    @Test
    void prunesNoObjectThatTheMethodHasNotReceivedAsItsPreviousResult() {
        returned("accounts", Permit.DELETE);
        ServiceAccount received = dependent(ServiceAccount.class, "received", "", "");

        assertThat(pruned(received, inOtherNamespace(""))).containsExactly(received);
    }

    @Test
    void leavesOwnedObjectsToGarbageCollection() {
        ServiceAccount unowned = inOtherNamespace("");

        assertThat(PLANNER.all(null, List.of(config, unowned)))
                .map(Deletion::object)
                .containsExactly(unowned);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # consumer | permit | mounts its volumes | updated pods | may be deleted
        server     | DELETE | false              | 1            | [data, config, login, account]
        server     | DELETE | true               | 1            | [config, login, account]
        server     | UPDATE | true               | 1            | [login, account]
        server     | DELETE | false              | 0            | [config, login, account]
        members    | DELETE | true               | 1            | [login, account]
        members    | DELETE | false              | 0            | []
        """)
    void claimOutlivesItsPodsAndOtherObjectsOutliveThoseThatWait(
            String method, Permit permit, boolean mounts, int updated, String expected) {
        returned(method, permit);
        String volumes = mounts ? "{persistentVolumeClaim: {claimName: data}}, {configMap: {name: config}}" : "";
        HasMetadata consumer = dependent(
                PLAN.step(method).kinds().getFirst(),
                method,
                "",
                "spec: {template: {spec: {volumes: [%s]}}}, status: {replicas: 1, updatedReplicas: %d}"
                        .formatted(volumes, updated));
        List<Deletion> planned = Stream.<HasMetadata>of(
                        object(PersistentVolumeClaim.class, "data"),
                        config,
                        object(Secret.class, "login"),
                        object(ServiceAccount.class, "account"))
                .map(object -> new Deletion("test", object, ""))
                .toList();

        assertThat(PLANNER.withoutUsedObjects(planned, scope, List.of(consumer)).stream()
                        .map(deletion -> Resources.name(deletion.object()))
                        .toList())
                .hasToString(expected);
    }

    @Test
    void teardownDeletesAnObjectOnlyWhenAllThatDependOnItAreGone() {
        Deployment terminating = dependent(Deployment.class, "server", "", TERMINATING);

        assertThat(nextInTeardown(config, service, server)).containsExactly(server);
        assertThat(nextInTeardown(config, terminating)).containsExactly(terminating);
        assertThat(nextInTeardown(config, service)).containsExactly(service);
        assertThat(nextInTeardown(config, dependent(Secret.class, "password", "", "")))
                .containsExactly(config);
    }

    @Test
    void teardownOfOrphansDeletesOnlyObjectsInOtherNamespaces() {
        owner.getMetadata().setFinalizers(List.of("orphan"));
        ServiceAccount unowned = inOtherNamespace("");

        assertThat(nextInTeardown(config, unowned)).containsExactly(unowned);
    }

    @Test
    void teardownDoesNotWaitForAnObjectThatAnotherTenantMayHaveForged() {
        assertThat(nextInTeardown(config, inOtherNamespace(TERMINATING))).containsExactly(config);
    }

    /** Returns an object that names the resource, but does not prove its UID. */
    private static ServiceAccount inOtherNamespace(String fields) {
        ServiceAccount account = object(ServiceAccount.class, "remote", fields);
        account.getMetadata().setNamespace("other");
        account.getMetadata()
                .setAnnotations(Map.of("sites/resource", "shop/main", "sites/origin", "main/other/remote"));
        return account;
    }

    private void returned(String method, Permit permit, HasMetadata... objects) {
        scope.put(PLAN.step(method), new StepResult.Objects(List.of(objects), permit));
    }

    private List<HasMetadata> pruned(HasMetadata... dependents) {
        return PLANNER.prune(owner, scope, List.of(dependents)).stream()
                .map(Deletion::object)
                .toList();
    }

    private List<HasMetadata> nextInTeardown(HasMetadata... dependents) {
        List<? extends HasMetadata> remaining = PLANNER.remainingInTeardown(owner, List.of(dependents));
        return List.copyOf(PLANNER.nextInTeardown(remaining, PLANNER.dependenciesOf(remaining)));
    }
}
