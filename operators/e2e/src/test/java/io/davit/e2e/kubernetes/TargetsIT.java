package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.standalone.ShopProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sample of targets.md as a standalone application, with Kubernetes as its target and only the generated roles. */
@Tag("e2e")
class TargetsIT {

    private static final String IMAGE = "nginx:1.29";
    private static final String WRONG_IMAGE = "registry.invalid/nginx:1";
    private static final String KUBERNETES = "https://" + Node.ADDRESS + ":6443";
    private static final String METRICS = "curl -fs http://127.0.0.1:18080/actuator/prometheus";

    @TempDir
    static Path temp;

    private static Node node;
    private static Guide guide;
    private static ShopProject project;
    private static StandaloneBuild build;

    @TempDir
    Path directory;

    @BeforeAll
    static void buildAndGrantAccess() throws Exception {
        node = new Node(temp.resolve("node"));
        node.start(System.getProperty("kubernetes.newest"));
        guide = Guide.readPage("targets.md");
        project = ShopProject.create(temp);
        for (String name : List.of("App", "Apps")) {
            Path sample = Checkout.ROOT.resolve("src-docs/samples/src/main/java/org/example/hosting/" + name + ".java");
            project.addClass(name, Files.readString(sample).replaceFirst("package .*", ""));
        }
        build = StandaloneBuild.of(project, "1.0.0", node);
        node.run("cd " + quote(project.file(".")) + "\n" + guide.commandContaining("roles.yaml"));
        for (String command :
                List.of("create serviceaccount", "binding shop-target-cluster", "clusterrolebinding shop-target ")) {
            node.run(guide.commandContaining(command));
        }
        node.run("kubectl create namespace shop-default");
    }

    /** Each test has a store of its own, and so other home namespaces. */
    @AfterEach
    void handOverNamespaces() throws Exception {
        node.run("kubectl delete leases --all-namespaces --field-selector metadata.name=davit-namespace");
    }

    @AfterAll
    static void stop() throws Exception {
        node.stop();
    }

    @Test
    void theChartReachesTargetsWithItsServiceAccountAndWithASecret() throws Exception {
        node.provisionVolume("shop", "5Gi");
        StandaloneRelease shop = StandaloneRelease.inNewNamespace(node, "shop");
        writeKubeconfig(shop.directory().resolve("eu.kubeconfig"), KUBERNETES, "shop");
        shop.run(guide.commandContaining("create secret generic eu"));
        shop.install(build, guide.yamlContaining("inCluster"));
        shop.copyAdminKubeconfig();
        TargetUser user = new TargetUser(node, shop.directory().resolve("admin.kubeconfig"));

        user.apply("default", "blog", "eu", IMAGE);
        user.apply("default", "wiki", "local", WRONG_IMAGE);
        user.awaitCondition("wiki", "in target local", "ImagePull", WRONG_IMAGE);
        assertThat(node.run("%s explain app/wiki --kubeconfig %s"
                        .formatted(Checkout.DAVIT_COMMAND, quote(user.kubeconfig()))))
                .contains("Objects in targets", "shop-default/wiki");
        user.apply("default", "wiki", "local", IMAGE);
        user.awaitReady("wiki");
        user.awaitReady("blog");

        assertThat(node.get("deployment/wiki -n shop-default").path("metadata").has("ownerReferences"))
                .isFalse();
        node.run("kubectl set image deployment/wiki app=nginx:edited -n shop-default");
        Node.eventually(
                () -> assertThat(node.get("deployment/wiki -n shop-default").findValuesAsString("image"))
                        .containsExactly(IMAGE));

        user.kubectl("create namespace red");
        user.apply("red", "wiki", "local", IMAGE);
        user.awaitCondition("wiki -n red", "NamespaceNotAllowed", "shop-red");
        assertThat(node.run("! kubectl get secrets -n kube-system --as system:serviceaccount:shop:shop"))
                .contains("Forbidden");

        user.kubectl("delete apps --all --all-namespaces --timeout 2m");
        assertThat(objectsOf("wiki", "shop-default") + objectsOf("blog", "eu-default"))
                .isEmpty();
        node.run("helm uninstall shop -n shop");
    }

