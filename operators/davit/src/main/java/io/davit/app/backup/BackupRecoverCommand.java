package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.DurationFlag;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.OperatorClient;
import io.davit.backup.content.DataPath;
import io.davit.backup.migration.Migration;
import io.davit.backup.recovery.Approval;
import io.davit.backup.recovery.OperatorRestoreRunner;
import io.davit.backup.recovery.Recovery;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.backup.recovery.RecoveryRecord;
import io.davit.backup.recovery.RecoveryRequest;
import io.davit.backup.recovery.RecoveryResult;
import io.davit.backup.recovery.RecoveryScope;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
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
            "               --key-file backup.key --overwrite --dry-run"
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

    @Mixin
    private RestoreOptions options = new RestoreOptions();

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
            names = "--rehearsal",
            description =
                    "Rejects the cluster that wrote the backup, and leaves out what could write to its storage: BackupLocations, dumps of external databases, and workloads with inline volumes such as nfs and hostPath.")
    private boolean rehearsal;

    @Option(
            names = "--share-volumes-of",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Lets these workloads write to their inline volumes in a rehearsal, such as daemonsets.apps/logging/agent.")
    private List<String> sharingWorkloads = List.of();

    @Option(
            names = "--ready-timeout",
            paramLabel = "DURATION",
            description = "How long to wait at the end for the workloads that were ready in the backup (default: 5m).")
    private String readyTimeout = "5m";

    @Mixin
    private OverwriteOption overwrite = new OverwriteOption();

    @Option(
            names = "--approve",
            paramLabel = "ID",
            description = "Carries out the plan that a dry run has printed, and fails for any other plan or cluster.")
    private @Nullable String approvalId;

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask for confirmation. Does not imply --overwrite.")
    private boolean confirmed;

    @Option(
            names = "--dry-run",
            description =
                    "Shows the plan, checks that the cluster would accept it, and prints the command that approves it.")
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
        validateOptions();
        PrintWriter err = spec.commandLine().getErr();
        try (Repository repository = repositoryOption.openReadOnly();
                OperatorClient cluster = new OperatorClient(kubeconfig.loadConfigAndPrintCluster(err));
                RecoveryReport report = new RecoveryReport(spec.commandLine().getOut(), err)) {
            ClusterClient api = cluster.newClusterClient();
            if (!new AccessChecker(cluster.kubernetesClient()).hasAllPermissions(null)) {
                throw new CommandException(
                        "a recovery requires the cluster-admin role; for one namespace, use davit backup restore");
            }
            if (approval()
                    .filter(each -> !each.cluster().equals(clusterDigest(cluster.kubernetesClient(), api)))
                    .isPresent()) {
                throw new CommandException(
                        "this plan was approved for another cluster, so nothing was changed: check your kubeconfig, or review a plan for this one with --dry-run");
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
            if (restoreNamespace == null) {
                record.requireNoneElsewhere();
            }
            Run run = findNamedOrContinuedRun(runs, record, report)
                    .orElseGet(() -> chooseNewestRun(repository, sources.choose(backup, clusterId), report));
            if (rehearsal && sources.isFromThisCluster(run)) {
                throw new CommandException("this cluster wrote the backup: rehearse in another one");
            }
            try (RunReader reader = repository.openRun(run.id())) {

                return new Session(cluster.kubernetesClient(), api, reader, record, operator, report)
                        .recover(sources.isFromThisCluster(run));
            }
        } catch (BackupException | KubernetesClientException e) {
            throw new CommandException(FailureCause.describe(e) + ". Then run this command again", e);
        }
    }

    private void validateOptions() {
        DurationFlag.parse("--ready-timeout", readyTimeout);
        if (rehearsal && !reusedPvs.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--rehearsal cannot be combined with --reuse-pv, which attaches production's disks");
        }
        if (!rehearsal && !sharingWorkloads.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--share-volumes-of requires --rehearsal");
        }
    }

    /** A dry run ignores it, so that adding that option to any command shows what remains. */
    private Optional<Approval> approval() {
        return Optional.ofNullable(dryRun ? null : approvalId).map(Approval::parse);
    }

    private static String clusterDigest(KubernetesClient client, ClusterClient api) {
        return Approval.digestOfCluster(localCluster(api), client.getMasterUrl().toString());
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
        return new RecoveryRequest(
                options.namespaces(),
                options.excluded(),
                new TreeMap<>(options.storageClassMapping()),
                new TreeMap<>(options.registryMapping()),
                statusOf.stream().distinct().toList(),
                reusedPvs,
                options.prerequisites(),
                options.coveredVolumes(),
                rehearsal,
                sharingWorkloads);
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
        private final RecoveryScope scope;
        private final Recovery recovery;
        private final String cluster;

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
            this.cluster = clusterDigest(client, api);
            this.scope = RecoveryScope.resolve(api, reader, record, request());
            this.recovery = new Recovery(api, reader, scope, record, runner, report);
        }

        /** @param ownSource whether this cluster wrote the backup */
        int recover(boolean ownSource) {
            if (!dryRun) {
                awaitEarlierAttempt();
            }
            RecoveryAdvice advice = new RecoveryAdvice(
                    scope,
                    new RecoveryCommands(
                            spec.commandLine().getParseResult(),
                            reader.run().id(),
                            each -> recovery.approvalOf(each, cluster)));
            Migration mappings = scope.tryMappings();
            RecoveryPlan plan = choosePlan();
            requireMappingsMatch(plan, mappings);
            printPlan(plan, mappings);
            if (ownSource) {
                report.warn(
                        "this cluster wrote the backup, so the recovery changes its own source. For a rehearsal, use another cluster");
            }
            if (dryRun) {
                recovery.requirePermissions(plan);
                boolean accepted = report.printPreview(previewObjects());
                report.print(advice.afterDryRun(plan, accepted));
                return accepted ? ExitCode.OK : ExitCode.SOFTWARE;
            }
            RecoveryPlan approved = confirmed || approval().isPresent() ? plan : askUser(plan);
            RecoveryResult result = reportingInterruption(() -> recovery.carryOut(
                    approved, approval().orElse(null), DurationFlag.parse("--ready-timeout", readyTimeout)));
            report.printResult(result);
            report.print(advice.afterAttempt(result));
            return result.isComplete() ? ExitCode.OK : ExitCode.SOFTWARE;
        }

        /** An approval that an attempt has used continues that attempt, and approves nothing anew. */
        private RecoveryPlan choosePlan() {
            RecoveryPlan current = recovery.plan();
            if (approval().filter(recovery::continues).isPresent()) {
                return current;
            }
            recovery.requireOverwritable(current, overwrite.names());
            RecoveryPlan plan = overwrite.applyTo(current);
            scope.requireNoExcludedHolder(plan.overwritten().stream()
                    .filter(name -> !overwrite.names().contains(name))
                    .toList());
            if (approval()
                    .filter(each -> !each.equals(recovery.approvalOf(plan, cluster)))
                    .isPresent()) {
                runner.cleanUp();
                throw new CommandException(
                        "the cluster or the options have changed since this plan was made, so nothing was changed: add --dry-run to review the new plan");
            }
            return plan;
        }

        /** A mapping may be meant for another Backup, so one that matches nothing stops only a plan that overwrites. */
        private void requireMappingsMatch(RecoveryPlan plan, Migration mappings) {
            if (!plan.overwritten().isEmpty()) {
                RecoveryScope.reject(Stream.concat(
                                options.storageClassMapping().keySet().stream()
                                        .flatMap(name -> Stream.ofNullable(mappings.unmatchedStorageClasses()
                                                .get(name)))
                                        .map("--map-storage-class: "::concat),
                                options.registryMapping().keySet().stream()
                                        .flatMap(name -> Stream.ofNullable(
                                                mappings.unmatchedRegistries().get(name)))
                                        .map("--map-registry: "::concat))
                        .toList());
            }
        }

        private RecoveryPlan askUser(RecoveryPlan plan) {
            String alternative = "add --dry-run, and run the command that it prints";
            boolean replace = !overwrite.isGiven()
                    && !plan.existingData().isEmpty()
                    && Confirmation.ask("Stop those workloads, and overwrite the existing data?", alternative);
            if (!Confirmation.ask("Start the recovery?", alternative)) {
                runner.cleanUp();
                throw new CommandException("the recovery was not started");
            }
            return replace ? plan.overwriting(plan.existingData()) : plan;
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
                        report.printLast("The recovery was interrupted. Run this command again%s to continue."
                                .formatted(approval().isEmpty() && overwrite.isGiven() ? " without --overwrite" : ""));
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
                report.printLeftovers(recovery.stoppedWorkloads(), runner.leftovers());
            } catch (KubernetesClientException e) {
                report.warn("cannot tell which workloads are still stopped: " + FailureCause.describe(e));
            }
        }

        private Restore.Status previewObjects() {
            return RestoreRunner.inProcess(restorer, reader)
                    .run(
                            scope.toSpec()
                                    // A pod's controller replaces it, and its admission needs objects that a dry run
                                    // lacks.
                                    .exclude(List.of(DataPath.VOLUMES_KIND, DataPath.COMMANDS_KIND, "pods"))
                                    .dryRun(),
                            _ -> {});
        }

        private void printPlan(RecoveryPlan plan, Migration mappings) {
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
            new RecoveryPlanPrinter(report, scope).print(plan, mappings);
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
