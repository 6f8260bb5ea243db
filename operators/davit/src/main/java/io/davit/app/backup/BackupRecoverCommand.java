package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.OperatorClient;
import io.davit.backup.recovery.OperatorRestoreRunner;
import io.davit.backup.recovery.Recovery;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.backup.recovery.RestoreRunner;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.backup.restore.RunSelector;
import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit backup recover}: recovers a lost cluster from its backup location and key. */
@Command(
        name = "recover",
        description =
                "Recovers a lost cluster into the current kubeconfig context. Shows its plan first, and can be run again after an interruption.",
        footer = {
            "",
            "For example: davit backup recover --location s3://backups/clusters/west \\",
            "               --key-file backup.key"
        },
        mixinStandardHelpOptions = true)
final class BackupRecoverCommand implements Callable<Integer> {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "BACKUP",
            description = "The Backup, as NAMESPACE/NAME (default: the only one in the location).")
    private @Nullable String backupName;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RUN",
            description = "The run (default: the newest verified one that has all volumes).")
    private @Nullable String runName;

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            description = "The lost cluster, by the beginning of its ID (default: the only other one).")
    private @Nullable String clusterId;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            split = ",",
            description = "Recovers only this namespace. Can be repeated.")
    private List<String> namespaces = List.of();

    @Option(
            names = "--exclude",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Leaves out these resources or volumes, such as ingresses.networking.k8s.io,volumes/shop/cache.")
    private List<String> excluded = List.of();

    @Option(
            names = "--map-storage-class",
            paramLabel = "FROM=TO",
            description = "Replaces a StorageClass. Can be repeated.")
    private Map<String, String> storageClassMapping = Map.of();

    @Option(
            names = "--map-registry",
            paramLabel = "FROM=TO",
            description = "Replaces an image registry, or a path in one. Can be repeated.")
    private Map<String, String> registryMapping = Map.of();

    @Option(
            names = "--overwrite",
            description =
                    "Stops the workloads of existing volumes, and replaces the data of those volumes and of running databases.")
    private boolean overwrite;

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask for confirmation. Does not imply --overwrite.")
    private boolean confirmed;

    @Option(names = "--dry-run", description = "Only shows the plan.")
    private boolean dryRun;

    @Option(
            names = "--operator-identity",
            description = "Lets the operator use its workload identity, instead of a copy of your credentials.")
    private boolean operatorIdentity;

    @Option(
            names = "--no-operator",
            description = "Sends all data from this machine, even if the cluster has the backup operator.")
    private boolean withoutOperator;

    @Option(
            names = "--restore-namespace",
            paramLabel = "NAME",
            description =
                    "The namespace for the key, the location and the Restores, which the operator must watch (default: the operator's).")
    private @Nullable String restoreNamespace;

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        PrintWriter err = spec.commandLine().getErr();
        try (Repository repository = repositoryOption.openReadOnly();
                OperatorClient cluster = new OperatorClient(kubeconfig.loadConfigAndPrintCluster(err));
                RecoveryReport report = new RecoveryReport(spec.commandLine().getOut(), err)) {
            ClusterClient api = cluster.newClusterClient();
            if (!new AccessChecker(cluster.kubernetesClient()).hasAllPermissions(null)) {
                throw new CommandException(
                        "a recovery requires the cluster-admin role; for one namespace, use davit backup restore");
            }
            try (RunReader run =
                    repository.openRun(chooseRun(repository, api, report).id())) {
                new FilteredRunReader(run, namespaces, List.of()).requireEveryFilterMatches();
                return recover(cluster.kubernetesClient(), api, run, report);
            }
        } catch (BackupException | KubernetesClientException e) {
            throw new CommandException(FailureCause.describe(e) + ". Run this command again to continue", e);
        }
    }

    private Run chooseRun(Repository repository, ClusterClient api, RecoveryReport report) {
        RecoverySources sources = new RecoverySources(
                repository.readableRuns(),
                api.get(Namespace.class, null, "kube-system")
                        .orElseThrow()
                        .getMetadata()
                        .getUid());
        report.print(sources.render());
        if (backupName != null && runName != null) {
            Run named = RunOption.requireRun(RunOption.listRuns(repository, backupName), runName);
            if (!named.isVerified()) {
                report.warn("run " + runName + " is not verified");
            }
            return named;
        }
        RecoverySources.Source source =
                sources.choose(backupName == null ? null : RunOption.qualifiedBackupName(backupName), clusterId);
        Run newest = repository
                .forCluster(_ -> new Origin(source.cluster(), 0))
                .findNewestVerifiedRun(source.series(), report::warn)
                .filter(run -> run.cluster().map(source.cluster()::equals).orElse(true))
                .orElseThrow(() ->
                        new CommandException("cluster %s has no verified run of %s: name one from davit backup list"
                                .formatted(source.cluster(), source.series())));
        return new RunSelector(repository, report::warn)
                .preferRunWithVolumes(newest, request(newest).build());
    }

    private int recover(KubernetesClient client, ClusterClient api, RunReader reader, RecoveryReport report) {
        Run run = reader.run();
        Optional<Deployment> operator = findOperator(client);
        ObjectMeta metadata = Recovery.metadataFor(
                run.id(),
                Optional.ofNullable(restoreNamespace)
                        .or(() -> operator.map(each -> each.getMetadata().getNamespace()))
                        .orElse("default"));
        RestoreRunner runner = operator.<RestoreRunner>map(each -> new OperatorRestoreRunner(
                        api,
                        each,
                        metadata,
                        repositoryOption.toLocationAccess(metadata.getName(), !operatorIdentity),
                        report::print))
                .orElseGet(() -> RestoreRunner.inProcess(new ClusterRestorer(client, api), reader));
        Recovery recovery = new Recovery(api, reader, () -> request(run), runner, report::printProgress);
        if (!dryRun) {
            recovery.awaitEarlierAttempt();
        }

        RecoveryPlan plan = recovery.plan();
        report.print("Plan for run %s of %s:".formatted(run.id(), run.started().truncatedTo(ChronoUnit.SECONDS)));
        operator.ifPresentOrElse(
                each -> {
                    report.print("  Create the read-only BackupLocation %s/%s, and a Secret with the key%s"
                            .formatted(
                                    metadata.getNamespace(),
                                    metadata.getName(),
                                    operatorIdentity ? "" : " and your credentials"));
                    report.print("  Grant cluster-admin to the ServiceAccount %s/%s, and remove all three at the end"
                            .formatted(
                                    each.getMetadata().getNamespace(), OperatorRestoreRunner.serviceAccountOf(each)));
                },
                () -> report.print("  Send all data from this machine, without the backup operator"));
        report.printPlan(plan, overwrite);
        if (dryRun) {
            return ExitCode.OK;
        }
        boolean replace = overwrite
                || (!confirmed
                        && !plan.in(RecoveryPlan.State.EXISTING).isEmpty()
                        && Confirmation.ask("Stop those workloads, and overwrite the existing data?"));
        if (!confirmed && !Confirmation.ask("Start the recovery?")) {
            runner.cleanUp();
            throw new CommandException("the recovery was not started");
        }

        Recovery.Result result = recovery.carryOut(plan, replace);
        report.printResult(result);
        return result.isComplete() ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private Optional<Deployment> findOperator(KubernetesClient client) {
        List<Deployment> found = withoutOperator || !repositoryOption.isRemote()
                ? List.of()
                : OperatorRestoreRunner.findOperators(client);
        return found.size() <= 1
                ? found.stream().findFirst()
                : Optional.of(
                        found.stream()
                                .filter(each ->
                                        each.getMetadata().getNamespace().equals(restoreNamespace))
                                .findFirst()
                                .orElseThrow(
                                        () -> new CommandException(
                                                "the cluster has several backup operators: select the namespace of one with --restore-namespace")));
    }

    private RestoreSpecBuilder request(Run run) {
        return new RestoreSpecBuilder(run.id().series())
                .namespaces(namespaces, Map.of())
                .exclude(excluded)
                .storageClassMapping(storageClassMapping)
                .imageRegistryMapping(registryMapping);
    }
}
