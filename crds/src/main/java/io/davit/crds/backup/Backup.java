package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.operator.Reconciled;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

@JsonClassDescription("Defines what to back up, the schedule, and the retention policy.")
@Group("davit.io")
@Version("v1")
@ShortNames("bk")
@Reconciled
public class Backup extends CustomResource<Backup.Spec, Backup.Status> implements Namespaced {

    /** How to treat a run that is due while another is in progress. */
    public enum ConcurrencyPolicy {
        Allow,
        Forbid,
        Replace
    }

    @ValidationRule(
            value = "has(self.source) || has(self.sources)",
            message = "specify what to back up in source or sources")
    public record Spec(
            @PrinterColumn
            @JsonPropertyDescription(
                    "The namespace whose objects and volumes to back up. Shorthand for an entry in sources with that namespace.")
            @Nullable
            String source,

            @Size(min = 1, max = 100)
            @JsonPropertyDescription("What to back up: namespaces, selected objects, the whole cluster, volumes or the"
                    + " output of commands.")
            @Nullable
            List<Source> sources,

            @PrinterColumn
            @JsonPropertyDescription(
                    "The schedule in cron format, such as \"0 3 * * *\". If omitted, create BackupRuns manually.")
            @Nullable
            String schedule,

            @JsonPropertyDescription("The time zone of the schedule, such as Europe/Berlin. Defaults to UTC.") @Nullable
            String timeZone,

            @Default("false") @JsonPropertyDescription("If true, no scheduled runs are started.")
            boolean suspend,

            @Default("Forbid")
            @JsonPropertyDescription("How to treat a run that is due while another is in progress: Allow runs them"
                    + " concurrently, Forbid skips the new run, and Replace cancels the old one.")
            ConcurrencyPolicy concurrencyPolicy,

            @PositiveOrZero
            @JsonPropertyDescription("The deadline in seconds for starting a run after its scheduled time. A later run"
                    + " counts as missed. Defaults to no deadline.")
            @Nullable
            Long startingDeadlineSeconds,

            @PrinterColumn
            @Positive
            @JsonPropertyDescription("The number of most recent verified runs to keep. Without retention, retentionDays"
                    + " and gfs, all runs are kept.")
            @Nullable
            Integer retention,

            @JsonPropertyDescription("Grandfather-father-son retention: keeps one verified run per period, in addition"
                    + " to the runs that retention keeps.")
            @Nullable
            Gfs gfs,

            @JsonPropertyDescription("The BackupLocation in this namespace that stores the backups. Defaults to the"
                    + " operator's default location.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription("Extends retention to runs that other clusters wrote to the location. By default,"
                    + " those runs are never deleted.")
            @Nullable
            Takeover takeover,

            @JsonPropertyDescription("Commands that run in pods before and after the application data is captured.")
            @Nullable
            Hooks hooks,

            @Positive
            @JsonPropertyDescription(
                    "The number of days for which every run is kept. Older runs expire unless retention"
                            + " or gfs keeps them. The newest verified run never expires.")
            @Nullable
            Integer retentionDays,

            @Positive
            @JsonPropertyDescription("How long a run may take, including retries and the wait for other runs, before it"
                    + " fails. Defaults to 86400, one day.")
            @Nullable
            Integer activeDeadlineSeconds,

            @JsonPropertyDescription("The classes and timeouts of CSI volume snapshots.") @Nullable
            Snapshots snapshots,

            @PositiveOrZero
            @JsonPropertyDescription("The number of days within which all stored volume data is read again to detect"
                    + " corruption, an equal share each day. Defaults to 30. Zero disables this.")
            @Nullable
            Integer scrubPeriodDays,

            @JsonPropertyDescription("Regularly restores the newest run into a scratch namespace and checks its data.")
            @Nullable
            DrillSchedule drill) {}

    public record Snapshots(
            @Size(max = 20)
            @JsonPropertyDescription(
                    "The VolumeSnapshotClasses to use, one for each CSI driver. Other drivers use their"
                            + " default class.")
            @Nullable
            List<@NotBlank String> classNames,

            @Default("600")
            @Positive
            @JsonPropertyDescription("How long to wait until a snapshot is taken. The post hooks run only after that.")
            int creationTimeoutSeconds,

            @Default("14400")
            @Positive
            @JsonPropertyDescription("How long to wait until a snapshot that was taken is ready to use.")
            int readyTimeoutSeconds,

            @Default("1800")
            @Positive
            @JsonPropertyDescription("How long SnapshotCopy waits until the clone of a snapshot is mounted.")
            int cloneTimeoutSeconds) {

        /** The settings of a Backup that specifies none. */
        public static final Snapshots DEFAULT = new Snapshots(null, 600, 14_400, 1_800);
    }

