package io.davit.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * A PostgreSQL that a custom resource owns, and that cannot start until its operator has served its configuration. Two
 * clients add an order every second, and log those that it accepts: one has a role, and one is in another namespace.
 */
record OperatedPostgres(Node node, String namespace) {

    static final String OPERATOR = "deployments.apps/operators/postgres";

    private static final String CLIENT_SCRIPT =
            "while sleep 1; do psql -h postgres.%s -U postgres -qAt -c 'create table if not exists orders (id serial primary key, item text)' -c 'insert into orders (item) values (gen_random_uuid()) returning item' 2>/dev/null; done";

    /** Puts the {@link PostgresApplication} of the namespace under the operator, and starts the clients. */
    void install() throws IOException, InterruptedException {
        node.apply("""
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: databases.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Database, plural: databases}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
""");
        node.run("kubectl create namespace operators; kubectl create namespace reports");
        deploy(
                "operators",
                "postgres",
                "echo 'local all all trust' >/tmp/hba; echo 'host all all all trust' >>/tmp/hba; exec httpd -f -p 8080 -h /tmp");
        node.run("""
kubectl expose deployment postgres -n operators --port 8080
kubectl create service clusterip postgres -n %1$s --tcp 5432
kubectl wait --for condition=Established crd/databases.example.com
kubectl create clusterrole postgres --verb get,list,watch --resource databases.example.com
kubectl create clusterrolebinding postgres --clusterrole postgres --serviceaccount operators:postgres
kubectl create rolebinding client -n %1$s --clusterrole view --serviceaccount %1$s:client
""".formatted(namespace));
        adoptDatabase();
        for (String home : clientNamespaces()) {
            deploy(home, "client", CLIENT_SCRIPT.formatted(namespace));
        }
    }

    private void adoptDatabase() throws IOException, InterruptedException {
        node.apply("{apiVersion: example.com/v1, kind: Database, metadata: {name: postgres, namespace: %s}}"
                .formatted(namespace));
        String patch = """
metadata:
  ownerReferences: [{apiVersion: example.com/v1, kind: Database, name: postgres, controller: true, uid: %s}]
spec:
  template:
    spec:
      containers:
      - name: postgres
        command: [sh, -ec, 'until timeout 5 wget -qO /tmp/hba http://postgres.operators:8080/hba; do sleep 1; done; test -e $PGDATA || initdb --no-sync; exec postgres -h 0.0.0.0 -c hba_file=/tmp/hba']
""".formatted(node.get("databases.example.com postgres -n " + namespace)
                .at("/metadata/uid")
                .asString());
        node.run("kubectl patch statefulset postgres -n %s --patch-file %s"
                .formatted(namespace, node.writeTempFile(patch)));
        node.run("kubectl rollout status statefulset/postgres --timeout 5m -n " + namespace);
    }

    private void deploy(String home, String name, String script) throws IOException, InterruptedException {
        node.apply("""
{apiVersion: v1, kind: ServiceAccount, metadata: {name: %2$s, namespace: %1$s}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: %2$s, namespace: %1$s}
spec:
  selector: {matchLabels: {app: %2$s}}
  template:
    metadata: {labels: {app: %2$s}}
    spec:
      serviceAccountName: %2$s
      securityContext: {runAsUser: 999, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: app
        image: postgres:15
        command: [sh, -c, "%3$s"]
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
""".formatted(home, name, script));
    }

    /** Waits until each client has written, and checks that the database has all that it has accepted from them. */
    void assertNoWriteIsLost() throws IOException, InterruptedException {
        for (String home : clientNamespaces()) {
            node.run("kubectl rollout status deployment/client --timeout 5m -n " + home);
            String logs = "kubectl logs --tail -1 -l app=client -n " + home;
            Node.eventually(() -> assertThat(node.run(logs)).isNotBlank());
            List<String> accepted = node.run(logs).lines().toList();
            assertThat(new PostgresApplication(node, namespace)
                            .query("select item from orders where item like '%-%'")
                            .lines())
                    .containsAll(accepted);
        }
    }

    private List<String> clientNamespaces() {
        return List.of(namespace, "reports");
    }
}
