package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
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
import org.jspecify.annotations.Nullable;

/** Defines what to back up, the schedule, and the retention policy. */
@Group("davit.io")
@Version("v1")
@ShortNames("bk")
public class Backup extends CustomResource<Backup.Spec, Backup.Status> implements Namespaced {

    /** How to treat a run that is due while another is in progress. */
    public enum ConcurrencyPolicy {
        Allow,
        Forbid,
        Replace
    }

    @ValidationRule(
            value = "has(self.source) || has(self.sources)",
            message = "say what to back up: a namespace in source, or anything in sources")
    public record Spec(
            @PrinterColumn @JsonPropertyDescription("The namespace whose objects are backed up.") @Nullable
            String source,

            @Size(min = 1, max = 100)
            @JsonPropertyDescription(
                    "What is backed up, in the long form: namespaces, selected objects, the whole cluster, volumes, databases.")
            @Nullable
            List<Source> sources,

            @PrinterColumn
            @JsonPropertyDescription(
                    "When runs start, as a cron expression such as \"0 3 * * *\". Without it, they are started by hand.")
            @Nullable
            String schedule,

            @JsonPropertyDescription("The time zone of the schedule, such as Europe/Berlin. The default is UTC.")
            @Nullable
            String timeZone,

            @Default("false") @JsonPropertyDescription("No runs are started while this is true.")
            boolean suspend,

            @Default("Forbid")
            @JsonPropertyDescription("When it is time while another run goes on: Allow starts the new one beside it,"
                    + " Forbid skips it, Replace ends the old one.")
            ConcurrencyPolicy concurrencyPolicy,

            @PositiveOrZero
            @JsonPropertyDescription(
                    "How late a run may start, in seconds. A run that is later counts as missed. There is no limit by default.")
            @Nullable
            Long startingDeadlineSeconds,

            @PrinterColumn
            @Positive
            @JsonPropertyDescription(
                    "How many verified runs are kept, the newest ones. Without retention and gfs, all are.")
            @Nullable
            Integer retention,

            @JsonPropertyDescription(
                    "Keeps one verified run for each of these periods, beside those that retention keeps.")
            @Nullable
            Gfs gfs,

            @JsonPropertyDescription("The BackupLocation in this namespace that the copies go to."
                    + " By default it is the operator's own.")
            @Nullable
            LocalObjectReference locationRef,

            @JsonPropertyDescription("Applies retention also to the runs of other clusters, which are kept otherwise.")
            @Nullable
            Takeover takeover) {

        /** Creates a spec without a takeover. */
        public Spec(
                @Nullable String source,
                @Nullable List<Source> sources,
                @Nullable String schedule,
                @Nullable String timeZone,
                boolean suspend,
                ConcurrencyPolicy concurrencyPolicy,
                @Nullable Long startingDeadlineSeconds,
                @Nullable Integer retention,
                @Nullable Gfs gfs,
                @Nullable LocalObjectReference locationRef) {
            this(
                    source,
                    sources,
                    schedule,
                    timeZone,
                    suspend,
                    concurrencyPolicy,
                    startingDeadlineSeconds,
                    retention,
                    gfs,
                    locationRef,
                    null);
        }
    }

    /** Grandfather-father-son retention: the number of days, weeks, months and years for which one run is kept. */
    @ValidationRule(
            value = "self.daily + self.weekly + self.monthly + self.yearly > 0",
            message = "say for how many days, weeks, months or years one run is kept")
    public record Gfs(
            @Default("0") @PositiveOrZero int daily,
            @Default("0") @PositiveOrZero int weekly,
            @Default("0") @PositiveOrZero int monthly,
            @Default("0") @PositiveOrZero int yearly) {}