    public record Hooks(
            @Size(max = 20)
            @JsonPropertyDescription("The hooks that run, in order, before volumes and commands are backed up.")
            @Nullable
            List<Hook> pre,

            @Size(max = 20)
            @JsonPropertyDescription("The hooks that run, in order, as soon as the snapshots are taken and the other"
                    + " data is copied. They also run if the run fails, is deleted or is interrupted, and may run"
                    + " more than once.")
            @Nullable
            List<Hook> post) {}

    /** Grandfather-father-son retention: the number of days, weeks, months and years for which one run is kept. */
    @ValidationRule(
            value = "self.daily + self.weekly + self.monthly + self.yearly > 0",
            message = "at least one of daily, weekly, monthly and yearly must be positive")
    public record Gfs(
            @Default("0") @PositiveOrZero @JsonPropertyDescription("The number of days for which one run is kept.")
            int daily,

            @Default("0") @PositiveOrZero @JsonPropertyDescription("The number of weeks for which one run is kept.")
            int weekly,

            @Default("0") @PositiveOrZero @JsonPropertyDescription("The number of months for which one run is kept.")
            int monthly,

            @Default("0") @PositiveOrZero @JsonPropertyDescription("The number of years for which one run is kept.")
            int yearly) {}

    /**
     * A backup source: application data if {@code volume} or {@code command} is set, otherwise API objects and
     * the data of their PVCs.
     *
     * @param namespaces defaults to the Backup's namespace, unless {@code cluster} is set
     */
    @ValidationRule(
            value =
                    "!(has(self.volume) && has(self.command))"
                            + " && (!has(self.volume) && !has(self.command) || !has(self.namespaces) && !(has(self.cluster) && self.cluster))",
            message = "must select either objects, a volume or a command: use a separate list item for each")
    @ValidationRule(
            value = "!has(self.volume) && !has(self.command)"
                    + " || !has(self.volumes) && !has(self.namespaceSelector) && !has(self.excludedNamespaces)",
            message = "volumes, namespaceSelector and excludedNamespaces cannot be combined with volume or command:"
                    + " use a separate list item")
    @ValidationRule(
            value = "!has(self.cluster) || !self.cluster || !has(self.namespaceSelector)",
            message = "cluster and namespaceSelector are mutually exclusive")
    public record Source(
            @JsonPropertyDescription("The namespaces to back up, including the Namespace objects: names, or patterns"
                    + " with * and ?, such as team-*. Defaults to the Backup's namespace, unless cluster or"
                    + " namespaceSelector is set.")
            @Nullable
            List<@NotBlank String> namespaces,

            @JsonPropertyDescription("If true, backs up all namespaces and all cluster-scoped objects.")
            boolean cluster,

            @JsonPropertyDescription("A label selector that restricts the objects to back up.") @Nullable
            LabelSelector selector,

            @JsonPropertyDescription("The resources to back up, such as deployments.apps, secrets or *.example.com."
                    + " Defaults to all except those that a cluster regenerates: Events, Leases, Nodes,"
                    + " Service endpoints, certificate signing requests and BackupRuns.")
            @Nullable
            List<@NotBlank String> resources,

            @JsonPropertyDescription(
                    "The resources to exclude, in the same format as resources. The name volumes excludes the data of"
                            + " PersistentVolumeClaims, and keeps their objects.")
            @Nullable
            List<@NotBlank String> excludedResources,

            @JsonPropertyDescription("Backs up a PersistentVolumeClaim, as a volume snapshot or by copying its files.")
            @Nullable
            Volume volume,

            @JsonPropertyDescription(
                    "Backs up the output of a command that runs in a container, such as a database dump.")
            @Nullable
            Command command,

            @JsonPropertyDescription(
                    "Selects namespaces by their labels. If namespaces is also set, a namespace must match both.")
            @Nullable
            LabelSelector namespaceSelector,

            @Size(max = 100)
            @JsonPropertyDescription("The namespaces to exclude, in the same format as namespaces.")
            @Nullable
            List<@NotBlank String> excludedNamespaces,

            @JsonPropertyDescription("How to back up the data of the PersistentVolumeClaims in these namespaces. If"
                    + " omitted, the data of each PersistentVolumeClaim that the source selects is backed up with the"
                    + " defaults, unless excludedResources has volumes. Those with the annotation"
                    + " davit.io/exclude-volume-data set to true are always left out.")
            @Nullable
            Volumes volumes) {

        /** Creates a source that selects namespaces only by name and discovers no volumes. */
        public Source(
                @Nullable List<String> namespaces,
                boolean cluster,
                @Nullable LabelSelector selector,
                @Nullable List<String> resources,
                @Nullable List<String> excludedResources,
                @Nullable Volume volume,
                @Nullable Command command) {
            this(namespaces, cluster, selector, resources, excludedResources, volume, command, null, null, null);
        }
    }

