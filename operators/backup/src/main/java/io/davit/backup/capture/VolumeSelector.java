package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.ResourceFilter;
import io.davit.backup.content.VolumeSnapshots;
import io.davit.crds.backup.Backup.Source;
import io.davit.crds.backup.Backup.Volume;
import io.davit.crds.backup.Backup.Volumes;
import io.davit.locations.BackupException;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the PVCs whose data one run backs up, and records why it omits the others. */
final class VolumeSelector {

    /** The annotation that excludes a PVC from discovery. */
    static final String EXCLUDE_ANNOTATION = "davit.io/exclude-volume-data";

    private static final String PVCS_RESOURCE = "persistentvolumeclaims";
    private static final Volumes DEFAULT_SETTINGS = new Volumes(null, null, null, DataMover.BUSYBOX_IMAGE, null, null);

    private final ClusterClient api;
    private final String backupNamespace;
    private final boolean locationAcceptsData;
    private final Map<DataPath, SelectedVolume> selectedVolumes = new LinkedHashMap<>();
    private final Map<DataPath, String> omittedVolumes = new LinkedHashMap<>();
    private final Map<DataPath, String> missingVolumes = new LinkedHashMap<>();
    private final Set<DataPath> unusableVolumes = new LinkedHashSet<>();

    /** The PVCs that a source has excluded, which no other source's default overrides. */
    private final Set<DataPath> excludedVolumes = new HashSet<>();

    private final Set<DataPath> coveredVolumes = new LinkedHashSet<>();
    private final Map<DataPath, DataPath> coveredByDefault = new LinkedHashMap<>();

    private final Map<DataPath, List<String>> claimNames = new HashMap<>();
    private final List<DumpCoverage> ambiguousDumps = new ArrayList<>();
    private final List<DataPath> locationVolumes = new ArrayList<>();

    /** False in a cluster that does not serve these kinds. */
    private boolean hasPodsOrPvcs;

    /**
     * @param backupNamespace the Backup's namespace
     */
    VolumeSelector(ClusterClient api, String backupNamespace, boolean locationAcceptsData) {
        this.api = api;
        this.locationAcceptsData = locationAcceptsData;
        this.backupNamespace = backupNamespace;
    }

    /** Notes an object of the backup. A PVC counts as omitted until it is selected. */
    void recordObject(ObjectPath object) {
        hasPodsOrPvcs |= object.resource().equals("pods") || object.resource().equals(PVCS_RESOURCE);
        if (object.resource().equals(PVCS_RESOURCE)) {
            omittedVolumes.put(
                    new DataPath(DataPath.VOLUMES_KIND, String.valueOf(object.namespace()), object.name()),
                    locationAcceptsData ? "its source excludes volumes" : "the location stores only objects");
        }
    }

    /** Returns whether a source of objects has no {@code volumes}, and still covers the data of its PVCs. */
    static boolean includesVolumesByDefault(Source source) {
        ResourceFilter filter = ResourceFilter.of(source.resources(), source.excludedResources());
        return source.volume() == null
                && source.command() == null
                && source.volumes() == null
                && filter.includes(PVCS_RESOURCE)
                && !filter.excluded().contains(DataPath.VOLUMES_KIND);
    }

    /**
     * Returns each selected PVC once, with the settings of the first source that names it, or else has {@code volumes},
     * or else covers it by default.
     */
    List<SelectedVolume> select(List<Source> sources, Map<Source, NamespaceScope> scopes, VolumeLimits limits) {
        for (Source source : sources) {
            if (source.volume() != null) {
                add(new SelectedVolume(source, requireNamedPvc(source.volume()), source.volume()));
            }
        }
        scopes.forEach((source, scope) -> {
            if (source.volumes() != null) {
                discoverVolumes(source, source.volumes(), scope);
            }
        });
        scopes.forEach((source, scope) -> {
            if (locationAcceptsData && hasPodsOrPvcs && includesVolumesByDefault(source)) {
                discoverVolumes(source, DEFAULT_SETTINGS, scope);
            }
        });
        limits.locationVolumes().stream().filter(this::isDiscovered).forEach(locationVolumes::add);
        locationVolumes.forEach(this::deselect);
        sources.stream()
                .flatMap(source -> Stream.ofNullable(source.command()))
                .map(command -> DumpCoverage.of(api, command, backupNamespace))
                .sorted(Comparator.comparing(coverage -> !coverage.named()))
                .forEach(this::deselectCoveredVolumes);
        if (!limits.mayCopyByDefault()) {
            withholdDefaultVolumes();
        }
        missingVolumes.keySet().removeAll(selectedVolumes.keySet());
        omittedVolumes.keySet().removeAll(missingVolumes.keySet());
        omittedVolumes.keySet().removeAll(selectedVolumes.keySet());
        return List.copyOf(selectedVolumes.values());
    }