    /**
     * A backup source: application data if {@code volume} or {@code command} is set, API objects otherwise.
     *
     * @param namespaces defaults to the Backup's namespace, unless {@code cluster} is set
     */
    @ValidationRule(
            value = "!(has(self.volume) && has(self.command))"
                    + " && (!has(self.volume) && !has(self.command) || !has(self.namespaces) && !self.cluster)",
            message = "is either objects, a volume or a command: begin each with a dash of its own")
    public record Source(
            @JsonPropertyDescription("Namespaces whose objects are backed up, and the namespaces themselves."
                    + " By default it is the Backup's own, unless cluster is true.")
            @Nullable
            List<@NotBlank String> namespaces,

            @Default("false") @JsonPropertyDescription("Backs up all namespaces and what is in none.")
            boolean cluster,

            @JsonPropertyDescription("Only objects with these labels.")
            io.fabric8.kubernetes.api.model.@Nullable LabelSelector selector,

            @JsonPropertyDescription("Only these resources, such as deployments.apps, secrets or *.example.com."
                    + " By default it is all but those that a cluster makes anew: Events, Leases, Nodes,"
                    + " endpoints of Services, requests for certificates, and the runs of backups.")
            @Nullable
            List<@NotBlank String> resources,

            @JsonPropertyDescription("All resources but these.") @Nullable
            List<@NotBlank String> excludedResources,

            @JsonPropertyDescription("The files or a snapshot of a PersistentVolumeClaim.") @Nullable
            Volume volume,

            @JsonPropertyDescription("What a command in a container writes, such as the dump of a database.") @Nullable
            Command command) {}

    public record Volume(
            @JsonPropertyDescription("By default the Backup's own namespace.") @Nullable
            String namespace,

            @NotBlank @JsonPropertyDescription("The PersistentVolumeClaim's name.")
            String claimName,

            @Default("docker.io/library/busybox:1.37")
            @JsonPropertyDescription("The image of the pod that reads and writes the files. It needs sh, sleep and tar."
                    + " The default value selects the operator's data mover image, if one is configured.")
            String image) {}

    /** A pair of dump and restore commands that run in an existing pod or a temporary one. */
    @ValidationRule(
            value = "has(self.podSelector) != has(self.image)",
            message = "say where it runs: in a pod that podSelector finds, or in one of its own with image")
    public record Command(
            @NotBlank
            @Pattern(regexp = "[^/]+")
            @JsonPropertyDescription("What it is called in the backup, without a slash.")
            String name,

            @JsonPropertyDescription("By default the Backup's own namespace.") @Nullable
            String namespace,

            @JsonPropertyDescription("Finds the pod that the commands run in: the first one that is ready.")
            io.fabric8.kubernetes.api.model.@Nullable LabelSelector podSelector,

            @JsonPropertyDescription("The container in that pod. By default the first one.") @Nullable
            String container,

            @JsonPropertyDescription("The image of a pod that is started for the commands, and deleted after them.")
            @Nullable
            String image,

            @JsonPropertyDescription("The environment of that pod's container.") @Nullable
            List<io.fabric8.kubernetes.api.model.EnvVar> env,

            @NotEmpty @JsonPropertyDescription("Writes the data to its standard output, such as [pg_dump, -Fc, shop].")
            List<String> dump,

            @JsonPropertyDescription("Reads the data from its standard input, such as [pg_restore, -d, shop].")
            @Nullable
            List<String> restore) {}

    public record Status(
            @PrinterColumn(name = "Last Verified")
            @JsonPropertyDescription(
                    "When the newest verified run was started. Files in Git have no test: there it is the newest run.")
            @Nullable
            Instant lastVerifiedTime,

            @JsonPropertyDescription("When a run was due last.") @Nullable
            Instant lastScheduleTime,

            @JsonPropertyDescription("When the next run is due.") @Nullable
            Instant nextScheduleTime,

            @JsonPropertyDescription("BackupRuns that are verified.")
            int runs,

            @JsonPropertyDescription("Runs that were due and did not start in time.")
            long missedRuns) {}
}
