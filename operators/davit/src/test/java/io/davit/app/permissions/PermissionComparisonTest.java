package io.davit.app.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.app.permissions.PermissionComparison.Format;
import io.davit.model.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class PermissionComparisonTest {

    private static final String ACCOUNT = "shop/web-pages";

    @TempDir
    private Path folder;

    private Path chart;

    @BeforeEach
    void writeChart() throws IOException {
        chart = folder.resolve("chart");
        write("chart/files/rbac/cluster.yaml", "");
        write("chart/files/rbac/watched.yaml", """
                # WebPages.html
                - apiGroups: ['']
                  resources: [configmaps]
                  verbs: [list, watch, create, patch, delete]
                # WebPages
                - apiGroups: [example.com]
                  resources: [webpages]
                  verbs: [list]
                # no log tells who needs these
                - apiGroups: [rbac.authorization.k8s.io]
                  resources: [clusterroles]
                  verbs: [bind]
                - apiGroups: [example.com]
                  resources: [webpages/finalizers]
                  verbs: [update]
                """);
    }

    private Path write(String name, String text) throws IOException {
        return write(name, text, StandardCharsets.UTF_8);
    }

    private Path write(String name, String text, Charset encoding) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text, encoding);
    }

    /** As kube-apiserver writes it, with more than is needed. */
    private static String auditEvent(String verb, String group, String resource, int code, String decision) {
        return """
                {"kind":"Event","apiVersion":"audit.k8s.io/v1","level":"Metadata","auditID":"1","stage":"ResponseComplete",\
                "requestURI":"/apis/…?x=1","verb":"%s","user":{"username":"system:serviceaccount:shop:web-pages","groups":["a"]},\
                "objectRef":{"resource":"%s","namespace":"shop","name":"hello","apiGroup":"%s"},\
                "responseStatus":{"metadata":{},"code":%d},"requestObject":{"items":[{"stage":"none"}]},\
                "stageTimestamp":"2026-12-01T10:00:00.000000Z","annotations":{"authorization.k8s.io/decision":"%s"}}""".formatted(verb, resource, group, code, decision);
    }

    private String compare(Path... logs) {
        return PermissionComparison.ofFiles(ACCOUNT, chart, List.of()).compareWith(List.of(logs), Format.TEXT);
    }

    @Test
    void reportsMissingAndUnusedPermissions() throws IOException {
        Path log = write(
                "audit.log",
                String.join(
                        "\n",
                        auditEvent("list", "", "configmaps", 200, "allow"),
                        auditEvent("watch", "", "configmaps", 200, "allow"),
                        auditEvent("patch", "", "configmaps", 201, "allow"),
                        auditEvent("list", "example.com", "webpages", 200, "allow"),
                        auditEvent("get", "", "secrets", 403, "forbid"),
                        auditEvent("get", "", "secrets", 403, "forbid"),
                        auditEvent("update", "coordination.k8s.io", "leases", 200, "allow")));

        assertThat(compare(log)).isEqualTo("""
                shop/web-pages made 7 requests from 2026-12-01T10:00:00.000000Z to 2026-12-01T10:00:00.000000Z

                Missing permissions: add these rules to allow the logged requests
                - {apiGroups: [''], resources: [secrets], verbs: [get]}  # denied 2 times in shop

                Unused permissions: no request needed these
                delete configmaps: %s:2  # WebPages.html
                """.formatted(chart.resolve("files/rbac/watched.yaml")));
    }

    @Test
    void readsCommonAuditLogFormats() throws IOException {
        String list = auditEvent("list", "", "configmaps", 200, "allow");
        Path compressed = folder.resolve("audit-1.log.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(compressed))) {
            out.write((list + "\r\n" + list + "\r\n").getBytes(StandardCharsets.UTF_8));
        }
        Path sent = write("sent.json", "{\"kind\":\"EventList\",\"items\":[" + list + "," + list + "]}\n");
        Path laidOut = write("nice.json", "[" + Json.parse(list).toPrettyString() + "]");
        Path windows = write("windows.log", "\uFEFF" + list + "\n", StandardCharsets.UTF_16LE);
        Path cutWhileCompressed = folder.resolve("audit-2.log.gz");
        byte[] compressedBytes = Files.readAllBytes(compressed);
        Files.write(cutWhileCompressed, Arrays.copyOf(compressedBytes, compressedBytes.length - 20));
        Path cut = write("cut.log", "{\"kind\": oops\n" + list + "\n" + list.substring(0, 300));

        assertThat(compare(compressed, sent, laidOut, windows, cut, cutWhileCompressed))
                .startsWith("shop/web-pages made 7 requests")
                .contains("Skipped 3 log lines that are not valid JSON");
    }

    @Test
    void readsHelmTemplateOutput() throws IOException {
        Path manifest = write("rendered.yaml", """
                apiVersion: v1
                kind: ServiceAccount
                metadata: {name: web-pages}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: pages, namespace: shop}
                rules:
                - apiGroups: ['']
                  resources: [pods, pods/log]
                  verbs: [get]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: pages, namespace: shop}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pages}
                subjects: [{kind: ServiceAccount, name: web-pages}]
                """);
        Path log = write("audit.log", auditEvent("get", "", "pods", 200, "allow"));

        JsonNode report = Json.parse(
                PermissionComparison.ofFiles(ACCOUNT, manifest, List.of()).compareWith(List.of(log), Format.JSON));
        assertThat(report.path("missing")).isEmpty();
        assertThat(report.path("unused").path(0).path("resources").path(0).asString())
                .isEqualTo("pods/log");
        assertThat(report.path("unused").path(0).path("source").asString()).endsWith("rendered.yaml:9");

        assertThatThrownBy(() -> PermissionComparison.ofFiles("shop/other", manifest, List.of()))
                .hasMessageEndingWith("grants shop/other a role; service accounts with bindings: shop/web-pages");
    }

    @Test
    void reportsInvalidInput() throws IOException {
        Path log = write("audit.log", auditEvent("get", "", "pods", 200, "allow"));

        assertThatThrownBy(() -> PermissionComparison.ofFiles("web-pages", chart, List.of()))
                .hasMessage("the service account must be NAMESPACE/NAME, such as shop/web-pages, not 'web-pages'");
        assertThatThrownBy(() -> PermissionComparison.ofFiles("shop/other", chart, List.of())
                        .compareWith(List.of(log), Format.TEXT))
                .hasMessage("none of the log's 1 events is a request by shop/other");
        assertThatThrownBy(() -> compare(write("empty.log", ""))).hasMessage("there are no audit events in the log");
        assertThatThrownBy(() -> compare(write("other.log", "GET / 200\n".repeat(10_000))))
                .hasMessage("more than 500 lines are not valid JSON: is this an audit log?");
        assertThatThrownBy(() -> compare(folder.resolve("none.log"))).hasMessageEndingWith("none.log does not exist");
        assertThatThrownBy(() -> PermissionComparison.ofFiles(ACCOUNT, folder, List.of()))
                .hasMessageContaining("is not a chart generated by Davit");
        write("chart/templates/webhooks.yaml", "");
        assertThatThrownBy(() -> PermissionComparison.ofFiles(ACCOUNT, chart, List.of()))
                .hasMessageContaining("render the chart to a file with helm template");
    }
}
