package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.RestartOnChange;
import io.davit.operator.Template;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.preview.PreviewReport;
import io.davit.operator.runtime.reconcile.preview.OperatorPreview;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.reconcile.startup.OperatorFactory;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A label moves a resource between the operator and a former implementation, whose part the test plays. */
@Tag("slow")
class TakeoverTest {

    @Operator(
            name = "sites",
            selector = "!former",
            formerFieldManagers = {"another", "reconciler"})
    record Sites(String color) {
        @Related
        Ref<Secret> db(Site site) {
            return Ref.to("db");
        }

        @Desired
        Secret login(Site site, Optional<Secret> login) {
            return secret(login.map(it -> Resources.text(it, "password")).orElse("generated"));
        }

        @Desired
        ConfigMap settings(Site site, Secret login) {
            return configMap(color);
        }

        @Desired(awaited = false)
        Deployment server(
                Site site,
                @RestartOnChange ConfigMap settings,
                @RestartOnChange Secret db,
                @RestartOnChange Secret login) {
            return deployment(site);
        }

        @Reported
        Site.Status status(Site site) {
            return new Site.Status(site.getSpec().note(), null);
        }
    }

    @Operator(name = "sites", selector = "!former", formerFieldManagers = "reconciler")
    record Migrations() {
        @Related
        Ref<Secret> db(Site site) {
            return Ref.to("db");
        }

        @Desired(once = true, awaited = false)
        Job migration(Site site, @RestartOnChange Secret db) {
            return job(site);
        }
    }

    @Operator(name = "sites", selector = "!former", formerFieldManagers = "reconciler")
    record Keepers() {
        @Desired(keep = true)
        Secret login(Site site, Optional<Secret> login) {
            return login.orElseGet(() -> secret("generated"));
        }
    }

    @Operator(name = "sites", selector = "!former", formerFieldManagers = "reconciler")
    record Servers() {
        @Related
        Ref<Secret> db(Site site) {
            return Ref.to("db");
        }

