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

/** Runs a Redis primary with replicas. Replication is asynchronous: a failover can lose writes that no replica has confirmed. */
@Operator
class RedisGroups {
    static final String POD_NAME = "statefulset.kubernetes.io/pod-name";
    static final Duration FAILOVER_DELAY = Duration.ofMinutes(2);

    record Primary(String name, @Nullable Instant downSince) {}

    private final Redis redis;

    RedisGroups(Redis redis) {
        this.redis = redis;
    }

    /** A server starts as its own replica, and takes writes only once it is promoted and has a replica. This fences an old primary. */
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

    /** Decides which server is the primary. After a switchover, the previous one replicates from its successor. */
    @External(keep = true)
    Primary primary(RedisGroup group, Topology topology, Optional<Primary> primary, Now now) {
        String current = primary.map(Primary::name).orElse(name(group) + "-0");
        if (topology.isUp(current)) {
            return new Primary(topology.upstreamOf(current).orElse(current), null);
        }
        Instant downSince = primary.map(Primary::downSince).orElseGet(now::instant);
        Optional<String> successor =
                now.reached(downSince.plus(FAILOVER_DELAY)) ? redis.mostAdvancedReplica(topology) : Optional.empty();
        return successor.map(it -> new Primary(it, null)).orElse(new Primary(current, downSince));
    }

    @Desired
    Service service(RedisGroup group, Primary primary) {
        return new ServiceBuilder()
                .withNewSpec()
                .addToSelector(POD_NAME, primary.name())
                .addNewPort()
                .withPort(6379)
                .endPort()
                .endSpec()
                .build();
    }

    /** Takes the primary from the Service, so that no server is promoted before the decision is stored. */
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
        topology.servers().values().stream()
                .filter(it -> !it.equals(target) && !it.upstream().equals(target.address()))
                .forEach(it -> redis.follow(it, target));
    }

    @BeforeDisruption("servers")
    void release(RedisGroup group, Pod pod, List<Pod> pods, Topology topology, Service service, Disruption disruption) {
        String primary = selected(service);
        boolean isPrimary = name(pod).equals(primary);
        // A server that the operator cannot reach may still serve clients, unless the kubelet cannot reach it either.
        boolean isDown = !topology.isUp(name(pod)) && !Readiness.isPodReady(pod);
        if (isDown && !(isPrimary && disruption.isRemoval())) {
            return;
        }
        List<String> replicas = topology.replicasOf(primary);
        boolean othersInSync = pods.stream()
                .map(Resources::name)
                .filter(other -> !other.equals(name(pod)) && !other.equals(primary))
                .allMatch(replicas::contains);
        if (!topology.isPrimary(primary) || !othersInSync || (isPrimary && replicas.isEmpty())) {
            throw new Waiting("Degraded", "a server is down or is catching up");
        }
        if (isPrimary && disruption.othersEligible()) {
            throw new Waiting("PrimaryLast", "replicas go first");
        }
        if (isPrimary) {
            // The lowest ordinal survives every scale-down.
            redis.startSwitchover(topology.server(primary), topology.server(replicas.getFirst()));
            throw new Waiting("Switchover", "the Service still selects " + primary);
        }
    }

    @Ready
    boolean replicating(RedisGroup group, Topology topology) {
        return topology.servers().keySet().stream()
                .anyMatch(it -> topology.isPrimary(it)
                        && topology.replicasOf(it).size() == group.getSpec().replicas() - 1);
    }

    @Reported
    RedisGroup.Status status(RedisGroup group, Service service) {
        return new RedisGroup.Status(selected(service));
    }

    static String selected(Service service) {
        return Objects.requireNonNull(service.getSpec().getSelector().get(POD_NAME));
    }
}