    /** How to back up the data of a PVC. Without a VolumeSnapshotClass for its driver, the files are always copied. */
    public enum VolumeMethod {
        SnapshotCopy,
        Snapshot,
        Files
    }

    private static final String METHODS_DESCRIPTION =
            "How to back up the data. SnapshotCopy copies the files of a temporary"
                    + " snapshot to the location, Snapshot keeps a snapshot in the storage system, and Files copies the files"
                    + " of the volume itself. A volume without a VolumeSnapshotClass always uses Files."
                    + " Defaults to SnapshotCopy, or to Files if the volume cannot be cloned.";

    private static final String CLONE_CLASS = "The StorageClass of the temporary PersistentVolumeClaim that"
            + " SnapshotCopy reads. Its reclaim policy must be Delete. Defaults to the class of the original.";

    private static final String MOVER_IMAGE = "The image of the data mover pod, which reads and writes the files. It"
            + " must provide sh, sleep and tar, and restic 0.18 or later for incremental backups. Defaults to the"
            + " operator's data mover image, or to BusyBox if none is configured.";

    // The items of an atomic list are defaulted in code: a GitOps tool would report a stored default as drift.
    private static final String DEFAULT_IMAGE = "docker.io/library/busybox:1.37";

    private static final String WORKLOAD_USER =
            "If true, the data mover reads and restores the files as the user of the"
                    + " pod that mounts the volume instead of as root, as NFS with root_squash requires.";

    private static final String EXCLUDED_PATHS = "Files and directories to omit when files are copied, relative to the"
            + " root of the volume, such as cache or logs/*.gz. The wildcards * and ? do not match a slash.";

    /** A file name other than {@code .}, {@code ..} and {@code **}, without the characters that tar and restic read differently. */
    private static final String PATH_SEGMENT =
            "(\\*|\\.\\*|\\*\\.\\*|[.*]*[^./*\\[\\\\\\x00-\\x1f][^/\\[\\\\\\x00-\\x1f]*)";

    private static final String RELATIVE_PATH = PATH_SEGMENT + "(/" + PATH_SEGMENT + ")*";

    /** Selects the PVCs of a source's namespaces. */
    public record Volumes(
            @JsonPropertyDescription("A label selector that restricts the PersistentVolumeClaims whose data is backed"
                    + " up, in addition to the source's selector.")
            @Nullable
            LabelSelector selector,

            @JsonPropertyDescription(METHODS_DESCRIPTION) @Nullable
            VolumeMethod method,

            @JsonPropertyDescription(CLONE_CLASS) @Nullable String cloneStorageClassName,

            @JsonPropertyDescription(MOVER_IMAGE) String image,

            @Size(max = 64) @JsonPropertyDescription(EXCLUDED_PATHS) @Nullable
            List<@Size(max = 256) @Pattern(regexp = RELATIVE_PATH) String> excludedPaths,

            @JsonPropertyDescription(WORKLOAD_USER) @Nullable
            Boolean runAsWorkloadUser) {

        public Volumes {
            image = Objects.requireNonNullElse(image, DEFAULT_IMAGE);
        }
    }

    public record Volume(
            @JsonPropertyDescription("The namespace of the PersistentVolumeClaim. Defaults to the Backup's namespace.")
            @Nullable
            String namespace,

            @NotBlank @JsonPropertyDescription("The name of the PersistentVolumeClaim.")
            String claimName,

            @JsonPropertyDescription(MOVER_IMAGE) String image,

            @JsonPropertyDescription(METHODS_DESCRIPTION) @Nullable
            VolumeMethod method,

            @JsonPropertyDescription(CLONE_CLASS) @Nullable String cloneStorageClassName,

            @Size(max = 64) @JsonPropertyDescription(EXCLUDED_PATHS) @Nullable
            List<@Size(max = 256) @Pattern(regexp = RELATIVE_PATH) String> excludedPaths,

            @JsonPropertyDescription(WORKLOAD_USER) @Nullable
            Boolean runAsWorkloadUser) {

        public Volume {
            image = Objects.requireNonNullElse(image, DEFAULT_IMAGE);
        }
    }