    /** Returns the PVCs that were not selected, with the reasons. */
    Map<DataPath, String> omittedVolumes() {
        return omittedVolumes;
    }

    /** Returns the omitted PVCs that would be selected if they were not pending or terminating. */
    List<DataPath> unusableVolumes() {
        return unusableVolumes.stream().filter(omittedVolumes::containsKey).toList();
    }

    /** Returns the PVCs that pods of the backup use, and that are neither selected nor deliberately excluded. */
    Map<DataPath, String> missingVolumes() {
        return missingVolumes;
    }

    /** Returns the PVCs that are left out because a dump covers them. */
    Set<DataPath> coveredVolumes() {
        return coveredVolumes;
    }

    /** Returns the dumps that name no PVC, each with the only PVC of its pod, which is left out. */
    Map<DataPath, DataPath> coveredByDefault() {
        return coveredByDefault;
    }

    /** Returns the PVCs that each dump is known to cover. */
    Map<DataPath, List<String>> claimNames() {
        return claimNames;
    }

    /** Returns the dumps whose databases may be on a selected PVC. */
    List<DumpCoverage> ambiguousDumps() {
        return ambiguousDumps;
    }

    /** Returns the PVCs that are left out because the run is stored on them. */
    List<DataPath> locationVolumes() {
        return locationVolumes;
    }

    private void deselectCoveredVolumes(DumpCoverage coverage) {
        List<DataPath> candidates = coverage.candidates();
        if (coverage.named()) {
            candidates.stream().filter(this::isDiscovered).forEach(coveredVolumes::add);
            candidates.forEach(this::deselect);
            claimNames.put(coverage.dump(), coverage.claimNames());
        } else if (candidates.size() == 1
                && (isDiscovered(candidates.getFirst()) || coveredByDefault.containsValue(candidates.getFirst()))) {
            coveredVolumes.add(candidates.getFirst());
            deselect(candidates.getFirst());
            coveredByDefault.put(coverage.dump(), candidates.getFirst());
            claimNames.put(coverage.dump(), coverage.claimNames());
        } else if (candidates.stream().anyMatch(selectedVolumes::containsKey)) {
            ambiguousDumps.add(coverage);
        }
    }

    /** Returns whether the run is to copy a PVC that no source names. */
    private boolean isDiscovered(DataPath path) {
        SelectedVolume volume = selectedVolumes.get(path);
        return volume == null ? missingVolumes.containsKey(path) : volume.isDiscovered();
    }

    /** Leaves out a PVC, unless a source names it. */
    private void deselect(DataPath path) {
        missingVolumes.remove(path);
        omittedVolumes.remove(path);
        selectedVolumes
                .values()
                .removeIf(volume -> volume.isDiscovered() && volume.path().equals(path));
    }

    private void withholdDefaultVolumes() {
        for (SelectedVolume volume : List.copyOf(selectedVolumes.values())) {
            if (includesVolumesByDefault(volume.source())) {
                selectedVolumes.remove(volume.path());
                missingVolumes.put(
                        volume.path(),
                        "the Backup is older than the admission policy that checks whether its author may read the files: list its namespace in spec.sources with volumes: {}, or with excludedResources: [volumes]");
            }
        }
    }

    private void add(SelectedVolume volume) {
        selectedVolumes.putIfAbsent(volume.path(), volume);
    }

