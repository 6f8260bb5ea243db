package io.davit.test.controllers.generated;

import io.davit.operator.Disruption;
import io.davit.operator.Ref;
import io.davit.operator.Resources;
import io.davit.operator.Selection;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.schedule.Platform;
import io.davit.operator.runtime.status.Readiness;
import io.davit.test.lifecycle.ManagedSystems;
import io.davit.test.lifecycle.Scenario;
import io.davit.test.lifecycle.SimulatedTarget;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.TCPSocketAction;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;

/**
 * The bodies of the generated methods, and the systems that they manage. Each result is a function of the
 * spec, of that system and of the arguments, so a correct runtime always reaches the same state.
 */
public final class Bodies {

    static final String GIVEN_SECRET = "given";
    static final String RESOURCE_NAME = "a";

    /**
     * A release changes every object, and renames some ConfigMaps.
     *
     * @param badImage the method whose image cannot be pulled, or empty
     */
    record Release(String name, String badImage) {
        static final Release FIRST = new Release("1", "");
    }

    private static volatile Release release = Release.FIRST;
    private static volatile Platform platform = Platform.SYSTEM;

    /** The method that has created each account, by its ID. */
    private final Map<String, String> accounts = new ConcurrentHashMap<>();

    private final FakeSystems systems = new FakeSystems(accounts);
    private final AtomicBoolean degraded = new AtomicBoolean();

    static void install(Release next) {
        release = next;
    }

    static String releaseName() {
        return release.name();
    }

    /** Returns an instance of a generated class, for a new process. */
    Object newOperator(Class<?> type, Platform processPlatform) {
        platform = processPlatform;
        Object operator = BeanUtils.instantiateClass(type);
        new DirectFieldAccessor(operator).setPropertyValue("bodies", this);
        return operator;
    }

    ManagedSystems systems() {
        return systems;
    }

    void setDegraded(boolean value) {
        degraded.set(value);
    }

    public ConfigMap configMap(Call call) {
        String suffix = release.equals(Release.FIRST) || varies(call, 2) ? "" : "-" + release.name();
        return new ConfigMapBuilder()
                .withMetadata(metadata(call, suffix))
                .addToData(hasTypo(call) ? "not a key" : "value", call.value())
                .addToData("release", release.name())
                .build();
    }

    /** Takes an optional value that has no inputs, so the spec alone says whether it is empty. */
    public ConfigMap login(Call call) {
        if (call.spec().extra() && call.lacksArgument()) {
            systems.reject(call, "has taken an unknown value for none");
        }
        return configMap(call);
    }

    public Ref<ConfigMap> feed(Call call) {
        return Ref.to(Scenario.BUSY_CONFIG_MAP);
    }

    public ConfigMap mirror(Call call) {
        ConfigMapBuilder mirror = configMap(call).edit();
        call.all(ConfigMap.class).forEach(feed -> mirror.addToData(feed.getData()));
        return mirror.build();
    }

    public Service service(Call call) {
        return new ServiceBuilder()
                .withMetadata(metadata(call, ""))
                .withNewSpec()
                .withClusterIP("None")
                .addToSelector(Scenario.RELEASE_ANNOTATION, release.name())
                .addToSelector("value", call.value().replace(':', '-'))
                .endSpec()
                .build();
    }

    public Secret password(Call call) {
        String password = call.all(Secret.class)
                .filter(secret -> Resources.name(secret).equals(call.name()))
                .map(secret -> Resources.text(secret, "value"))
                .findFirst()
                .orElseGet(() -> platform.randomUuid());
        return secret(call, "", password);
    }

    public Optional<Secret> optionalSecret(Call call) {
        return call.spec().extra() && !call.lacksArgument()
                ? Optional.of(secret(call, "", call.value()))
                : Optional.empty();
    }

    public List<Secret> secrets(Call call) {
        return perReplica(call, suffix -> secret(call, suffix, call.value()));
    }

    public List<PersistentVolumeClaim> claims(Call call) {
        return perReplica(call, suffix -> claim(metadata(call, suffix)));
    }

    public List<HasMetadata> mixed(Call call) {
        return Stream.<HasMetadata>concat(Stream.of(configMap(call)), optionalSecret(call).stream())
                .toList();
    }