    @Test
    void onlyTheRestoredResourceOfTheSameInstallationGetsItsObjects() throws Exception {
        writeKubeconfig(directory.resolve("eu"), KUBERNETES, "shop");
        String backup;
        try (RunningCommand _ = start("production", target("eu"))) {
            user().apply("default", "kept", "eu", IMAGE);
            user().awaitReady("kept");
            backup = node.writeTempFile(
                    user().kubectl("get app kept -o yaml").replaceAll("(?m)^  (uid|resourceVersion): .*\n", ""));
        }
        String objects = objectsOf("kept", "eu-default");
        assertThat(objects.lines()).hasSize(2);

        node.run("rm -r " + quote(directory.resolve("data")));
        try (RunningCommand _ = start("staging", target("eu"))) {
            user().apply("default", "kept", "eu", WRONG_IMAGE);
            user().awaitCondition("kept", "NamespaceTaken", "eu-default");
            user().kubectl("delete app kept --timeout 2m");
        }
        assertThat(objectsOf("kept", "eu-default")).isEqualTo(objects);

        try (RunningCommand _ = start("production", target("eu"))) {
            user().kubectl("create -f " + backup);
            user().awaitCondition("kept", "TargetUnavailable", "another copy of the installation production");
            user().kubectl(guide.commandContaining("davit.io/term")
                    .replace("kubectl ", "")
                    .replace("-n shop", "-n " + heartbeatNamespace()));
            user().awaitReady("kept");
            awaitMetric("davit_operator_target_unknown_objects", "eu", 0);
            assertThat(objectsOf("kept", "eu-default")).isEqualTo(objects);

            user().kubectl("delete app kept --timeout 2m");
            assertThat(objectsOf("kept", "eu-default")).isEmpty();
        }
    }

    @Test
    void createsNamespacesWhereItMayAndKeepsOrphanedObjects() throws Exception {
        node.run("kubectl create serviceaccount limited");
        writeKubeconfig(directory.resolve("eu"), KUBERNETES, "shop");
        writeKubeconfig(directory.resolve("us"), KUBERNETES, "limited");
        node.run("""
                kubectl create clusterrolebinding limited-cluster --clusterrole shop-target-cluster --serviceaccount default:limited
                kubectl get clusterrole shop-target -o json | python3 -c '
                import json, sys
                role = json.load(sys.stdin)
                role["metadata"] = {"name": "limited"}
                role["rules"] = [rule for rule in role["rules"] if rule["resources"] != ["namespaces"]]
                json.dump(role, sys.stdout)' | kubectl create -f -
                kubectl create clusterrolebinding limited --clusterrole limited --serviceaccount default:limited
                """);
        try (RunningCommand _ = start("namespaces", target("eu") + target("us"))) {
            user().kubectl("create namespace blue");
            user().apply("blue", "orphan", "eu", IMAGE);
            user().apply("blue", "late", "us", IMAGE);
            user().awaitReady("orphan -n blue");
            user().awaitCondition("late -n blue", "NamespaceMissing", "us-blue");
            node.run("kubectl create namespace us-blue");
            user().awaitReady("late -n blue");

            user().kubectl("delete app orphan -n blue --cascade=orphan --timeout 2m");
            user().kubectl("delete app late -n blue --timeout 2m");

            assertThat(objectsOf("orphan", "eu-blue").lines()).hasSize(2);
            assertThat(objectsOf("late", "us-blue")).isEmpty();
            node.run("kubectl delete namespace eu-blue us-blue --wait=false");
        }
    }

