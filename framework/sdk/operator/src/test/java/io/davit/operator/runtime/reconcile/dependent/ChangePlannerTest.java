package io.davit.operator.runtime.reconcile.dependent;

import static io.davit.operator.runtime.reconcile.TestObjects.API;
import static io.davit.operator.runtime.reconcile.TestObjects.dependent;
import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static io.davit.operator.runtime.reconcile.TestObjects.resource;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Template;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.DeletionLog;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.HomeOwnershipMetadata;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.event.SecretMask;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code dependent-objects.md}. The caches are never started, so they hold only what a test puts into them. */
class ChangePlannerTest {

    @Operator(name = "sites")
    static class Sites {

        UnaryOperator<List<ConfigMap>> pages = previous -> List.of();

        @Desired(recreate = true)
        List<ConfigMap> pages(Item item, List<ConfigMap> pages) {
            return this.pages.apply(pages);
        }

        @Desired
        Secret login(Item item, Optional<Secret> login) {
            return login.orElseGet(Secret::new);
        }

        @Desired("style")
        ConfigMap style(Item item) {
            return new ConfigMap();
        }

        @Desired("plain")
        StatefulSet plain(Item item) {
            return Template.of("spec: {replicas: 1}").as(StatefulSet.class);
        }

        @Desired("guarded")
        StatefulSet guarded(Item item) {
            return plain(item);
        }

        @BeforeDisruption("guarded")
        void guard(Item item, Pod pod) {}
    }

    private static final OperatorPlan PLAN = OperatorPlan.of(Sites.class);

    private final Sites sites = new Sites();
    private final Item owner = resource();
    private final DesiredRound round = DesiredRound.ungated();
    private final ChangePlanner planner = planner(sites);

    @Test
    void objectGetsTheNameOfTheResourceAndTheSuffixOfItsMethod() throws Exception {
        assertThat(call("style", Permit.DELETE).key()).isEqualTo(new Key("shop", "main-style"));
    }

    @Test
    void existingObjectKeepsANameThatIsTooLongForANewOne() throws Exception {
        String name = "a".repeat(50);
        owner.getMetadata().setName(name);
        StatefulSet existing = dependent(StatefulSet.class, name + "-plain", "plain", "");
        cache(existing);
        assertThat(call("plain", Permit.DELETE).key()).as("another resource's").isNotEqualTo(Key.of(existing));

        existing.getMetadata().getOwnerReferences().getFirst().setName(name);
        assertThat(call("plain", Permit.DELETE).key()).isEqualTo(Key.of(existing));
    }

    @Test
    void createsAMissingObject() throws Exception {
        assertThat(planner.plan(call("style", Permit.DELETE)))
                .isInstanceOfSatisfying(
                        Change.Apply.class,
                        apply -> assertThat(apply.plan().live()).isEmpty());
    }

    @Test
    void updatesAnObjectThatDiffers() throws Exception {
        cache(dependent(ConfigMap.class, "main-style", "style", ""));

        assertThat(planner.plan(call("style", Permit.DELETE)))
                .isInstanceOfSatisfying(
                        Change.Apply.class,
                        apply -> assertThat(apply.plan().isUpdate()).isTrue());
    }

    @Test
    void adoptsAnOrphanBeforeItUpdatesIt() throws Exception {
        cache(object(ConfigMap.class, "main-style", "metadata: {resourceVersion: '1', labels: {sites/part: style}}"));

        assertThat(planner.plan(call("style", Permit.DELETE))).isInstanceOf(Change.Adopt.class);
    }

    @Test
    void neitherAdoptsNorUpdatesTheObjectOfSomeoneElse() throws Exception {
        cache(object(ConfigMap.class, "main-style", "metadata: {resourceVersion: '1'}"));

        assertThat(planner.plan(call("style", Permit.DELETE)))
                .isInstanceOfSatisfying(
                        Change.Apply.class,
                        apply -> assertThat(apply.plan().isUpdate()).isFalse());
    }

    @Test
    void previousResultThatIsReturnedStaysAsItIs() throws Exception {
        ConfigMap live = cache(dependent(ConfigMap.class, "index", "", ""));
        sites.pages = previous -> previous;

        assertThat(planner.plan(call("pages", Permit.DELETE, live))).isEqualTo(new Change.None(live));
    }

