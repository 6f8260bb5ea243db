package io.davit.app.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.RunningServerTest;
import io.davit.storage.embedded.EmbeddedStore;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("e2e")
class ExplainCommandTest {

    private final StringWriter output = new StringWriter();

    @TempDir
    Path temp;

    @Test
    void explainsScheduling() {
        try (EmbeddedStore store = EmbeddedStore.open(temp.resolve("store"))) {
            put(store, "/registry/nodes/node1", """
                    {"apiVersion":"v1","kind":"Node","metadata":{"name":"node1"},"spec":{"unschedulable":true}}""");
            put(store, "/registry/pods/shop/web", """
                    {"apiVersion":"v1","kind":"Pod","metadata":{"name":"web","namespace":"shop","uid":"1"},\
                    "spec":{"schedulerName":"default-scheduler","containers":[{"name":"web","image":"web"}]}}""");
        }
        try (RunningServer runningServer = RunningServer.launch(RunningServerTest.startupConfig(temp, 0, null))) {
            String kubeconfig = runningServer.kubeconfig().toString();

            assertThat(run("explain", "schedule", "web", "-n", "shop", "--kubeconfig", kubeconfig))
                    .as(output.toString())
                    .isZero();
            assertThat(run("explain", "schedule", "web", "--kubeconfig", kubeconfig))
                    .isEqualTo(1);
        }
        assertThat(output.toString())
                .contains("shop/web is not scheduled yet.", "It fits 0 of 1 nodes.", "node(s) were unschedulable")
                .contains("davit explain schedule: pod \"web\" not found in namespace default");
        assertThat(run(
                        "explain",
                        "schedule",
                        "web",
                        "--kubeconfig",
                        temp.resolve("kubeconfig").toString()))
                .isEqualTo(1);
        assertThat(output.toString()).contains("is it running? (./davit up)");
    }

    @Test
    void explainsAConnection() {
        try (EmbeddedStore store = EmbeddedStore.open(temp.resolve("store"))) {
            put(store, "/registry/nodes/node1", """
                    {"apiVersion":"v1","kind":"Node","metadata":{"name":"node1"}}""");
            for (String pod : List.of("web", "db")) {
                put(store, "/registry/pods/shop/" + pod, """
                        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s","namespace":"shop","labels":{"app":"%s"}},\
                        "spec":{"nodeName":"node1","containers":[{"name":"c","image":"i"}]},\
                        "status":{"phase":"Running","podIP":"10.1.0.%d"}}""".formatted(pod, pod, pod.length()));
            }
            put(store, "/registry/services/shop/db", """
                    {"apiVersion":"v1","kind":"Service","metadata":{"name":"db","namespace":"shop"},\
                    "spec":{"clusterIP":"10.0.0.7","clusterIPs":["10.0.0.7"],"selector":{"app":"db"},"ports":[{"port":5432}]}}""");
            put(store, "/registry/endpointslices/shop/db", """
                    {"apiVersion":"discovery.k8s.io/v1","kind":"EndpointSlice","metadata":{"name":"db","namespace":"shop",\
                    "labels":{"kubernetes.io/service-name":"db"}},"addressType":"IPv4","ports":[{"name":"","port":5432}],\
                    "endpoints":[{"addresses":["10.1.0.2"]}]}""");
        }
        try (RunningServer runningServer = RunningServer.launch(RunningServerTest.startupConfig(temp, 0, null))) {
            String kubeconfig = runningServer.kubeconfig().toString();

            assertThat(run(
                            "explain",
                            "connection",
                            "web",
                            "db:5432",
                            "-n",
                            "shop",
                            "--rules",
                            "ipvs",
                            "--kubeconfig",
                            kubeconfig))
                    .as(output.toString())
                    .isZero();
            assertThat(run("explain", "connection", "web", "db:5432", "--kubeconfig", kubeconfig))
                    .isEqualTo(1);
        }
        assertThat(output.toString())
                .contains(
                        "shop/web reaches db:5432.",
                        "db.shop.svc.cluster.local. resolves to 10.0.0.7",
                        "Rules of node1 for Service shop/db in ipvs mode:",
                        "TCP  10.0.0.7:5432 rr",
                        "davit explain connection: there is no pod \"web\" in the namespace default");
    }

    @Test
    void reportsAnInvalidSchedulerConfiguration() throws Exception {
        Path file = Files.writeString(temp.resolve("schedulers.yaml"), "kind: Pod");

        assertThat(run("explain", "schedule", "web", "--scheduler-config", file.toString()))
                .isEqualTo(1);
        assertThat(output.toString())
                .contains("--scheduler-config " + file + ": the file must begin with apiVersion: kubescheduler");
    }

    private static void put(EmbeddedStore store, String key, String value) {
        store.compareAndSet(key, 0, value.getBytes(StandardCharsets.UTF_8));
    }

    private int run(String... arguments) {
        CommandLine davit = Davit.commandLine(arguments);
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        return davit.execute(arguments);
    }
}
