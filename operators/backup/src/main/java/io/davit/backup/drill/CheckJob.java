package io.davit.backup.drill;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Drill;
import io.davit.locations.BackupException;
import io.davit.locations.Disruptions;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodUser;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Runs one check of a drill as a Job. */
final class CheckJob {

    private final KubernetesClient client;
    private final ScratchNamespace scratch;
    private final Drill.Check check;
    private final List<String> claimNames;
    private final List<DataPath> dumps;

    /** @param data the volumes and dumps of the drill */
    CheckJob(KubernetesClient client, ScratchNamespace scratch, Drill.Check check, List<DataPath> data) {
        this.client = client;
        this.scratch = scratch;
        this.check = check;
        List<String> dumpNames = Objects.requireNonNullElse(check.dumps(), List.of());
        List<DataPath> available =
                data.stream().filter(path -> !path.isVolume()).toList();
        if (!names(available).containsAll(dumpNames)) {
            throw CheckMonitor.failure(
                    check, "needs the dumps %s, but the run has %s".formatted(dumpNames, names(available)));
        }
        this.dumps = available.stream()
                .filter(dump -> dumpNames.contains(dump.name()))
                .toList();

        List<String> restored = names(data.stream().filter(DataPath::isVolume).toList());
        List<String> requested = Objects.requireNonNullElse(check.claimNames(), List.of());
        this.claimNames = requested.isEmpty() && dumps.isEmpty() ? restored : requested;
        if (claimNames.isEmpty() && dumps.isEmpty()) {
            throw CheckMonitor.failure(
                    check,
                    "has nothing to check: the run has no volumes"
                            + (available.isEmpty() ? "" : ". Set dumps to " + names(available)));
        }
        if (!restored.containsAll(claimNames)) {
            throw CheckMonitor.failure(check, "needs the PVCs %s, but the run has %s".formatted(claimNames, restored));
        }
    }

    private static List<String> names(List<DataPath> data) {
        return data.stream().map(DataPath::name).toList();
    }

    String name() {
        return check.name();
    }

    List<DataPath> dumps() {
        return dumps;
    }

    boolean skipsNetworkProbe() {
        return Boolean.TRUE.equals(check.skipNetworkProbe());
    }

    /** @throws BackupException unless the command succeeds */
    void run(ExecPods pods, DumpVolume dumpVolume, CheckMonitor monitor, Consumer<String> progress) {
        PodSpec pod = buildPod();
        scratch.requireIsolated(
                Disruptions.retry(() -> client.resource(buildJob(pod)).dryRun().create())
                        .getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getLabels());
        if (!dumps.isEmpty()) {
            progress.accept("copying the dumps for check " + name());
            dumpVolume.addTo(pod, dumps);
        }
        progress.accept("starting check " + name());
        try (NetworkProbe probe = skipsNetworkProbe() ? null : new NetworkProbe(pods, scratch, check)) {
            if (probe != null) {
                probe.addTo(pod);
            }
            monitor.awaitSuccess(check, client.resource(buildJob(pod)).create(), progress);
        }
    }

    static Volume volume(String name, String claimName) {
        return new VolumeBuilder()
                .withName(name)
                .withNewPersistentVolumeClaim(claimName, false)
                .build();
    }

    private PodSpec buildPod() {
        Pod pod = HelperPodSpecs.buildIdlePod(scratch.name(), check.image(), List.of());
        if (check.runAsUser() != null) {
            pod = HelperPodSpecs.withRestrictedSecurityContext(
                    pod, new PodUser(check.runAsUser(), check.runAsUser(), null, null));
        }
        PodSpecBuilder spec = pod.getSpec()
                .edit()
                .withTolerations(Objects.requireNonNullElse(check.tolerations(), List.of()))
                .editFirstContainer()
                .withCommand(check.command())
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .endContainer();
        for (int i = 0; i < claimNames.size(); i++) {
            spec.addToVolumes(volume("volume-" + i, claimNames.get(i)))
                    .editFirstContainer()
                    .addNewVolumeMount()
                    .withName("volume-" + i)
                    .withMountPath("/volumes/" + claimNames.get(i))
                    .endVolumeMount()
                    .endContainer();
        }
        return spec.build();
    }

    private Job buildJob(PodSpec pod) {
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace(scratch.name())
                .withGenerateName("drill-" + check.name() + "-")
                .withLabels(scratch.labels())
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withNewTemplate()
                .withMetadata(scratch.isolate(new ObjectMeta()))
                .withSpec(pod)
                .endTemplate()
                .endSpec()
                .build();
    }
}
