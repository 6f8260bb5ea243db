package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Backs up applications and restores them into other namespaces, while the operator, the API server, the data movers and
 * the object store are each killed once. The seed determines the phases and the delays.
 */
final class RestoreDrill {

    private static final System.Logger LOG = System.getLogger(RestoreDrill.class.getName());
    private static final String DATA_MOVER_SELECTOR = "--all-namespaces --selector davit.io/backup-pod";
    private static final String OPERATOR_SELECTOR = "--namespace davit --selector app.kubernetes.io/name=backup";
    private static final String CHECKSUM_COMMAND = "find /data /logs -type f -exec md5sum {} + | sort";

    private static final String APPLICATION_YAML = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: NAME, labels: {example.com/sidecar: enabled, example.com/uid-range: enabled}}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: app, namespace: NAME}
            spec:
              selector: {matchLabels: {app: app}}
              template:
                metadata: {labels: {app: app}}
                spec:
                  terminationGracePeriodSeconds: 0
                  nodeSelector: {topology.kubernetes.io/zone: a}
                  tolerations: [{key: dedicated, operator: Exists}]
                  containers:
                  - {name: app, image: "busybox:1.37", volumeMounts: [{name: data, mountPath: /data}, {name: logs, mountPath: /logs}]}
              volumeClaimTemplates:
              - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
              - {metadata: {name: logs}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            ---
            apiVersion: davit.io/v1
            kind: Backup
            metadata: {name: NAME}
            spec: {sources: [{namespaces: [NAME], volumes: {}}], locationRef: {name: offsite}}
            """;

    /** In the order within a phase. The work could finish while the drill waits for one of the last two to return. */
    private enum KillTarget {
        DATA_MOVER,
        OPERATOR,
        API_SERVER,
        OBJECT_STORE
    }

    private final Node node;
    private final S3Server objectStore;
    private final RandomGenerator random;
    private final List<String> applicationNames;

    /** @param applications how many are backed up and restored concurrently */
    RestoreDrill(Node node, S3Server objectStore, int seed, int applications) {
        this.node = node;
        this.objectStore = objectStore;
        this.random = new SplittableRandom(seed);
        this.applicationNames = IntStream.range(seed, seed + applications)
                .mapToObj(number -> "drill-" + number)
                .toList();
    }

    void run() throws IOException, InterruptedException {
        Map<String, String> checksums = deploy();
        List<KillTarget> victims = new ArrayList<>(List.of(KillTarget.values()));
        Collections.shuffle(victims, random);
        int duringBackup = random.nextInt(1, victims.size());

        runWithKills("BackupRun", "backupRef: {name: NAME}", victims.subList(0, duringBackup));
        runWithKills(
                "Restore",
                "backup: NAME, locationRef: {name: offsite}, namespaceMapping: {NAME: NAME-copy}",
                victims.subList(duringBackup, victims.size()));

        for (String name : applicationNames) {

            assertThat(exec(name + "-copy", CHECKSUM_COMMAND))
                    .as(name)
                    .isEqualTo(checksums.get(name))
                    .hasLineCount(21);
            node.awaitCondition("backuprun/" + name, "Ready");
            node.run("kubectl delete --wait=false namespace/%1$s namespace/%1$s-copy backup/%1$s".formatted(name));
            LOG.log(System.Logger.Level.INFO, name + " restored identical bytes");
        }
    }

    private Map<String, String> deploy() throws IOException, InterruptedException {
        for (String name : applicationNames) {
            for (int volume = 0; volume < 4; volume++) {
                node.provisionVolume(name + "-" + volume);
            }
        }
        applyForEach(APPLICATION_YAML);
        Map<String, String> checksums = new HashMap<>();
        for (String name : applicationNames) {
            checksums.put(
                    name,
                    exec(
                            name,
                            "for i in $(seq 20); do dd if=/dev/urandom of=/data/$i bs=1M count=1 2>/dev/null; done; echo %s >/logs/name; %s"
                                    .formatted(name, CHECKSUM_COMMAND)));
        }
        return checksums;
    }

    private void runWithKills(String kind, String spec, List<KillTarget> victims)
            throws IOException, InterruptedException {
        applyForEach("{apiVersion: davit.io/v1, kind: %s, metadata: {name: NAME}, spec: {%s}}\n".formatted(kind, spec));
        String objects = kind + " " + String.join(" ", applicationNames);
        for (KillTarget victim : victims.stream().sorted().toList()) {
            if (victim == KillTarget.DATA_MOVER || random.nextBoolean()) {
                awaitDataMover(objects);
            }
            String steps = node.run("sleep %s; kubectl get %s -o jsonpath='{..status.progress}' || true"
                    .formatted(random.nextInt(victim == KillTarget.DATA_MOVER ? 200 : 1_000) / 1_000.0, objects));
            kill(victim);
            LOG.log(System.Logger.Level.INFO, "Killed %s during %s: %s".formatted(victim, objects, steps));
        }
        for (String name : applicationNames) {
            JsonNode status = node.awaitCondition(kind + "/" + name, "Ready");
            assertThat(status.toString()).doesNotContain(VolumeCluster.FALLBACK_WARNING);
            assertThat(status.has("missing"))
                    .as("%s is partial: %s", name, status)
                    .isFalse();
        }
    }

    /** Waits until a data mover is running, unless the work ends first. */
    private void awaitDataMover(String objects) throws IOException, InterruptedException {
        node.run("""
                until kubectl get pods %s --field-selector status.phase=Running -o name | grep -q .; do
                  [ "$(kubectl get %s -o jsonpath='{..status.completionTime} {..failure.reason}' | wc -w)" -lt %d ] || exit 0
                  sleep 0.3
                done
                """.formatted(DATA_MOVER_SELECTOR, objects, applicationNames.size()));
    }

    private void kill(KillTarget victim) throws IOException, InterruptedException {
        switch (victim) {
            // A new pod avoids the kubelet's growing restart delay.
            case OPERATOR ->
                node.run(node.killContainersCommand(OPERATOR_SELECTOR) + "kubectl delete pods --force "
                        + OPERATOR_SELECTOR + " | grep deleted");
            case DATA_MOVER ->
                node.run(
                        random.nextBoolean()
                                ? node.killContainersCommand(DATA_MOVER_SELECTOR)
                                : "kubectl delete pods --ignore-not-found --wait=false " + DATA_MOVER_SELECTOR);
            case OBJECT_STORE -> objectStore.restart(Duration.ofSeconds(random.nextInt(1, 8)));
            case API_SERVER ->
                node.run(
                        "kill -KILL $(cat /run/kube-apiserver.pid); until sleep 1 && kubectl get --raw /readyz; do :; done");
        }
    }

    private void applyForEach(String manifests) throws IOException, InterruptedException {
        node.apply(applicationNames.stream()
                .map(name -> manifests.replace("NAME", name))
                .collect(Collectors.joining("---\n")));
    }

    private String exec(String namespace, String script) throws IOException, InterruptedException {
        node.run("kubectl rollout status statefulset/app --timeout 5m --namespace " + namespace);
        return node.run("kubectl exec app-0 --namespace %s -- sh -c %s".formatted(namespace, quote(script)));
    }
}
