package org.example.postgres;

import static io.davit.operator.Resources.labels;
import static io.davit.operator.Resources.name;
import static java.util.Objects.requireNonNullElse;

import io.davit.operator.Desired;
import io.davit.operator.Live;
import io.davit.operator.Operator;
import io.davit.operator.PodTemplates;
import io.davit.operator.Ready;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.RestartOnChange;
import io.davit.operator.Selection;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Optional;

/** Runs a PostgreSQL server. Its volume and its superuser's Secret outlive it. */
@Operator(orderedTeardown = true)
class PostgresServers {

    private static final String VERSION = "app.kubernetes.io/version";

    @Desired(value = "superuser", keep = true)
    Secret superuser(PostgresServer server, Optional<Secret> superuser) {
        return Credentials.generate("postgres", superuser);
    }

    @Desired
    ConfigMap settings(PostgresServer server) {
        List<String> lines = requireNonNullElse(server.getSpec().settings(), List.of());
        String config = "listen_addresses = '*'\n" + String.join("\n", lines);
        return new ConfigMapBuilder().addToData("postgresql.conf", config).build();
    }

    @Desired
    Service service(PostgresServer server) {
        return Template.of("""
                metadata:
                  labels: ${labels}
                spec:
                  clusterIP: None
                  selector: ${labels}
                  ports: [{name: postgres, port: 5432}, {name: metrics, port: 9187}]
                """).with("labels", labels(server)).as(Service.class);
    }

    /** Exists only while an upgrade is pending. */
    @Desired(value = "migration", once = true)
    Optional<Job> migration(PostgresServer server, @Live Optional<StatefulSet> postgres,
            Service service, Secret superuser) {
        boolean outdated = postgres.isPresent() && !version(postgres.get()).equals(server.getSpec().version());
        if (!outdated) {
            return Optional.empty();
        }
        return Optional.of(Template.of("""
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      containers:
                      - name: migration
                        image: postgres:${version}
                        command: [psql, --host, "${host}", --username, postgres, --command, "${sql}"]
                        env: [{name: PGPASSWORD, valueFrom: {secretKeyRef: {name: "${secret}", key: password}}}]
                """)
                .with("version", server.getSpec().version()).with("sql", server.getSpec().migration())
                .with("host", name(service)).with("secret", name(superuser))
                .as(Job.class));
    }

    /** Volume claim templates are immutable, so a new size recreates the StatefulSet. Its pod keeps running. */
    @Desired(recreate = true)
    StatefulSet postgres(PostgresServer server, Service service, Secret superuser,
            @RestartOnChange ConfigMap settings, @Ready Optional<Job> migration) {
        return Template.of("""
                metadata:
                  labels: {app.kubernetes.io/version: "${version}"}
                spec:
                  serviceName: ${service}
                  selector: {matchLabels: "${labels}"}
                  template: ${pod}
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: "${size}"}}}
                """)
                .with("version", server.getSpec().version()).with("service", name(service))
                .with("labels", labels(server)).with("size", size(server))
                .with("pod", PodTemplates.merge(pod(server, superuser, settings), server.getSpec().podTemplate()))
                .as(StatefulSet.class);
    }

    /** The StatefulSet controller creates them. */
    @Related
    Selection<PersistentVolumeClaim> claims(PostgresServer server) {
        return Selection.labelled(labels(server));
    }

    @Desired(partial = true, awaited = false)
    List<PersistentVolumeClaim> resized(PostgresServer server, List<PersistentVolumeClaim> claims) {
        return claims.stream()
                .filter(claim -> "Bound".equals(claim.getStatus().getPhase()))
                .map(claim -> new PersistentVolumeClaimBuilder()
                        .withNewMetadata().withName(name(claim)).endMetadata()
                        .withNewSpec()
                            .withNewResources().addToRequests("storage", size(server)).endResources()
                        .endSpec()
                        .build())
                .toList();
    }

    /** Created if, or as soon as, the cluster has the CRD. */
    @Desired(awaited = false)
    ServiceMonitor monitor(PostgresServer server, Service service) {
        return Template.of("""
                spec:
                  selector: {matchLabels: "${labels}"}
                  endpoints: [{port: metrics}]
                """).with("labels", labels(server)).as(ServiceMonitor.class);
    }

    @Reported
    PostgresServer.Status status(PostgresServer server, Service service, Secret superuser,
            @Ready StatefulSet postgres) {
        String host = name(service) + "." + server.getMetadata().getNamespace() + ".svc";
        return new PostgresServer.Status(host, name(superuser), version(postgres));
    }

    private static PodTemplateSpec pod(PostgresServer server, Secret superuser, ConfigMap settings) {
        return Template.of("""
                metadata:
                  labels: ${labels}
                spec:
                  containers:
                  - name: postgres
                    image: postgres:${version}
                    args: [-c, config_file=/etc/postgresql/postgresql.conf]
                    env:
                    - {name: PGDATA, value: /data/pgdata}
                    - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: "${secret}", key: password}}}
                    readinessProbe: {exec: {command: [pg_isready, --host, localhost]}}
                    volumeMounts: [{name: data, mountPath: /data}, {name: settings, mountPath: /etc/postgresql}]
                  - name: exporter
                    image: prometheuscommunity/postgres-exporter:v0.17.1
                    env:
                    - {name: DATA_SOURCE_URI, value: "localhost?sslmode=disable"}
                    - {name: DATA_SOURCE_USER, value: postgres}
                    - {name: DATA_SOURCE_PASS, valueFrom: {secretKeyRef: {name: "${secret}", key: password}}}
                  volumes: [{name: settings, configMap: {name: "${settings}"}}]
                """)
                .with("labels", labels(server)).with("version", server.getSpec().version())
                .with("secret", name(superuser)).with("settings", name(settings))
                .as(PodTemplateSpec.class);
    }

    private static Quantity size(PostgresServer server) {
        return new Quantity(server.getSpec().storageGi() + "Gi");
    }

    private static String version(StatefulSet set) {
        return set.getMetadata().getLabels().getOrDefault(VERSION, "");
    }
}