    @Test
    void previousResultConsistsOfCopiesInTheOrderOfTheirNames() {
        ConfigMap about = object(ConfigMap.class, "about");
        ConfigMap index = object(ConfigMap.class, "index");

        List<?> previous = arguments("pages", Permit.DELETE, index, about).previousResult();

        assertThat(previous).isEqualTo(List.of(about, index));
        assertThat(previous.getFirst()).isNotSameAs(about);
    }

    @Test
    void valuesOfASecretInThePreviousResultAreMasked() {
        SecretMask.runWithNewMask(() -> {
            arguments("login", Permit.DELETE, object(Secret.class, "login", "data: {password: aHVudGVyMg==}"));

            assertThat(CredentialRedactor.redact("hunter2 is wrong")).isEqualTo("*** is wrong");
        });
    }

    @ParameterizedTest
    @CsvSource({"DELETE, true", "UPDATE, false"})
    void guessRecreatesNothing(Permit permit, boolean recreates) throws Exception {
        sites.pages = previous -> List.of(new ConfigMap());

        assertThat(call("pages", permit).settings().recreate()).isEqualTo(recreates);
    }

    @ParameterizedTest
    @CsvSource({"plain, DELETE, 1", "plain, UPDATE, 3", "guarded, UPDATE, 1"})
    void guessScalesDownNoPodsWithVolumesUnlessTheirProcedureDecides(String method, Permit permit, int replicas)
            throws Exception {
        cache(dependent(
                StatefulSet.class, "main-" + method, method, "spec: {replicas: 3, volumeClaimTemplates: [{}]}"));

        assertThat(((StatefulSet) call(method, permit).object()).getSpec().getReplicas())
                .isEqualTo(replicas);
    }

    @Test
    void rejectsTwoObjectsOfOneName() {
        sites.pages = previous -> List.of(new ConfigMap(), new ConfigMap());

        assertRejected("Sites.pages returned two objects named shop/main");
    }

    @Test
    void rejectsAnObjectThatAnotherMethodReturns() throws Exception {
        call("style", Permit.DELETE);
        sites.pages = previous -> List.of(object(ConfigMap.class, "main-style"));

        assertRejected("Sites.style and Sites.pages both return ConfigMap shop/main-style");
    }

    @Test
    void rejectsALiveObjectThatTheOperatorDoesNotManage() {
        sites.pages = previous -> List.of(API.observed(object(ConfigMap.class, "related"), "sites"));

        assertRejected("Sites.pages returned ConfigMap shop/related, which the operator does not manage");
    }

    @Test
    void rejectsAModifiedPreviousResult() {
        sites.pages = previous -> {
            previous.getFirst().setImmutable(true);
            return previous;
        };

        assertRejected("Sites.pages changed ConfigMap shop/index", object(ConfigMap.class, "index"));
    }

    private void assertRejected(String message, HasMetadata... previous) {
        assertThatThrownBy(() -> call("pages", Permit.DELETE, previous))
                .isInstanceOf(InvalidResultException.class)
                .hasMessageStartingWith(message);
    }

    private <T extends HasMetadata> T cache(T object) {
        planner.caches().cacheFor(Kind.of(object).type()).wrote(API.observed(object, "sites"));
        return object;
    }

    private DesiredObject<?> call(String method, Permit permit, HasMetadata... previous) throws Exception {
        StepScope scope = new StepScope(owner, Instant.EPOCH, step -> List.of());
        List<DesiredObject<?>> desired = planner.call(arguments(method, permit, previous), scope, owner, round);
        assertThat(desired).hasSize(1);
        return desired.getFirst();
    }

    private Arguments arguments(String method, Permit permit, HasMetadata... previous) {
        Step step = PLAN.step(method);
        List<Object> values = step.hasPreviousResultParameter() ? List.of(owner, List.of()) : List.of(owner);
        return planner.withPreviousResult(new Arguments(step, values, permit), List.of(previous));
    }

    private static ChangePlanner planner(Sites bean) {
        OwnershipMetadata metadata = new HomeOwnershipMetadata("sites", Kind.of(Item.class));
        Ownership ownership = new Ownership(API, metadata, Set.of());
        InformerFactory informers = new InformerFactory(API);
        return new ChangePlanner(
                PLAN,
                new MethodInvoker(Sites.class, PLAN.steps(), bean),
                API,
                metadata,
                ownership,
                new Applier(API, metadata, ownership, new DeletionLog((object, type, reason, message) -> {})),
                new DependentCaches(PLAN, metadata, informers, Set.of()),
                new OptionalKinds(PLAN, Location.HOME, API, informers, Stream.empty()),
                null);
    }
}
