package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.OperatorClient;
import io.davit.backup.content.DataPath;
import io.davit.backup.recovery.OperatorRestoreRunner;
import io.davit.backup.recovery.Recovery;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.backup.recovery.RecoveryRecord;
import io.davit.backup.recovery.RecoveryRequest;
import io.davit.backup.recovery.RecoveryResult;
import io.davit.backup.recovery.RestoreRunner;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.backup.restore.RunSelector;
import io.davit.crds.backup.Restore;
import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
            description =
                    "The run (default: that of the last attempt, or else the newest verified one that has all volumes).")
    private @Nullable String runName;

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            description =
                    "The lost cluster, by the beginning of its ID (default: the only other one, or else this one).")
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
            names = "--status-of",
            paramLabel = "NAMES",
            split = ",",
            description = "Also restores the status of these resources, such as buckets.example.com.")
    private List<String> statusOf = List.of();

    @Option(
            names = "--reuse-pv",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Attaches the disks of these PersistentVolumes of the lost cluster, or of all with '*'. Never use it in a rehearsal.")
    private List<String> reusedPvs = List.of();

    @Option(
            names = "--overwrite",
            description =
                    "Stops the workloads of existing volumes, and replaces the data of those volumes and of running databases.")
    private boolean overwrite;

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask for confirmation. Does not imply --overwrite.")
    private boolean confirmed;

    @Option(names = "--dry-run", description = "Shows the plan, and checks that the cluster would accept it.")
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
                    "The namespace for the plan, the key, the location and the Restores, which the operator must watch (default: the operator's).")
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
            RecoverySources sources = new RecoverySources(repository.readableRuns(), localCluster(api));
            report.print(sources.render());
            List<Deployment> operators = OperatorRestoreRunner.findOperators(cluster.kubernetesClient());
            Optional<Deployment> operator = chooseOperator(operators);
            String backup =
                    backupName != null ? RunOption.qualifiedBackupName(backupName) : sources.chooseBackup(clusterId);
            List<Run> runs = RunOption.listRuns(repository, backup);
            RecoveryRecord record = new RecoveryRecord(
                    api,
                    backup,
                    recordNamespaces(operator, operators),
                    runs.stream().map(Run::id).toList());
            Run run = findNamedOrContinuedRun(runs, record, report)
                    .orElseGet(() -> chooseNewestRun(repository, sources.choose(backup, clusterId), report));
            if (sources.isFromThisCluster(run)) {
                report.warn(
                        "this cluster wrote the backup, so the recovery changes its own source. For a rehearsal, use another cluster");
            }
            try (RunReader reader = repository.openRun(run.id())) {
                new FilteredRunReader(reader, namespaces, List.of()).requireEveryFilterMatches();
                return new Session(cluster.kubernetesClient(), api, reader, record, operator, report).recover();
            }
        } catch (BackupException | KubernetesClientException e) {
            throw new CommandException(FailureCause.describe(e) + ". Then run this command again", e);
        }
    }

    private static String localCluster(ClusterClient api) {
        return api.get(Namespace.class, null, "kube-system")
                .orElseThrow()
                .getMetadata()
                .getUid();
    }

    /** The plan holds approvals, so it is read only from namespaces that an administrator has chosen. */
    private List<String> recordNamespaces(Optional<Deployment> operator, List<Deployment> operators) {
        return Stream.of(
                        Stream.ofNullable(restoreNamespace),
                        Stream.concat(operator.stream(), operators.stream())
                                .map(each -> each.getMetadata().getNamespace()),
                        Stream.of("default"))
                .flatMap(names -> names)
                .toList();
    }

    private Optional<Run> findNamedOrContinuedRun(List<Run> runs, RecoveryRecord record, RecoveryReport report) {
        if (runName != null) {
            Run named = RunOption.requireRun(runs, runName);
            if (!named.isVerified()) {
                report.warn("run " + runName + " is not verified");
            }
            return Optional.of(named);
        }
        return record.runToContinue().map(id -> {
            Run run = runs.stream()
                    .filter(each -> each.id().equals(id))
                    .filter(each -> clusterId == null
                            || each.cluster().orElse(clusterId).startsWith(clusterId))
                    .findFirst()
                    .orElseThrow(() -> new CommandException(
                            "earlier attempts used run %s, which is not among those of this location and cluster: pass the Backup and a run as arguments"
                                    .formatted(id)));
            report.print("Earlier attempts used run %s. To use another, add the arguments %s RUN."
                    .formatted(id, id.series()));
            return run;
        });
    }

    private Run chooseNewestRun(Repository repository, RecoverySources.Source source, RecoveryReport report) {
        Run newest = repository
                .forCluster(_ -> new Origin(source.cluster(), 0))
                .findNewestVerifiedRun(source.series(), report::warn)
                .filter(run -> run.cluster().map(source.cluster()::equals).orElse(true))
                .orElseThrow(() ->
                        new CommandException("cluster %s has no verified run of %s: name one from davit backup list"
                                .formatted(source.cluster(), source.series())));
        return new RunSelector(repository, report::warn)
                .preferRunWithVolumes(newest, request().toSpec(newest.id()).build());
    }

    private Optional<Deployment> chooseOperator(List<Deployment> operators) {
        List<Deployment> found = withoutOperator || !repositoryOption.isRemote() ? List.of() : operators;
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

    private RecoveryRequest request() {
        return new RecoveryRequest(namespaces, excluded, storageClassMapping, registryMapping, statusOf, reusedPvs);
    }

    /** Plans and carries out one attempt with the chosen run. */
    private final class Session {

        private final ClusterClient api;
        private final ClusterRestorer restorer;
        private final RunReader reader;
        private final RecoveryRecord record;
        private final Optional<Deployment> operator;
        private final RecoveryReport report;
        private final RestoreRunner runner;
        private final Recovery recovery;

        Session(
                KubernetesClient client,
                ClusterClient api,
                RunReader reader,
                RecoveryRecord record,
                Optional<Deployment> operator,
                RecoveryReport report) {
            this.api = api;
            this.restorer = new ClusterRestorer(client, api);
            this.reader = reader;
            this.record = record;
            this.operator = operator;
            this.report = report;
            this.runner = runnerFor(reader.run().id());
            this.recovery = new Recovery(api, reader, record, runner, report);
        }

        int recover() {
            if (!dryRun) {
                awaitEarlierAttempt();
            }
            RecoveryPlan plan = recovery.plan(request());
            printPlan(plan);
            if (dryRun) {
                recovery.requirePermissions(plan, overwrite);
                return report.printDryRun(previewObjects(plan)) ? ExitCode.OK : ExitCode.SOFTWARE;
            }
            boolean replace = overwrite
                    || (!confirmed
                            && !plan.in(RecoveryPlan.State.EXISTING).isEmpty()
                            && Confirmation.ask("Stop those workloads, and overwrite the existing data?"));
            if (!confirmed && !Confirmation.ask("Start the recovery?")) {
                runner.cleanUp();
                throw new CommandException("the recovery was not started");
            }
            RecoveryResult result = reportingInterruption(() -> recovery.carryOut(plan, replace));
            report.printResult(result, reader.run().id());
            return result.isComplete() ? ExitCode.OK : ExitCode.SOFTWARE;
        }

        private void awaitEarlierAttempt() {
            reportingInterruption(() -> {
                record.lastRun().filter(run -> !run.equals(reader.run().id())).ifPresent(other -> {
                    RestoreRunner earlier = runnerFor(other);
                    earlier.awaitEarlierRestores(report::onStatus);
                    earlier.cleanUp();
                });
                recovery.awaitEarlierAttempt();
                return true;
            });
        }

        /** Says what is left stopped or running after Ctrl-C or an error. */
        private <T> T reportingInterruption(Supplier<T> work) {
            Thread onExit = new Thread(
                    () -> {
                        printLeftovers();
                        report.printLast("The recovery was interrupted. Run this command again to continue.");
                    },
                    "recovery-interrupted");
            Runtime.getRuntime().addShutdownHook(onExit);
            try {
                return work.get();
            } catch (BackupException | KubernetesClientException e) {
                printLeftovers();
                throw e;
            } finally {
                try {
                    Runtime.getRuntime().removeShutdownHook(onExit);
                } catch (IllegalStateException e) {
                    // The hook is already running.
                }
            }
        }

        private void printLeftovers() {
            try {
                report.printLeftovers(recovery.stoppedWorkloads(request()), runner.leftovers());
            } catch (KubernetesClientException e) {
                report.warn("cannot tell which workloads are still stopped: " + FailureCause.describe(e));
            }
        }

        private Restore.Status previewObjects(RecoveryPlan plan) {
            return RestoreRunner.inProcess(restorer, reader)
                    .run(
                            plan.request()
                                    .toSpec(reader.run().id())
                                    // A pod's controller replaces it, and its admission needs objects that a dry run
                                    // lacks.
                                    .exclude(List.of(DataPath.VOLUMES_KIND, DataPath.COMMANDS_KIND, "pods"))
                                    .dryRun(),
                            _ -> {});
        }

        private void printPlan(RecoveryPlan plan) {
            Run run = reader.run();
            report.print(
                    "Plan for run %s of %s:".formatted(run.id(), run.started().truncatedTo(ChronoUnit.SECONDS)));
            report.print("  Store this plan in " + record.describe());
            operator.ifPresentOrElse(
                    each -> {
                        report.print("  Create the read-only BackupLocation %s/%s, and a Secret with the key%s"
                                .formatted(
                                        namespaceFor(each),
                                        Recovery.nameFor(run.id()),
                                        operatorIdentity ? "" : " and your credentials"));
                        report.print(
                                "  Grant cluster-admin to the ServiceAccount %s/%s, and remove all three at the end"
                                        .formatted(
                                                each.getMetadata().getNamespace(),
                                                OperatorRestoreRunner.serviceAccountOf(each)));
                    },
                    () -> report.print("  Send all data from this machine, without the backup operator"));
            report.printPlan(plan, overwrite);
        }

        private RestoreRunner runnerFor(RunId run) {
            String name = Recovery.nameFor(run);
            return operator.<RestoreRunner>map(each -> new OperatorRestoreRunner(
                            api,
                            each,
                            new ObjectMetaBuilder()
                                    .withNamespace(namespaceFor(each))
                                    .withName(name)
                                    .build(),
                            repositoryOption.toLocationAccess(name, !operatorIdentity),
                            report::print))
                    .orElseGet(() -> RestoreRunner.inProcess(restorer, reader));
        }

        private String namespaceFor(Deployment chosen) {
            return restoreNamespace != null
                    ? restoreNamespace
                    : chosen.getMetadata().getNamespace();
        }
    }
}
