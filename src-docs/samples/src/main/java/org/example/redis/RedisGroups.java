package org.example.redis;

import static io.davit.operator.Resources.labels;
import static io.davit.operator.Resources.name;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.External;
import io.davit.operator.Now;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Selection;
import io.davit.operator.Template;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Redis primary with replicas. Replication is asynchronous, so a failover can lose writes that no replica has
 * confirmed.
 */
@Operator
class RedisGroups {
    static final String POD_NAME = "statefulset.kubernetes.io/pod-name";
    static final Duration FAILOVER_DELAY = Duration.ofMinutes(2);

    record Primary(String name, @Nullable Instant downSince) {}

    private final Redis redis;

    RedisGroups(Redis redis) {
        this.redis = redis;
    }

    /**
     * A server starts as its own replica, and takes writes only once it is promoted and has a replica. This fences an
     * old primary.
     */
    @Desired
    StatefulSet servers(RedisGroup group) {
        return Template.of("""
                spec:
                  replicas: ${replicas}
                  selector: {matchLabels: "${labels}"}
                  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
                  template:
                    metadata: {labels: "${labels}"}
                    spec:
                      containers:
                      - name: redis
                        image: ${image}
                        args: [--port, "6379", --replicaof, 127.0.0.1, "6379", --min-replicas-to-write, "1",
                               --appendonly, "yes", --appendfsync, always, --repl-diskless-sync-delay, "0"]
                        readinessProbe: {tcpSocket: {port: 6379}, periodSeconds: 1}
                        volumeMounts: [{name: data, mountPath: /data}]
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """)
                .with("replicas", group.getSpec().replicas())
                .with("image", group.getSpec().image())
                .with("labels", labels(group))
                .as(StatefulSet.class);
    }

    @Related
    Selection<Pod> pods(RedisGroup group) {
        return Selection.labelled(labels(group));
    }

    @Observed(every = "1s")
    Topology topology(RedisGroup group, List<Pod> pods) {
        return redis.topology(pods);
    }

    /** Decides which server is the primary. */
    @External(keep = true)
    Primary primary(RedisGroup group, Topology topology, Optional<Primary> primary, Now now) {
        String current = primary.map(Primary::name).orElse(name(group) + "-0");
        if (topology.isUp(current)) {
            // After a switchover, the former primary replicates from its successor.
            return new Primary(topology.upstreamOf(current).orElse(current), null);
        }
        Instant downSince = primary.map(Primary::downSince).orElse(now.instant());
        if (now.reached(downSince.plus(FAILOVER_DELAY))) {
            Optional<String> successor = redis.mostAdvancedReplica(topology);
            if (successor.isPresent()) {
                return new Primary(successor.get(), null);
            }
        }
        return new Primary(current, downSince);
    }

    @Desired
    Service service(RedisGroup group, Primary primary) {
        return new ServiceBuilder().withNewSpec()
                .addToSelector(POD_NAME, primary.name())
                .addNewPort().withPort(6379).endPort()
                .endSpec().build();
    }

    /** Takes the primary from the Service, so that no server is promoted before clients are sent to it. */
    @External(keep = true)
    void roles(RedisGroup group, Topology topology, Service service) {
        String primary = selected(service);
        if (!topology.isUp(primary)) {
            throw new Waiting("PrimaryDown", primary + " does not respond");
        }
        Topology.Server target = topology.server(primary);
        if (!target.primary()) {
            redis.promote(target);
        }
        for (Topology.Server server : topology.servers().values()) {
            boolean follows = server.upstream().equals(target.address());
            if (!server.equals(target) && !follows) {
                redis.follow(server, target);
            }
        }
    }

    @BeforeDisruption("servers")
    void release(RedisGroup group, Pod pod, List<Pod> pods, Topology topology, Service service, Disruption disruption) {
        String primary = selected(service);
        boolean isPrimary = name(pod).equals(primary);
        boolean removesPrimary = isPrimary && disruption.isRemoval();
        if (isDown(pod, topology) && !removesPrimary) {
            return;
        }
        if (!isHealthyWithout(pod, pods, topology, primary)) {
            throw new Waiting("Degraded", "a server is down or is catching up");
        }
        if (isPrimary && disruption.othersEligible()) {
            throw new Waiting("PrimaryLast", "replicas go first");
        }
        if (isPrimary) {
            // The lowest ordinal survives every scale-down.
            String successor = topology.replicasOf(primary).getFirst();
            redis.startSwitchover(topology.server(primary), topology.server(successor));
            throw new Waiting("Switchover", "the Service still selects " + primary);
        }
    }

    /** A server that the operator cannot reach may still serve clients, unless the kubelet cannot reach it either. */
    private static boolean isDown(Pod pod, Topology topology) {
        return !topology.isUp(name(pod)) && !Readiness.isPodReady(pod);
    }

    /** Returns whether the primary is up, and the servers other than this pod replicate from it. */
    private static boolean isHealthyWithout(Pod pod, List<Pod> pods, Topology topology, String primary) {
        List<String> replicas = topology.replicasOf(primary);
        boolean othersInSync = pods.stream()
                .map(Resources::name)
                .filter(other -> !other.equals(name(pod)) && !other.equals(primary))
                .allMatch(replicas::contains);
        boolean lacksSuccessor = name(pod).equals(primary) && replicas.isEmpty();
        return topology.isPrimary(primary) && othersInSync && !lacksSuccessor;
    }

    @Ready
    boolean replicating(RedisGroup group, Topology topology) {
        int replicas = group.getSpec().replicas() - 1;
        return topology.servers().keySet().stream()
                .filter(topology::isPrimary)
                .anyMatch(primary -> topology.replicasOf(primary).size() == replicas);
    }

    @Reported
    RedisGroup.Status status(RedisGroup group, Service service) {
        return new RedisGroup.Status(selected(service));
    }

    static String selected(Service service) {
        return Objects.requireNonNull(service.getSpec().getSelector().get(POD_NAME));
    }
}
