package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.OperatorClient;
import io.davit.backup.RunDeleter;
import io.davit.backup.capture.BackupCapture;
import io.davit.backup.catalog.DeletionCandidate;
import io.davit.locations.FailureCause;
import io.davit.locations.location.ClusterIdentity;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit backup delete}: deletes a run from a location. */
@Command(
        name = "delete",
        description = "Permanently deletes a run from a location. No cluster is needed.",
        footer = {"", "For example: davit backup delete shop/nightly before-upgrade --cascade"},
        mixinStandardHelpOptions = true)
final class BackupDeleteCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "BACKUP",
            description = "The name of the Backup, or NAMESPACE/NAME outside the default namespace.")
    private String backupName = "";

    @Parameters(index = "1", paramLabel = "RUN", description = "The name of the run.")
    private String runName = "";

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask for confirmation.")
    private boolean confirmed;

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            description = "The cluster that wrote the run. Required if several clusters have runs of the Backup. Use"
                    + " unknown for a run that records none or is corrupt.")
    private @Nullable String clusterId;

    @Option(names = "--allow-last-verified", description = "Deletes the run even if no other verified run replaces it.")
    private boolean allowLastVerified;

    @Option(
            names = "--cascade",
            description = "Also deletes the run's BackupRun and volume snapshots from the kubeconfig's cluster. A run"
                    + " with volume snapshots requires this or --cascade=false.")
    private @Nullable Boolean cascade;

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        RunId id = new RunId(RunOption.qualifiedBackupName(backupName), runName);
        try (Repository repository = repositoryOption.open()) {
            if (!confirmed) {
                confirm(requireDeletable(repository, id));
            }
            // The location may have changed during the prompt.
            Optional<Run> run = requireDeletable(repository, id).run();
            if (Boolean.TRUE.equals(cascade) && run.isPresent()) {
                deleteCascading(repository, run.get());
            } else {
                repository.deleteVerification(id);
                repository.delete(id);
                warn("its BackupRun and volume snapshots, if any, remain in the cluster that wrote the run");
            }
            out.println("Deleted " + id + ". Garbage collection frees its space after a day.");
            out.flush();
            collectGarbage(repository);
        }
    }

    private DeletionCandidate requireDeletable(Repository repository, RunId id) {
        DeletionCandidate candidate = DeletionCandidate.find(repository, id)
                .orElseThrow(() -> new CommandException(
                        "run \"%s\" of %s not found: see davit backup list".formatted(id.name(), id.series())));
        if (clusterId == null) {
            requireUnambiguousCluster(candidate);
        } else if (!clusterId.equals(candidate.cluster())) {
            throw new CommandException("run %s is of cluster %s, not %s".formatted(id, candidate.cluster(), clusterId));
        }
        if (candidate.isLastVerified() && !allowLastVerified) {
            throw new CommandException(
                    "no other verified run replaces %s: to delete it anyway, add --allow-last-verified".formatted(id));
        }
        if (cascade == null
                && candidate
                        .run()
                        .filter(run -> !BackupCapture.snapshotContentNames(run).isEmpty())
                        .isPresent()) {
            throw new CommandException(
                    "run %s has volume snapshots: add --cascade to delete them, or --cascade=false to leave them"
                            .formatted(id));
        }
        return candidate;
    }

    private static void requireUnambiguousCluster(DeletionCandidate candidate) {
        String remedy = ": to delete it, add --cluster " + candidate.cluster();
        Run run = candidate
                .run()
                .orElseThrow(() -> new CommandException("run " + candidate.id() + " cannot be read" + remedy));
        if (candidate.otherRuns().stream().anyMatch(other -> !other.cluster().equals(run.cluster()))) {
            throw new CommandException("run " + candidate.id() + " is of one of several clusters" + remedy);
        }
    }

    private void confirm(DeletionCandidate candidate) {
        String table = candidate.run().map(run -> RunTable.render(List.of(run))).orElse("");
        if (!Confirmation.ask(
                "%sPermanently delete %s of cluster %s?".formatted(table, candidate.id(), candidate.cluster()))) {
            throw new CommandException("nothing was deleted");
        }
    }

    private void deleteCascading(Repository repository, Run run) {
        try (OperatorClient client = new OperatorClient(
                kubeconfig.loadConfigAndPrintCluster(spec.commandLine().getErr()))) {
            ClusterClient api = client.newClusterClient();
            Optional<String> uid = api.get(Namespace.class, null, "kube-system")
                    .map(namespace -> namespace.getMetadata().getUid());
            if (run.cluster().isPresent()
                    && !run.cluster().map(ClusterIdentity::kubeSystemUid).equals(uid)) {
                throw new CommandException(
                        "this cluster did not write run %s: select its cluster with --context, or use --cascade=false"
                                .formatted(run.id()));
            }
            RunDeleter deleter = new RunDeleter(api);
            deleter.requireUnused(run);
            deleter.delete(repository, run);
        } catch (Waiting | KubernetesClientException e) {
            throw new CommandException(FailureCause.describe(e), e);
        }
    }

    private void collectGarbage(Repository repository) {
        try {
            repository.collectGarbage();
        } catch (RepositoryException e) {
            warn("no space is freed while garbage collection fails: " + e.getMessage());
        }
    }

    private void warn(String message) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("Warning: " + message);
        err.flush();
    }
}