    /** The target us is behind a proxy that starts late, and then stops responding. */
    @Test
    void aTargetThatIsUnreachableOrHangsAffectsOnlyItsResources() throws Exception {
        writeKubeconfig(directory.resolve("eu"), KUBERNETES, "shop");
        writeKubeconfig(directory.resolve("us"), "http://127.0.0.1:18001", "shop");
        String proxyPid = "$(cat %s)".formatted(quote(directory.resolve("pid")));
        try (RunningCommand _ = start("outages", target("eu") + target("us"))) {
            user().apply("default", "waits", "us", IMAGE);
            user().apply("default", "retained", "us", IMAGE);
            user().awaitCondition("waits", "TargetUnavailable", "the target us");
            try (RunningCommand _ = node.spawn("cd %s; kubectl proxy --port 18001 --kubeconfig eu & echo $! >pid; wait"
                    .formatted(quote(directory)))) {
                user().awaitReady("waits");
                user().awaitReady("retained");

                node.run("kill -STOP " + proxyPid);
                try {
                    user().kubectl("delete app waits retained --wait=false");
                    user().apply("default", "unaffected", "eu", IMAGE);
                    user().awaitReady("unaffected");
                    user().awaitCondition("waits", "the target us", "davit.io/abandon-target=");
                    awaitMetric("davit_operator_target_available", "us", 0);
                    node.run("curl -fs http://127.0.0.1:18080/actuator/health");
                    user().kubectl("annotate app retained davit.io/deletion-policy=Retain");
                    awaitDeleted("retained");
                } finally {
                    node.run("kill -CONT " + proxyPid);
                }
                awaitDeleted("waits");
            }
            assertThat(objectsOf("waits", "us-default")).isEmpty();
            assertThat(objectsOf("retained", "us-default").lines()).hasSize(2);
            user().kubectl("delete app unaffected --timeout 2m");
        }
    }

    @Test
    void followsItsCredentialsAndStaysInTheListedNamespace() throws Exception {
        node.run(
                "kubectl create serviceaccount before; kubectl create serviceaccount after; kubectl create namespace team");
        writeKubeconfig(directory.resolve("eu"), KUBERNETES, "before");
        try (RunningCommand _ = start(
                "credentials",
                " --davit.operator.targets.eu.kubeconfig=eu --davit.operator.targets.eu.namespaces=team")) {
            user().kubectl("create namespace team");
            user().apply("team", "app", "eu", IMAGE);
            user().awaitCondition("app -n team", "TargetUnavailable", "forbidden");
            grantInTeam("before");
            user().awaitReady("app -n team");

            user().apply("kube-system", "app", "eu", IMAGE);
            user().awaitCondition("app -n kube-system", "NamespaceNotAllowed");
            assertThat(objectsOf("app", "kube-system")).isEmpty();

            node.run("kubectl delete rolebinding before -n team");
            user().apply("team", "app", "eu", WRONG_IMAGE);
            user().awaitCondition("app -n team", "target eu", "forbidden");
            grantInTeam("after");
            writeKubeconfig(directory.resolve("eu"), KUBERNETES, "after");
            user().awaitCondition("app -n team", "ImagePull");
            user().kubectl("delete apps --all --all-namespaces --timeout 2m");
            assertThat(objectsOf("app", "team")).isEmpty();
        }
    }