        @Desired
        Deployment server(Site site, @RestartOnChange Secret db) {
            return deployment(site);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @BeforeEach
    void createWithFormerImplementation() {
        namespace.create(Secret.class, "db", "stringData: {password: first}");
        namespace.createSite("a", 1);
        namespace.patch(Site.class, "a", "metadata: {labels: {former: 'yes'}}");
        applyAsFormer(secret("from-before"));
        applyAsFormer(configMap("blue"));
        applyAsFormer(formerDeployment());
    }

    @Test
    void keepsThePodTemplateUntilTheConfigurationChanges() {
        PodTemplateSpec before = template();

        takeOver("blue");
        assertThat(template()).isEqualTo(before);
        operator.start(new Sites("blue"));
        namespace.edit("a", "replicas: 2");
        operator.settle("a");
        assertThat(template()).isEqualTo(before);

        namespace.patch(Secret.class, "db", "stringData: {password: second}");
        operator.settle("a");
        assertThat(template().getMetadata().getAnnotations()).containsOnlyKeys("sites/checksum");
        assertThat(namespace.get(Deployment.class, "a").getMetadata().getAnnotations())
                .doesNotContainKey("sites/adopted-template");
    }

    @Test
    void noticesAChangeWhileTheOperatorWasDown() {
        takeOver("blue");
        operator.stop();
        namespace.patch(Secret.class, "db", "stringData: {password: second}");

        operator.start(new Sites("blue"));
        operator.settle("a");

        assertThat(template().getMetadata().getAnnotations()).containsOnlyKeys("sites/checksum");
    }

    @Test
    void dropsTheFormerAnnotationsWhenThePodsRestartAnyway() {
        takeOver("blue");

        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");

        assertThat(template().getMetadata().getAnnotations()).containsOnlyKeys("sites/checksum");
    }

    @Test
    void restartsThePodsIfTheTakeoverChangesTheirConfiguration() {
        takeOver("green");

        assertThat(template().getMetadata().getAnnotations()).containsOnlyKeys("sites/checksum");
    }

    @Test
    void restartsThePodsIfTheTakeoverCreatesTheirConfiguration() {
        namespace.delete(ConfigMap.class, "a");

        takeOver("blue");

        assertThat(template().getMetadata().getAnnotations()).containsOnlyKeys("sites/checksum");
    }

    @Test
    void keepsAJobThatRunsOnce() {
        applyAsFormer(job(namespace.get(Site.class, "a")));
        Job before = namespace.get(Job.class, "a");
        namespace.patch(Site.class, "a", "metadata: {labels: null}");

        operator.start(new Migrations());
        operator.reconcileOrRetry("a");
        operator.settle("a");

        Job after = namespace.get(Job.class, "a");
        assertThat(after.getMetadata().getAnnotations()).containsKey("sites/adopted-template");
        assertThat(after.getMetadata().getUid()).isEqualTo(before.getMetadata().getUid());
        assertThat(after.getSpec()).isEqualTo(before.getSpec());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void formerImplementationCanRemoveFieldsAfterTheWayBack(boolean formerIsFaster) {
        takeOver("blue");
        namespace.patch(Site.class, "a", "metadata: {labels: {former: 'yes'}}, spec: {note: second}");
        if (formerIsFaster) {
            applyAsFormer(formerDeployment());
            assertThat(variables()).containsExactlyInAnyOrder("first", "second");
        }

        operator.finish("a");
        applyAsFormer(formerDeployment());

        assertThat(variables()).containsExactly("second");
        assertThat(namespace.get(Site.class, "a").getMetadata().getManagedFields())
                .filteredOn(entry -> "status".equals(entry.getSubresource()))
                .extracting(entry -> entry.getManager())
                .containsExactly("another");
    }

    @ParameterizedTest
    @ValueSource(strings = {"both ran", "only the operator ran", "only the former ran"})
    void operatorCanRemoveFieldsAfterASecondTakeover(String meanwhile) {
        takeOver("blue");
        namespace.patch(Site.class, "a", "metadata: {labels: {former: 'yes'}}");
        if (!meanwhile.equals("only the former ran")) {
            operator.finish("a");
        }
        if (!meanwhile.equals("only the operator ran")) {
            applyAsFormer(formerDeployment());
        }
        PodTemplateSpec before = template();

        takeOver("blue");
        assertThat(template()).isEqualTo(before);
        namespace.edit("a", "note: second");
        operator.settle("a");

        assertThat(variables()).containsExactly("second");
    }

    @Test
    void keptObjectLosesItsOwnerReferenceAtEachTakeover() {
        operator.start(new Keepers());
        for (int takeover = 0; takeover < 2; takeover++) {
            applyAsFormer(secret("from-before"));
            namespace.patch(Site.class, "a", "metadata: {labels: null}");
            operator.reconcileOrRetry("a");
            operator.settle("a");
            assertThat(namespace.get(Secret.class, "a").getMetadata().getOwnerReferences())
                    .isEmpty();
            namespace.patch(Site.class, "a", "metadata: {labels: {former: 'yes'}}");
            operator.finish("a");
        }
    }

    @Test
    void aDeploymentStaysReadyThroughItsTakeover() {
        namespace.setAvailable("a", true);
        namespace.patch(Site.class, "a", "metadata: {labels: null}");

        operator.start(new Servers());
        operator.reconcileOrRetry("a");
        operator.settle("a");

        assertThat(namespace.get(Deployment.class, "a").getMetadata().getGeneration())
                .isEqualTo(3);
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void leavesFieldsToAProgramThatOnlySharesTheFormerName() {
        takeOver("blue");
        ConfigMap addition =
                Template.of("{metadata: {name: a}, data: {size: large}}").as(ConfigMap.class);
        namespace
                .client()
                .resource(addition)
                .inNamespace(namespace.name())
                .fieldManager("reconciler")
                .serverSideApply();

        assertThat(operator.settle("a")).containsExactly("changed Deployment a");

        assertThat(namespace.get(ConfigMap.class, "a").getData()).containsOnlyKeys("color", "size");
    }

    @Test
    void previewShowsWhatDependsOnAnAdoptedSecret() {
        assertThat(preview("green"))
                .containsSubsequence(
                        "change Secret a", "change ConfigMap a", "data.color: changed", "restart Deployment a")
                .doesNotContain("data.password: changed")
                .noneMatch(line -> line.startsWith("error") || line.startsWith("unknown"));
        assertThat(namespace.get(Secret.class, "a").getMetadata().getLabels()).isEmpty();
    }

    @Test
    void previewShowsNoRestartForTheSamePods() {
        assertThat(preview("blue")).contains("change Deployment a").noneMatch(line -> line.startsWith("spec."));
    }

    @Test
    void previewShowsTheFormerFieldsThatATakeoverRemoves() {
        Deployment former = formerDeployment();
        former.getSpec().setRevisionHistoryLimit(3);
        former.getSpec().getTemplate().getSpec().setNodeSelector(Map.of("disk", "ssd", "zone", "a"));
        former.getSpec().getTemplate().getSpec().setHostname("fixed");
        applyAsFormer(former);

        assertThat(preview("blue"))
                .contains("restart Deployment a")
                .filteredOn(line -> line.startsWith("spec."))
                .containsExactly(
                        "spec.revisionHistoryLimit: 3 -> 10",
                        "spec.template.spec.hostname: removed",
                        "spec.template.spec.nodeSelector.zone: removed");
    }

    private void takeOver(String color) {
        namespace.patch(Site.class, "a", "metadata: {labels: null}");
        operator.start(new Sites(color));
        // The adoptions of the Secret and of the Deployment each start the reconciliation over.
        operator.reconcileOrRetry("a");
        operator.reconcileOrRetry("a");
        operator.settle("a");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    private List<String> preview(String color) {
        namespace.patch(Site.class, "a", "metadata: {labels: null}");
        List<String> lines = new ArrayList<>();
        try (OperatorPreview preview = OperatorFactory.newPreview(
                OperatorPlan.of(Sites.class),
                new Sites(color),
                namespace.newApiClient(),
                Set.of(namespace.name()),
                namespace.name() + "/key",
                ObjectSettings.NONE,
                new OperatorClock(Clock.systemUTC()))) {
            preview.run(Duration.ofSeconds(30), "", new PreviewReport(lines::add));
        }
        return lines.stream()
                .map(line -> namespace.withoutName(line).strip().replaceAll(" +", " "))
                .toList();
    }

    private void applyAsFormer(HasMetadata object) {
        object.setMetadata(new ObjectMetaBuilder()
                .withName("a")
                .withNamespace(namespace.name())
                .build());
        object.addOwnerReference(namespace.get(Site.class, "a"));
        namespace
                .client()
                .resource(object)
                .fieldManager("reconciler")
                .forceConflicts()
                .serverSideApply();
    }

    private Deployment formerDeployment() {
        Deployment deployment = deployment(namespace.get(Site.class, "a"));
        deployment.getSpec().getTemplate().getMetadata().setAnnotations(Map.of("example.com/hash", "1f3a"));
        return deployment;
    }

    private PodTemplateSpec template() {
        return namespace.get(Deployment.class, "a").getSpec().getTemplate();
    }

    private List<String> variables() {
        return template().getSpec().getContainers().getFirst().getEnv().stream()
                .map(EnvVar::getName)
                .toList();
    }

    private static Deployment deployment(Site site) {
        Deployment deployment = site.workload(Deployment.class, "nodeSelector: {disk: ssd}");
        deployment
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .setEnv(List.of(new EnvVar(site.getSpec().note(), "true", null)));
        return deployment;
    }

    private static Job job(Site site) {
        return Template.of("spec: {template: {spec: %s}}".formatted(site.podSpec("restartPolicy: Never")))
                .as(Job.class);
    }

    private static ConfigMap configMap(String color) {
        return new ConfigMapBuilder().addToData("color", color).build();
    }

    private static Secret secret(String password) {
        return new SecretBuilder().addToStringData("password", password).build();
    }
}
