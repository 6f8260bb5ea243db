package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The Helm release {@code shop} of a standalone project, in a namespace that enforces the restricted Pod Security Standard. */
record StandaloneRelease(Node node, String namespace) {

    private static final String PODS = "pods --selector app.kubernetes.io/name=shop";

    static StandaloneRelease inNewNamespace(Node node, String namespace) throws IOException, InterruptedException {
        node.apply(
                "{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {pod-security.kubernetes.io/enforce: restricted}}}"
                        .formatted(namespace));
        Files.createDirectory(node.directory().resolve("client-" + namespace));
        return new StandaloneRelease(node, namespace);
    }

    /** Creates the guide's Secret and a database with its password, and returns the guide's values for two replicas on it. */
    String createPostgresql() throws IOException, InterruptedException {
        Guide guide = Guide.readPage("embed.md");
        run("DATABASE_PASSWORD=opensesame\n" + inNamespace(guide.commandContaining("create secret generic shop ")));
        Path image = node.directory().resolve("postgres.tar");
        node.run(Checkout.scriptPath("postgres-image") + " " + quote(image));
        node.importArchive(quote(image));
        node.apply("""
                apiVersion: v1
                kind: Service
                metadata: {name: postgres, namespace: %1$s}
                spec: {selector: {app: postgres}, ports: [{port: 5432}]}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: postgres, namespace: %1$s, labels: {app: postgres}}
                spec:
                  securityContext: {runAsUser: 999, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
                  containers:
                  - name: postgres
                    image: postgres:15
                    command:
                    - sh
                    - -ec
                    - |
                      echo $PASSWORD >/tmp/password
                      initdb --no-sync --encoding UTF8 --username shop --pwfile /tmp/password
                      echo 'CREATE DATABASE shop' | postgres --single postgres
                      echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf
                      exec postgres -c listen_addresses='*'
                    env:
                    - {name: PGDATA, value: /tmp/data}
                    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: shop, key: password}}}
                    readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
                    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """.formatted(namespace));
        node.run("kubectl wait pod/postgres --for condition=Ready --timeout 3m -n " + namespace);
        return guide.yamlContaining("store: postgresql").replaceFirst("jdbc:.*", "jdbc:postgresql://postgres/shop");
    }

    /** Installs or upgrades the release, waits until no earlier pod is left, and returns Helm's output. */
    String install(StandaloneBuild build, String values) throws IOException, InterruptedException {
        return helm(
                "upgrade --install shop %s --values %s".formatted(quote(build.chart()), node.writeTempFile(values)));
    }

    void rollBack() throws IOException, InterruptedException {
        helm("rollback shop");
    }

    private String helm(String arguments) throws IOException, InterruptedException {
        String output = node.run("helm %s --namespace %s".formatted(arguments, namespace));
        awaitRollout();
        return output;
    }

    /** Waits until all pods are ready and none is terminating. No container may have restarted. */
    void awaitRollout() throws IOException, InterruptedException {
        int replicas =
                node.get("deployment/shop -n " + namespace).at("/spec/replicas").asInt();
        try {
            node.run("kubectl rollout status deployment/shop --timeout 4m -n " + namespace);
        } catch (AssertionError e) {
            throw new AssertionError(
                    node.run(
                            "kubectl describe %1$s -n %2$s; kubectl logs --selector app.kubernetes.io/name=shop --tail 60 -n %2$s || true"
                                    .formatted(PODS, namespace)),
                    e);
        }
        Node.eventually(() -> assertThat(node.get(PODS + " -n " + namespace).path("items"))
                .hasSize(replicas)
                .allMatch(pod -> !pod.path("metadata").has("deletionTimestamp")
                        && Node.isConditionTrue(pod.path("status"), "Ready")));
        assertThat(node.get(PODS + " -n " + namespace).findValuesAsString("restartCount"))
                .containsOnly("0");
    }

    /** Returns the pods, as {@code pod/NAME}. */
    List<String> pods() throws IOException, InterruptedException {
        return node.run("kubectl get %s -o name -n %s".formatted(PODS, namespace))
                .lines()
                .toList();
    }

    /** Copies the administrator's kubeconfig as the guide does, to {@code admin.kubeconfig} in the directory of {@link #run}. */
    void copyAdminKubeconfig() throws IOException, InterruptedException {
        run(inNamespace(Guide.readPage("embed.md").commandContaining("cat /tmp/kubeconfig")));
        pointAtService("admin.kubeconfig");
    }

    /** Makes a kubeconfig use the Service. The node does not resolve its name, but the certificate must have it. */
    void pointAtService(String kubeconfig) throws IOException, InterruptedException {
        String address =
                node.get("service/shop -n " + namespace).at("/spec/clusterIP").asString();
        run("""
                export KUBECONFIG=%s
                kubectl config set-cluster "$(kubectl config get-clusters | tail -n 1)" --server https://%s:6443 --tls-server-name shop.%s.svc
                """.formatted(kubeconfig, address, namespace));
        Node.eventually(() -> run("kubectl get --raw /version --request-timeout 5s --kubeconfig " + kubeconfig));
    }

    /** Runs kubectl against the application, as its administrator. */
    String kubectl(String arguments) throws IOException, InterruptedException {
        return run("kubectl --kubeconfig admin.kubeconfig " + arguments);
    }

    /** Runs a command on the node, in a directory for this release's clients. */
    String run(String command) throws IOException, InterruptedException {
        return node.run("cd %s\n%s".formatted(quote(directory()), command));
    }

    Path directory() {
        return node.directory().resolve("client-" + namespace);
    }

    private String inNamespace(String command) {
        return command.replace("--namespace shop", "--namespace " + namespace);
    }
}
