package io.davit.e2e.kubernetes;

import io.davit.e2e.Terminal;
import java.io.IOException;

/** A real PostgreSQL in a namespace that enforces the restricted Pod Security Standard. */
record PostgresApplication(Node node, String namespace) {

    void install() throws IOException, InterruptedException {
        node.apply("""
{apiVersion: v1, kind: Namespace, metadata: {name: %1$s, labels: {pod-security.kubernetes.io/enforce: restricted}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgres, namespace: %1$s}
spec:
  selector: {matchLabels: {app: postgres}}
  template:
    metadata: {labels: {app: postgres}}
    spec:
      securityContext: {runAsUser: 999, runAsGroup: 999, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: postgres
        image: postgres:15
        command: [sh, -ec, 'test -e $PGDATA || initdb --no-sync; exec postgres -c autovacuum=off -c bgwriter_lru_maxpages=0 -c wal_level=minimal -c max_wal_senders=0 -c checkpoint_timeout=1d']
        env: [{name: PGDATA, value: /data/pgdata}]
        startupProbe: {exec: {command: [pg_isready]}, periodSeconds: 2, timeoutSeconds: 10, failureThreshold: 150}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: dynamic, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
""".formatted(namespace));
    }

    /** Waits until the database is ready, and returns the result of a statement. */
    String query(String sql) throws IOException, InterruptedException {
        node.run("kubectl rollout status statefulset/postgres --timeout 5m -n " + namespace);
        return node.run("kubectl exec postgres-0 -n %s -- psql -qAtc %s".formatted(namespace, Terminal.quote(sql)))
                .strip();
    }

    String checksum() throws IOException, InterruptedException {
        return query("select count(*), md5(string_agg(item, '' order by id)) from orders");
    }
}
