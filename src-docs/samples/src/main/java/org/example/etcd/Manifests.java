package org.example.etcd;

import static io.davit.operator.Resources.labels;
import static io.davit.operator.Resources.name;
import static java.util.stream.Collectors.joining;

import io.davit.operator.PodTemplates;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The Kubernetes objects of an etcd cluster. */
final class Manifests {

    private Manifests() {}

    static String domain(EtcdCluster cluster) {
        return name(cluster, "", Service.class) + "." + cluster.getMetadata().getNamespace() + ".svc";
    }

    static String peerUrl(EtcdCluster cluster, String pod) {
        return "https://" + pod + "." + domain(cluster) + ":2380";
    }

    static Service service(EtcdCluster cluster) {
        return Template.of("""
                spec:
                  clusterIP: None
                  publishNotReadyAddresses: true
                  selector: ${labels}
                  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
                """).with("labels", labels(cluster)).as(Service.class);
    }

    static PodDisruptionBudget budget(EtcdCluster cluster) {
        return Template.of("""
                spec:
                  maxUnavailable: 1
                  selector: {matchLabels: "${labels}"}
                """).with("labels", labels(cluster)).as(PodDisruptionBudget.class);
    }

    static ConfigMap initialPeers(EtcdCluster cluster) {
        String set = name(cluster, "", StatefulSet.class);
        Stream<String> pods = IntStream.range(0, cluster.getSpec().replicas()).mapToObj(ordinal -> set + "-" + ordinal);
        return peers(cluster, "new", pods);
    }

    /** A new member that starts before it is listed here exits, and reads the list again after its restart. */
    static ConfigMap existingPeers(EtcdCluster cluster, Members members) {
        return peers(cluster, "existing", members.all().stream().map(Members.Member::name));
    }

    static StatefulSet servers(EtcdCluster cluster, Service service, ConfigMap peers, Secret tls) {
        return Template.of("""
                spec:
                  replicas: ${replicas}
                  serviceName: ${service}
                  selector: {matchLabels: "${labels}"}
                  template: ${pod}
                  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
                """)
                .with("replicas", cluster.getSpec().replicas())
                .with("service", name(service))
                .with("labels", labels(cluster))
                .with("pod", PodTemplates.merge(pod(cluster, peers, tls), cluster.getSpec().podTemplate()))
                .as(StatefulSet.class);
    }

    private static ConfigMap peers(EtcdCluster cluster, String state, Stream<String> pods) {
        String urls = pods.sorted().map(pod -> pod + "=" + peerUrl(cluster, pod)).collect(joining(","));
        return new ConfigMapBuilder()
                .addToData("ETCD_INITIAL_CLUSTER_STATE", state)
                .addToData("ETCD_INITIAL_CLUSTER", urls)
                .build();
    }

    private static PodTemplateSpec pod(EtcdCluster cluster, ConfigMap peers, Secret tls) {
        return Template.of("""
                metadata:
                  labels: ${labels}
                spec:
                  automountServiceAccountToken: false
                  enableServiceLinks: false
                  securityContext: {runAsUser: 1000, fsGroup: 1000}
                  containers:
                  - name: etcd
                    image: ${image}
                    command:
                    - etcd
                    - --name=$(POD)
                    - --data-dir=/data/etcd
                    - --listen-client-urls=https://0.0.0.0:2379
                    - --listen-peer-urls=https://0.0.0.0:2380
                    - --listen-metrics-urls=http://0.0.0.0:2381
                    - --advertise-client-urls=https://$(POD).${domain}:2379
                    - --initial-advertise-peer-urls=${peerUrl}
                    - --client-cert-auth
                    - --trusted-ca-file=/tls/ca.crt
                    - --cert-file=/tls/tls.crt
                    - --key-file=/tls/tls.key
                    - --peer-client-cert-auth
                    - --peer-trusted-ca-file=/tls/ca.crt
                    - --peer-cert-file=/tls/tls.crt
                    - --peer-key-file=/tls/tls.key
                    - --peer-skip-client-san-verification # a pod that has just started has no DNS record yet
                    env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                    envFrom: [{configMapRef: {name: "${peers}"}}]
                    readinessProbe: {httpGet: {path: /readyz, port: 2381}, periodSeconds: 3, timeoutSeconds: 5}
                    volumeMounts: [{name: data, mountPath: /data}, {name: tls, mountPath: /tls}]
                  volumes: [{name: tls, secret: {secretName: "${tls}"}}]
                """)
                .with("labels", labels(cluster)).with("image", cluster.getSpec().image())
                .with("domain", domain(cluster)).with("peerUrl", peerUrl(cluster, "$(POD)"))
                .with("peers", name(peers)).with("tls", name(tls))
                .as(PodTemplateSpec.class);
    }
}