    public Secret partial(Call call) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName(GIVEN_SECRET)
                .addToAnnotations("example.com/" + call.name(), call.value())
                .endMetadata()
                .build();
    }

    public Job job(Call call) {
        PodTemplateSpec template = template(call, "");
        template.getSpec().setRestartPolicy("Never");
        template.getSpec().getContainers().getFirst().setReadinessProbe(null);
        return new JobBuilder().withNewSpec().withTemplate(template).endSpec().build();
    }

    public Pod pod(Call call) {
        return pod(call, "");
    }

    public List<Pod> pods(Call call) {
        return perReplica(call, suffix -> pod(call, suffix));
    }

    /** Some specs stop it, and others leave its size to an autoscaler. */
    public Deployment deployment(Call call) {
        Deployment deployment = deployment(call, "");
        if (call.spec().version().equals("2")) {
            deployment.getSpec().setReplicas(null);
        } else {
            deployment.getSpec().setReplicas(call.spec().extra() || hasBadImage(call) ? 2 : 0);
        }
        return deployment;
    }

    public List<Deployment> deployments(Call call) {
        return perReplica(call, suffix -> deployment(call, suffix));
    }

    public StatefulSet statefulSet(Call call) {
        return new StatefulSetBuilder()
                .withMetadata(metadata(call, ""))
                .withNewSpec()
                .withReplicas(call.spec().replicas())
                .withSelector(new LabelSelector(null, labels(call.name())))
                .withTemplate(template(call, ""))
                .withNewPersistentVolumeClaimRetentionPolicy("Retain", varies(call, 4) ? "Retain" : "Delete")
                .withVolumeClaimTemplates(
                        claim(new ObjectMetaBuilder().withName("data").build()))
                .endSpec()
                .build();
    }

    /** The method is named after that of its StatefulSet. */
    public PodDisruptionBudget budget(Call call) {
        return new PodDisruptionBudgetBuilder()
                .withNewSpec()
                .withMaxUnavailable(new IntOrString(1))
                .withSelector(new LabelSelector(null, labels(call.name().replace("budget", ""))))
                .endSpec()
                .build();
    }

    /** Falls back on the name of a Secret that does not exist, while an argument is unknown. */
    public Ref<Secret> reference(Call call) {
        return Ref.to(call.lacksArgument() && call.spec().extra() ? "fallback" : GIVEN_SECRET);
    }

    public Optional<Ref<Secret>> optionalReference(Call call) {
        return call.spec().extra() ? Optional.of(reference(call)) : Optional.empty();
    }

    public List<Ref<Secret>> references(Call call) {
        return optionalReference(call).stream().toList();
    }

    public Selection<Pod> selection(Call call) {
        return Selection.labelled("example.com/sample", Resources.name(call.sample()));
    }

    public Selection<Pod> referrers(Call call) {
        return Selection.referringTo(
                call.sample(), pod -> pod.getMetadata().getLabels().get("example.com/sample"));
    }

    public Optional<String> optionalValue(Call call) {
        return call.spec().extra() && !call.lacksArgument() ? Optional.of(call.value()) : Optional.empty();
    }

    public List<String> values(Call call) {
        return perReplica(call, suffix -> call.value() + suffix);
    }

    public String observation(Call call) {
        return degraded.get() ? "degraded" : "healthy";
    }

    public String value(Call call) {
        return call.value();
    }

    public String target(Call call) {
        return Objects.requireNonNullElse(call.spec().region(), SimulatedTarget.FIRST.targetName());
    }

    public String account(Call call) {
        return call.value() + Call.ID_SEPARATOR + systems.openAccount(call);
    }

    public void cleanup(Call call) {
        systems.closeAccount(call);
    }

    public void join(Call call) {
        systems.join(call);
    }

    /** Some guards let their first member go last, as for a leader. */
    public void guard(Call call) {
        boolean first =
                Resources.name((HasMetadata) call.arguments().getFirst()).endsWith("-0");
        if (first && varies(call, 2) && call.all(Disruption.class).anyMatch(Disruption::othersEligible)) {
            throw new Waiting("LeaderLast", "the other members go first");
        }
        systems.disrupt(call);
    }

    public boolean ready(Call call) {
        return call.arguments().getFirst() instanceof HasMetadata object
                ? Readiness.notReadyReason(object).isEmpty()
                : call.arguments().contains("healthy");
    }

    public Sample.Status status(Call call) {
        return new Sample.Status(call.value());
    }

    public Condition condition(Call call) {
        return new ConditionBuilder()
                .withType("Extra")
                .withStatus(call.spec().extra() ? "True" : "False")
                .withReason("Spec")
                .withMessage("")
                .build();
    }

    public void check(Call call) {
        if (hasTypo(call)) {
            throw new Stalled("Typo", "the spec has a typo");
        }
    }

    public Sample.Spec defaults(Call call) {
        return call.spec();
    }

    /** Waits while a workload among the arguments has no ready pod. */
    public void useMember(Call call) {
        boolean down = Stream.concat(
                        call.all(StatefulSet.class).map(it -> it.getStatus().getReadyReplicas()),
                        call.all(Deployment.class)
                                .filter(it -> it.getSpec().getReplicas() != 0)
                                .map(it -> it.getStatus().getReadyReplicas()))
                .anyMatch(ready -> ready == null || ready == 0);
        if (down) {
            throw new Waiting("NoMember", "no member is ready");
        }
    }

    public void act(Call call) {
        systems.useAccounts(call);
    }

    public void migrate(Call call) {
        systems.migrateAccounts(call);
    }

    public void query(Call call) {
        systems.queryAccounts(call);
    }

    public void nothing(Call call) {}

    private static boolean hasBadImage(Call call) {
        return call.method().equals(call.spec().badImage()) || call.method().equals(release.badImage());
    }

    private static boolean hasTypo(Call call) {
        return call.method().equals(call.spec().typo());
    }

    /** Returns true for one in so many method names. */
    private static boolean varies(Call call, int among) {
        return call.method().hashCode() % among == 0;
    }

    private static <T> List<T> perReplica(Call call, Function<String, T> object) {
        return IntStream.range(0, call.spec().replicas())
                .mapToObj(index -> object.apply("-" + index))
                .toList();
    }

    private static ObjectMeta metadata(Call call, String suffix) {
        return new ObjectMetaBuilder()
                .withName(call.name() + suffix)
                .addToAnnotations(Call.VALUE_ANNOTATION, call.value())
                .addToAnnotations(serial(call))
                .addToAnnotations(Scenario.RELEASE_ANNOTATION, release.name())
                .build();
    }

    private static Map<String, String> serial(Call call) {
        return call.all(Secret.class)
                .filter(secret -> Resources.name(secret).equals(GIVEN_SECRET))
                .findFirst()
                .map(secret ->
                        Map.of(Scenario.SERIAL_ANNOTATION, secret.getData().getOrDefault("serial", "")))
                .orElse(Map.of());
    }

    private static Map<String, String> labels(String workload) {
        return Map.of("example.com/workload", workload);
    }

    private static Secret secret(Call call, String suffix, String value) {
        return new SecretBuilder()
                .withMetadata(metadata(call, suffix))
                .addToStringData("value", value)
                .build();
    }

    private static PersistentVolumeClaim claim(ObjectMeta metadata) {
        return new PersistentVolumeClaimBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", new Quantity("1Gi"))
                .endResources()
                .endSpec()
                .build();
    }

    /** Mounts the PVCs among the arguments that have its ordinal. */
    private static Pod pod(Call call, String suffix) {
        PodTemplateSpec template = template(call, suffix);
        PodBuilder pod = new PodBuilder()
                .withMetadata(metadata(call, suffix))
                .editMetadata()
                .withLabels(template.getMetadata().getLabels())
                .endMetadata()
                .withSpec(template.getSpec());
        call.all(PersistentVolumeClaim.class)
                .map(Resources::name)
                .filter(claim -> !suffix.isEmpty() && claim.endsWith(suffix))
                .forEach(claim -> pod.editSpec()
                        .addNewVolume()
                        .withName(claim)
                        .withNewPersistentVolumeClaim(claim, false)
                        .endVolume()
                        .endSpec());
        return pod.build();
    }

    private static Deployment deployment(Call call, String suffix) {
        return new DeploymentBuilder()
                .withMetadata(metadata(call, suffix))
                .withNewSpec()
                .withReplicas(1)
                .withSelector(new LabelSelector(null, labels(call.name() + suffix)))
                .withTemplate(template(call, suffix))
                .endSpec()
                .build();
    }

    private static PodTemplateSpec template(Call call, String suffix) {
        String registry = hasBadImage(call) ? "registry.invalid/" : "";
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .addToLabels(labels(call.name() + suffix))
                .addToLabels(Scenario.RELEASE_ANNOTATION, release.name())
                .addToLabels("example.com/sample", Resources.name(call.sample()))
                .addToAnnotations("simulated.davit.io/ready-after", varies(call, 3) ? "3s" : "0s")
                .endMetadata()
                .withNewSpec()
                .withAutomountServiceAccountToken(false)
                .addNewContainer()
                .withName("main")
                .withImage(hasTypo(call) ? "" : registry + "app:" + call.spec().version())
                .addToEnv(new EnvVar("VALUE", call.value(), null), new EnvVar("RELEASE", release.name(), null))
                .addToEnv(new EnvVar("SERIAL", serial(call).toString(), null))
                .withNewReadinessProbe()
                .withTcpSocket(new TCPSocketAction(null, new IntOrString(80)))
                .withPeriodSeconds(1)
                .withFailureThreshold(1)
                .endReadinessProbe()
                .endContainer()
                .endSpec()
                .build();
    }
}