    /** A pair of dump and restore commands that run in an existing pod or a temporary one. */
    @ValidationRule(
            value = "has(self.podSelector) != has(self.image)",
            message = "specify exactly one of podSelector and image")
    @ValidationRule(
            value = "!has(self.claimNames) || size(self.claimNames) == 0 || has(self.restore)",
            message = "claimNames requires restore")
    public record Command(
            @NotBlank
            @Pattern(regexp = "[^/]+")
            @JsonPropertyDescription(
                    "The name under which the output is stored in the backup. Must not contain a slash.")
            String name,

            @JsonPropertyDescription("The namespace of the pod. Defaults to the Backup's namespace.") @Nullable
            String namespace,

            @JsonPropertyDescription("Selects an existing pod to run the commands in. The first ready pod is used."
                    + " Mutually exclusive with image.")
            @Nullable
            LabelSelector podSelector,

            @JsonPropertyDescription("The container in the selected pod. Defaults to the one that kubectl exec uses.")
            @Nullable
            String container,

            @JsonPropertyDescription("The image of a temporary pod that is created to run the commands. Mutually"
                    + " exclusive with podSelector.")
            @Nullable
            String image,

            @JsonPropertyDescription("Environment variables for the container of the temporary pod.") @Nullable
            List<EnvVar> env,

            @NotEmpty
            @JsonPropertyDescription(
                    "The command that writes the data to standard output, such as [pg_dump, -Fc, shop].")
            List<String> dump,

            @JsonPropertyDescription("The command that reads the data from standard input during a restore, such as"
                    + " [pg_restore, -d, shop].")
            @Nullable
            List<String> restore,

            @Size(max = 64)
            @JsonPropertyDescription(
                    "The PersistentVolumeClaims in its namespace whose data the dump covers, or none. Their files are"
                            + " not backed up, unless a volume source names them, and are never restored together with the dump."
                            + " Defaults to the PVC of the selected pods. Required if those have several.")
            @Nullable
            List<@NotBlank String> claimNames,

            @Size(max = 64)
            @JsonPropertyDescription("What the database needs in order to start, such as its operator:"
                    + " deployments.apps/operators/postgres, namespaces/operators for everything in that namespace,"
                    + " or none. A restore starts nothing else before all dumps are in.")
            @Nullable
            List<@NotBlank String> prerequisites,

            @JsonPropertyDescription(
                    "If true, an interrupted restore command runs again without an approval. Set it only"
                            + " if the command replaces what it finds, even while its interrupted run is still going on.")
            @Nullable
            Boolean repeatable) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @PrinterColumn(name = "Last Verified")
            @JsonPropertyDescription(
                    "The start time of the latest verified run in the location. For a Git location, where runs are"
                            + " not verified, that of the latest run.")
            @Nullable
            Instant lastVerifiedTime,

            @JsonPropertyDescription("The last time a run was due.") @Nullable
            Instant lastScheduleTime,

            @JsonPropertyDescription("The next time a run is due.") @Nullable
            Instant nextScheduleTime,

            @JsonPropertyDescription("The number of verified BackupRuns.")
            int runs,

            @JsonPropertyDescription("The number of scheduled runs that did not start in time.")
            long missedRuns,

            @JsonPropertyDescription("What the location held when it was last read.") @Nullable
            StorageStatus storage,

            @JsonPropertyDescription(
                    "The newest intact backup of each PersistentVolumeClaim, for the 100 that most need"
                            + " attention.")
            @JsonInclude(JsonInclude.Include.NON_EMPTY)
            @Nullable
            List<VolumeStatus> volumes,

            @JsonPropertyDescription("The results of the drills.")
            DrillSchedule.@Nullable Status drill,

            @JsonPropertyDescription(
                    "The time the spec last changed. Earlier failures do not count against the current spec.")
            @Nullable
            Instant specChangeTime) {

        /** Creates a status that does not describe the location. */
        public Status(
                @Nullable Instant lastVerifiedTime,
                @Nullable Instant lastScheduleTime,
                @Nullable Instant nextScheduleTime,
                int runs,
                long missedRuns) {
            this(lastVerifiedTime, lastScheduleTime, nextScheduleTime, runs, missedRuns, null, null, null, null);
        }
    }

    /** The state of the backups of one PVC. */
    public record VolumeStatus(
            @JsonPropertyDescription("The namespace and name of the PersistentVolumeClaim.")
            String name,

            @JsonPropertyDescription(
                    "The start time of the newest run that has its data intact. Unset if there is none.")
            @Nullable
            Instant lastVerifiedTime,

            @JsonPropertyDescription("Set for a week after it was replaced or has collapsed in size.") @Nullable
            String warning) {}
}
