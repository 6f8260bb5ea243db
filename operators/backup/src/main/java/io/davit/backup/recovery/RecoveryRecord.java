package io.davit.backup.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.recovery.StoredPlan.Action;
import io.davit.backup.recovery.StoredPlan.Step;
import io.davit.locations.BackupException;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunId;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps the {@linkplain StoredPlan plan} of a Backup's recovery in a ConfigMap, from before its first change. */
public final class RecoveryRecord {

    private static final String PLAN_KEY = "plan.json";

    /** Earlier releases kept one ConfigMap for each run there. They are only read. */
    private static final String LEGACY_NAMESPACE = "kube-system";

    private static final String LEGACY_KEY = "state.json";
    private static final String LEGACY_APPROVED = "approved";
    private static final String LEGACY_RESTORED = "restored into ";

    private final ClusterClient api;
    private final String backup;
    private final String cluster;
    private final Optional<ConfigMap> untrusted;
    private ConfigMap configMap;
    private @Nullable StoredPlan plan;

    /**
     * Reads the record of a Backup.
     *
     * @param namespaces where a record is trusted; a new one is created in the first
     * @param runs the Backup's runs
     */
    public RecoveryRecord(ClusterClient api, String backup, List<String> namespaces, List<RunId> runs) {
        this.api = api;
        this.backup = backup;
        this.cluster = uidOfNamespace(LEGACY_NAMESPACE).orElseThrow();
        String name = "davit-recovery-plan-" + Recovery.shortHash(backup);
        List<ConfigMap> found = api.list("/api/v1/configmaps?fieldSelector=metadata.name%3D" + name, ConfigMap.class);
        Optional<ConfigMap> own = found.stream()
                .filter(each -> namespaces.contains(each.getMetadata().getNamespace()))
                .sorted(Comparator.comparing(
                        each -> namespaces.indexOf(each.getMetadata().getNamespace())))
                .filter(each -> cluster.equals(parse(each).cluster()))
                .findFirst();
        this.untrusted = found.stream()
                .filter(each -> own.isEmpty()
                        && each.getData().getOrDefault(PLAN_KEY, "").contains(cluster))
                .findFirst();
        this.configMap = own.or(() -> api.get(ConfigMap.class, namespaces.getFirst(), name))
                .orElseGet(() -> new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(namespaces.getFirst())
                        .withName(name)
                        .endMetadata()
                        .build());
        this.plan = own.map(this::parse).or(() -> readLegacy(runs)).orElse(null);
    }

    /** Fails if another namespace seems to hold the record. A tenant may have written that, so only the user can choose it. */
    public void requireNoneElsewhere() {
        untrusted.ifPresent(other -> {
            throw new BackupException(
                    "Conflict",
                    "%s claims to record an earlier attempt: if you stored it there, add --restore-namespace %s; otherwise add --restore-namespace %s"
                            .formatted(
                                    Resources.describe(other),
                                    other.getMetadata().getNamespace(),
                                    configMap.getMetadata().getNamespace()));
        });
    }

    /** Returns the run of the last attempt. */
    public Optional<RunId> lastRun() {
        return Optional.ofNullable(plan).map(stored -> new RunId(backup, stored.run()));
    }

    /** Returns the run of the last attempt, unless all namespaces that it recovered have been lost again. */
    public Optional<RunId> runToContinue() {
        Map<String, String> recovered = plan == null ? Map.of() : plan.namespaces();
        return lastRun()
                .filter(_ -> recovered.isEmpty()
                        || recovered.entrySet().stream()
                                .anyMatch(each -> uidOfNamespace(each.getKey()).equals(Optional.of(each.getValue()))));
    }

    public String describe() {
        return Resources.describe(configMap);
    }

    /** Returns the step that the last attempt stored for the data of this run. */
    Optional<Step> step(RunId run, DataPath path) {
        return planOf(run).map(stored -> stored.steps().get(path.toString()));
    }

    Optional<RecoveryRequest> request(RunId run) {
        return runToContinue().flatMap(_ -> planOf(run)).map(StoredPlan::request);
    }

    int attempts() {
        return plan == null ? 0 : plan.attempts();
    }

    boolean wasStartedWith(Approval approval) {
        return plan != null && approval.toString().equals(plan.approval());
    }

    /** Returns the workloads that any attempt has stopped, also for another run. */
    Set<String> stopped() {
        return plan == null ? Set.of() : plan.stopped();
    }

    Set<String> stoppedNamespaces() {
        return stopped().stream()
                .map(workload -> workload.substring(workload.indexOf(' ') + 1, workload.indexOf('/')))
                .collect(Collectors.toSet());
    }

    /** Checks that the cluster would accept the record. */
    void requireWritable() {
        ObjectMeta metadata = configMap.getMetadata();
        DryRuns.apply(
                api,
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(metadata.getNamespace())
                        .withName(metadata.getName())
                        .endMetadata()
                        .addToData(PLAN_KEY, "{}")
                        .build(),
                "; choose another namespace with --restore-namespace");
    }

