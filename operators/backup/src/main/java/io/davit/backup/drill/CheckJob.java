package io.davit.backup.drill;

import io.davit.crds.backup.Drill;
import io.davit.locations.BackupException;
import io.davit.locations.Disruptions;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.PodUser;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs one check of a drill as a Job. */
final class CheckJob {

    private static final String FAILURE_REASON = "CheckFailed";
    private static final int START_TIMEOUT_MINUTES = 10;
    private static final int MAX_OUTPUT_LENGTH = 1_000;

    private final KubernetesClient client;
    private final ScratchNamespace scratch;
    private final Drill.Check check;
    private final List<String> claimNames;

    /** @param restored the names of the drill's PVCs */
    CheckJob(KubernetesClient client, ScratchNamespace scratch, Drill.Check check, List<String> restored) {
        this.client = client;
        this.scratch = scratch;
        this.check = check;
        this.claimNames = check.claimNames() == null || check.claimNames().isEmpty() ? restored : check.claimNames();
        if (claimNames.isEmpty() || !restored.containsAll(claimNames)) {
            throw failure("needs the PVCs %s, but the run has %s".formatted(claimNames, restored));
        }
    }

    String name() {
        return check.name();
    }

    /** @throws BackupException unless the command succeeds */
    void run() {
        Job desired = build();
        scratch.requireIsolated(
                Disruptions.retry(() -> client.resource(desired).dryRun().create())
                        .getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getLabels());
        Job job = client.resource(desired).create();
        for (int minutes = 1; !awaitEnd(job); minutes++) {
            if (minutes >= START_TIMEOUT_MINUTES
                    && containerStates(job).allMatch(state -> state.getWaiting() != null)) {
                throw failure("did not start: see kubectl get events -n " + scratch.name());
            }
        }
        Job ended = client.resource(job).get();
        if (ended == null || !hasCondition(ended, "Complete")) {
            throw failure(containerStates(job)
                    .flatMap(state -> Stream.ofNullable(state.getTerminated()))
                    .findFirst()
                    .map(end -> {
                        String output =
                                Objects.requireNonNullElse(end.getMessage(), "").strip();
                        return "failed with exit code %d: %s"
                                .formatted(
                                        end.getExitCode(),
                                        output.substring(Math.max(0, output.length() - MAX_OUTPUT_LENGTH)));
                    })
                    .orElse("was deleted or evicted"));
        }
    }

    /** Returns false if the Job is still active after a minute. */
    private boolean awaitEnd(Job job) {
        try {
            client.resource(job)
                    .waitUntilCondition(
                            now -> now == null || hasCondition(now, "Complete") || hasCondition(now, "Failed"),
                            1,
                            TimeUnit.MINUTES);
            return true;
        } catch (KubernetesClientTimeoutException e) {
            return false;
        }
    }

    private static boolean hasCondition(Job job, String type) {
        return job.getStatus() != null
                && job.getStatus().getConditions().stream()
                        .anyMatch(each ->
                                each.getType().equals(type) && each.getStatus().equals("True"));
    }

    private Stream<ContainerState> containerStates(Job job) {
        return client
                .pods()
                .inNamespace(scratch.name())
                .withLabelSelector(job.getSpec().getSelector())
                .list()
                .getItems()
                .stream()
                .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                .map(ContainerStatus::getState);
    }

    private Job build() {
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
            spec.addNewVolume()
                    .withName("volume-" + i)
                    .withNewPersistentVolumeClaim(claimNames.get(i), false)
                    .endVolume()
                    .editFirstContainer()
                    .addNewVolumeMount()
                    .withName("volume-" + i)
                    .withMountPath("/volumes/" + claimNames.get(i))
                    .endVolumeMount()
                    .endContainer();
        }
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace(scratch.name())
                .withGenerateName("drill-" + check.name() + "-")
                .withLabels(scratch.labels())
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(scratch.labels())
                // A sidecar would wait for the network, and bring a token.
                .addToLabels("sidecar.istio.io/inject", "false")
                .addToAnnotations("linkerd.io/inject", "disabled")
                .endMetadata()
                .withSpec(spec.build())
                .endTemplate()
                .endSpec()
                .build();
    }

    private BackupException failure(String problem) {
        return new BackupException(FAILURE_REASON, "check " + check.name() + " " + problem);
    }
}