    private PersistentVolumeClaim requireNamedPvc(Volume volume) {
        String namespace = Objects.requireNonNullElse(volume.namespace(), backupNamespace);
        return api.get(PersistentVolumeClaim.class, namespace, volume.claimName())
                .orElseThrow(() -> new BackupException(
                        "VolumeNotFound",
                        "PersistentVolumeClaim %s/%s does not exist".formatted(namespace, volume.claimName())));
    }

    private void discoverVolumes(Source source, Volumes volumes, NamespaceScope scope) {
        Stream<PersistentVolumeClaim> pvcs = scope.isClusterWide()
                ? api.list(PersistentVolumeClaim.class, null)
                : scope.explicitNames().stream().flatMap(namespace -> api.list(PersistentVolumeClaim.class, namespace));
        Map<String, Set<String>> mounted = new HashMap<>();
        Predicate<DataPath> isMounted =
                path -> mounted.computeIfAbsent(path.namespace(), namespace -> listMountedPvcNames(source, namespace))
                        .contains(path.name());
        pvcs.filter(pvc -> scope.contains(pvc.getMetadata().getNamespace())
                        && !pvc.getMetadata().getLabels().containsKey(VolumeSnapshots.BACKUP_SNAPSHOT_LABEL))
                .filter(pvc -> source.volumes() != null || !excludedVolumes.contains(SelectedVolume.path(pvc)))
                .forEach(pvc -> {
                    DataPath path = SelectedVolume.path(pvc);
                    Volume settings = new Volume(
                            path.namespace(),
                            path.name(),
                            volumes.image(),
                            volumes.method(),
                            volumes.cloneStorageClassName(),
                            volumes.excludedPaths(),
                            volumes.runAsWorkloadUser());
                    Optional<String> exclusion = exclusionReason(pvc, volumes);
                    Optional<String> reason = exclusion.or(() -> skipReason(pvc, source));
                    if (reason.isEmpty()) {
                        add(new SelectedVolume(source, pvc, settings));
                    } else if (exclusion.isEmpty() && isMounted.test(path)) {
                        missingVolumes.put(
                                path,
                                "a pod mounts PVC %s/%s, but %s"
                                        .formatted(path.namespace(), path.name(), reason.get()));
                    } else if (matches(source.selector(), pvc)) {
                        omittedVolumes.put(path, reason.get());
                        (exclusion.isEmpty() ? unusableVolumes : excludedVolumes).add(path);
                    }
                });
    }

    /** Returns the names of the PVCs that the source's scheduled pods mount. */
    private Set<String> listMountedPvcNames(Source source, String namespace) {
        return api.list(Pod.class, namespace)
                .filter(pod -> pod.getSpec().getNodeName() != null
                        && !ExecPods.isHelperPod(pod)
                        && matches(source.selector(), pod))
                .flatMap(ExecPods::pvcNames)
                .collect(Collectors.toSet());
    }

    private static Optional<String> exclusionReason(PersistentVolumeClaim pvc, Volumes volumes) {
        if ("true".equals(pvc.getMetadata().getAnnotations().get(EXCLUDE_ANNOTATION))) {
            return Optional.of("it has the annotation " + EXCLUDE_ANNOTATION);
        }
        if (!matches(volumes.selector(), pvc)) {
            return Optional.of("it does not match volumes.selector");
        }
        return Optional.empty();
    }

    private static Optional<String> skipReason(PersistentVolumeClaim pvc, Source source) {
        if (!matches(source.selector(), pvc)) {
            return Optional.of(
                    "it does not match the source's selector: label it, or annotate it with " + EXCLUDE_ANNOTATION);
        }
        if (pvc.isMarkedForDeletion()) {
            return Optional.of("it is being deleted");
        }
        // Mounting it would provision an empty volume.
        return pvc.getStatus() != null && "Bound".equals(pvc.getStatus().getPhase())
                ? Optional.empty()
                : Optional.of("it is not bound to a volume");
    }

    static boolean matches(@Nullable LabelSelector selector, HasMetadata object) {
        return selector == null
                || LabelSelectors.matches(selector, object.getMetadata().getLabels());
    }
}