    /** Stores the plan of an attempt. It keeps the steps of this run that the attempt does not cover. */
    void begin(
            RunId run,
            RecoveryRequest request,
            Map<DataPath, Step> steps,
            Collection<String> stopping,
            @Nullable Approval approval) {
        Map<String, Step> all = new TreeMap<>(planOf(run).map(StoredPlan::steps).orElse(Map.of()));
        steps.forEach((path, step) -> all.put(path.toString(), step));
        Set<String> stopped = new TreeSet<>(stopped());
        stopped.addAll(stopping);
        Map<String, String> namespaces = runToContinue()
                .flatMap(_ -> planOf(run))
                .map(StoredPlan::namespaces)
                .orElse(Map.of());
        save(new StoredPlan(
                cluster,
                run.name(),
                request,
                namespaces,
                all,
                stopped,
                attempts() + 1,
                approval == null ? null : approval.toString()));
    }

    /** Records the namespaces that exist by now. */
    void markRecoveredInto(Collection<String> names) {
        StoredPlan stored = Optional.ofNullable(plan).orElseThrow();
        Map<String, String> namespaces = new TreeMap<>(stored.namespaces());
        api.list(Namespace.class, null)
                .map(Namespace::getMetadata)
                .filter(each -> names.contains(each.getName()))
                .forEach(each -> namespaces.put(each.getName(), each.getUid()));
        save(stored.withProgress(namespaces, stored.steps()));
    }

    /** Changes one step of the last attempt. */
    void update(DataPath path, Step step) {
        StoredPlan stored = Optional.ofNullable(plan).orElseThrow();
        Map<String, Step> steps = new TreeMap<>(stored.steps());
        steps.put(path.toString(), step);
        save(stored.withProgress(stored.namespaces(), steps));
    }

    /** Returns the volumes that the last attempt was allowed to write. */
    List<DataPath> approvedVolumes(RunId run) {
        return planOf(run).stream()
                .flatMap(stored -> stored.steps().entrySet().stream())
                .filter(each -> each.getValue().action() != Action.Keep)
                .flatMap(each -> DataPath.parse(each.getKey()).stream())
                .filter(DataPath::isVolume)
                .toList();
    }

    private Optional<StoredPlan> planOf(RunId run) {
        return Optional.ofNullable(plan).filter(stored -> stored.run().equals(run.name()));
    }

    /** The resource version makes the second of two concurrent attempts fail. */
    private void save(StoredPlan next) {
        if (next.equals(plan) && configMap.getMetadata().getUid() != null) {
            return;
        }
        ConfigMap desired = configMap
                .edit()
                .withData(Map.of(PLAN_KEY, api.toTree(next).toString()))
                .build();
        configMap = desired.getMetadata().getUid() == null ? api.create(desired) : api.update(desired);
        plan = next;
    }

    private StoredPlan parse(ConfigMap record) {
        try {
            return api.fromTree(
                    ObjectJson.read(
                            PLAN_KEY,
                            record.getData().getOrDefault(PLAN_KEY, "").getBytes(UTF_8)),
                    StoredPlan.class);
        } catch (RuntimeException e) {
            throw new BackupException(
                    "Unreadable",
                    "%s is not a recovery's plan: delete it, and name the run that earlier attempts used"
                            .formatted(Resources.describe(record)),
                    e);
        }
    }

    private Optional<StoredPlan> readLegacy(List<RunId> runs) {
        Map<String, RunId> runsByRecord =
                runs.stream().collect(Collectors.toMap(Recovery::nameFor, Function.identity(), (first, _) -> first));
        return api
                .list("/api/v1/namespaces/%s/configmaps".formatted(LEGACY_NAMESPACE), PartialObjectMetadata.class)
                .stream()
                .map(PartialObjectMetadata::getMetadata)
                .filter(each -> runsByRecord.containsKey(each.getName()))
                .max(Comparator.comparing(ObjectMeta::getCreationTimestamp))
                .flatMap(each -> api.get(ConfigMap.class, LEGACY_NAMESPACE, each.getName()))
                .flatMap(record -> Optional.ofNullable(
                                runsByRecord.get(record.getMetadata().getName()))
                        .map(run -> fromLegacy(run, record)));
    }

    private StoredPlan fromLegacy(RunId run, ConfigMap record) {
        Map<String, Step> steps = new TreeMap<>();
        ObjectJson.read(
                        LEGACY_KEY,
                        record.getData().getOrDefault(LEGACY_KEY, "{}").getBytes(UTF_8))
                .properties()
                .forEach(each -> {
                    String state = each.getValue().asText();
                    if (state.equals(LEGACY_APPROVED)) {
                        steps.put(each.getKey(), new Step(Action.Overwrite, ""));
                    } else if (state.startsWith(LEGACY_RESTORED)) {
                        steps.put(each.getKey(), new Step(Action.Done, state.substring(LEGACY_RESTORED.length())));
                    }
                });
        return new StoredPlan(cluster, run.name(), null, Map.of(), steps, Set.of(), 0, null);
    }

    private Optional<String> uidOfNamespace(String name) {
        return api.get(Namespace.class, null, name)
                .map(namespace -> namespace.getMetadata().getUid());
    }
}