    @Test
    void stallsWhenTheTargetOrItsClusterChanges() throws Exception {
        writeKubeconfig(directory.resolve("eu"), KUBERNETES, "shop");
        writeKubeconfig(directory.resolve("us"), KUBERNETES, "shop");
        try (RunningCommand _ = start("moves", target("eu") + target("us"))) {
            user().apply("default", "moved", "eu", IMAGE);
            user().awaitReady("moved");

            user().apply("default", "moved", "us", IMAGE);
            String message = user().awaitCondition("moved", "TargetChanged", "delete the objects with their data");
            assertThat(objectsOf("moved", "us-default")).isEmpty();
            user().kubectl(message.substring(message.indexOf("annotate ")));
            user().awaitReady("moved");
            assertThat(objectsOf("moved", "eu-default")).isEmpty();
            String objects = objectsOf("moved", "us-default");
            assertThat(objects.lines()).hasSize(2);

            Path other = directory.resolve("other");
            try (RunningCommand davit = node.spawn(
                    "exec %s up --in-memory --port 0 --nodes 0 --no-console --load-balancer-range none --data %s --kubeconfig %2$s/kubeconfig"
                            .formatted(Checkout.DAVIT_COMMAND, quote(other)))) {
                davit.awaitLine("Davit is ");
                Files.copy(other.resolve("kubeconfig"), directory.resolve("us"), StandardCopyOption.REPLACE_EXISTING);
                user().awaitCondition("moved", "TargetChanged", "another cluster");
                assertThat(node.run("kubectl get deployments --all-namespaces -o name --kubeconfig "
                                + quote(directory.resolve("us"))))
                        .doesNotContain("moved");
            }
            writeKubeconfig(directory.resolve("us"), KUBERNETES, "shop");
            user().awaitReady("moved");
            assertThat(objectsOf("moved", "us-default")).isEqualTo(objects);
            user().kubectl("delete app moved --timeout 2m");
        }
    }

    /** Returns the options for a target whose kubeconfig and namespace prefix have its name. */
    private static String target(String name) {
        return " --davit.operator.targets.%1$s.kubeconfig=%1$s --davit.operator.targets.%1$s.namespace-prefix=%1$s-"
                .formatted(name);
    }

    /** Starts the application as a process on the node. */
    private RunningCommand start(String installation, String targets) throws IOException {
        RunningCommand application =
                node.spawn("""
                cd %s
                exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -jar %s/shop-*.jar --davit.server.port=7443 \\
                  --management.server.port=18080 --management.endpoints.web.exposure.include=health,prometheus \\
                  --davit.operator.installation=%s %s
                """.formatted(quote(directory), quote(project.file("target")), installation, targets));
        Node.eventually(() -> user().kubectl("get apps"));
        return application;
    }

    private TargetUser user() {
        return new TargetUser(node, directory.resolve("data/kubeconfig"));
    }

    private String heartbeatNamespace() throws IOException, InterruptedException {
        return user().kubectl(
                        "get leases --all-namespaces --field-selector metadata.name=davit-targets -o jsonpath={..metadata.namespace}")
                .strip();
    }

    private void awaitDeleted(String app) {
        Node.eventually(() ->
                assertThat(user().kubectl("get --ignore-not-found app " + app)).isBlank());
    }

    private static void awaitMetric(String name, String target, int value) {
        Node.eventually(() -> assertThat(node.run(METRICS + " | grep " + name))
                .containsPattern("target=\"%s\".*} %d\\.0".formatted(target, value)));
    }

    private static void grantInTeam(String account) throws IOException, InterruptedException {
        node.run("""
                kubectl create clusterrolebinding %1$s --clusterrole shop-target-cluster --serviceaccount default:%1$s
                kubectl create rolebinding %1$s --clusterrole shop-target --serviceaccount default:%1$s -n team
                """.formatted(account));
    }

    private static void writeKubeconfig(Path file, String server, String account)
            throws IOException, InterruptedException {
        String authority = node.run(
                        "kubectl config view --flatten --minify -o 'jsonpath={..certificate-authority-data}'")
                .strip();
        String token = node.run("kubectl create token " + account).strip();
        Files.writeString(file, """
                apiVersion: v1
                kind: Config
                clusters: [{name: it, cluster: {server: '%s', certificate-authority-data: %s}}]
                users: [{name: it, user: {token: %s}}]
                contexts: [{name: it, context: {cluster: it, user: it}}]
                current-context: it
                """.formatted(server, authority, token));
    }

    /** Returns a line for each object of an app, which changes if the object is replaced or gets another content. */
    private static String objectsOf(String app, String namespace) throws IOException, InterruptedException {
        return node.run(
                        "kubectl get deployment,secret %s -n %s --ignore-not-found --no-headers -o custom-columns=:.metadata.uid,:.data.PASSWORD,:.spec.template.spec.containers[0].image"
                                .formatted(app, namespace))
                .strip();
    }
}
