package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.audit.AuditOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class AuditFlagsTest {

    @TempDir
    Path directory;

    @Test
    void configuresAuditBackends() throws IOException {
        String policy = writeFile(
                "policy.yaml", "\uFEFFapiVersion: audit.k8s.io/v1\r\nkind: Policy\r\nrules: [{level: Metadata}]\r\n");

        AuditOptions.Log log = Objects.requireNonNull(Objects.requireNonNull(parseFlags(
                        "--audit-policy-file=" + policy,
                        "--audit-log-path=-",
                        "--audit-log-maxage=7",
                        "--audit-log-compress=true"))
                .log());
        assertThat(log).isEqualTo(new AuditOptions.Log(Path.of("-"), 100, 0, 7, true));
        assertThat(parseFlags()).isNull();
    }

    @Test
    void reportsMissingFlags() throws IOException {
        String policy = writeFile("policy.yaml", "kind: Policy");

        assertThatThrownBy(() -> parseFlags("--audit-log-path=x"))
                .hasMessage("audit logging requires --audit-policy-file");
        assertThatThrownBy(() -> parseFlags("--audit-policy-file=" + policy))
                .hasMessageContaining("requires --audit-log-path");
        assertThatThrownBy(() -> parseFlags("--audit-policy-file=" + policy, "--audit-log-path=x"))
                .hasMessageStartingWith("the audit policy " + policy + ": apiVersion: Unsupported value");
        assertThatThrownBy(() -> parseFlags("--audit-policy-file=missing", "--audit-log-path=x"))
                .hasMessage("the audit policy missing does not exist");
        assertThatThrownBy(() -> parseFlags("--audit-log-maxsize=-1"))
                .hasMessage("--audit-log-maxsize must not be negative, but is -1");
    }

    @Test
    void reportsAnInvalidWebhook() throws IOException {
        String policy =
                writeFile("policy.yaml", "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");
        String head =
                "{current-context: a, contexts: [{name: a, context: {cluster: c}}], clusters: [{name: c, cluster: ";

        assertThatThrownBy(() -> parseFlags("--audit-policy-file=" + policy, "--audit-webhook-config-file=missing"))
                .hasMessage("--audit-webhook-config-file missing does not exist");
        assertThatThrownBy(() -> parseWithWebhookConfig(policy, "server: x"))
                .hasMessageContaining("has no current-context");
        assertThatThrownBy(() -> parseWithWebhookConfig(policy, "{current-context: b, contexts: [{name: a}]}"))
                .hasMessageContaining("has no context 'b'");
        assertThatThrownBy(() -> parseWithWebhookConfig(policy, head + "{server: 'ftp://example.com'}}]}"))
                .hasMessageContaining("has an invalid server URL: ftp://example.com");
        assertThatThrownBy(() -> parseWithWebhookConfig(
                        policy, head + "{server: 'https://a.example', certificate-authority: missing.crt}}]}"))
                .hasMessageContaining("missing.crt does not exist (referenced by the kubeconfig");
    }

    private @Nullable AuditOptions parseWithWebhookConfig(String policy, String text) throws IOException {
        return parseFlags(
                "--audit-policy-file=" + policy, "--audit-webhook-config-file=" + writeFile("webhook.yaml", text));
    }

    private String writeFile(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private static @Nullable AuditOptions parseFlags(String... arguments) {
        return CommandLine.populateCommand(new AuditFlags(), arguments).toAuditOptions();
    }
}
