package io.davit.app.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class PolicyCommandTest {

    private static final String POD_MANIFEST = """
            apiVersion: v1
            kind: Pod
            metadata: {name: web}
            spec: {containers: [{name: web, image: "nginx:latest"}]}
            """;

    private final StringWriter output = new StringWriter();

    @TempDir
    private Path tempDir;

    @Test
    void checkReportsFileLineAndPolicy() throws IOException {
        write("web.yaml", "# ours\n" + POD_MANIFEST);
        assertThat(run("check", "--policy", "image-tags", tempDir.toString())).isEqualTo(1);
        assertThat(output.toString()).isEqualTo("""
                %s:2: Pod web: each image must have a tag other than latest: violated by container web with image nginx:latest (image-tags)
                1 object, 1 rejected
                """.formatted(tempDir.resolve("web.yaml")));
    }

    @Test
    void acceptsLowercaseOutputFormatName() throws IOException {
        write("web.yaml", POD_MANIFEST);
        assertThat(run("check", "--policy", "image-tags", "-o", "sarif", tempDir.toString()))
                .isEqualTo(1);
        assertThat(output.toString()).contains("\"ruleId\" : \"image-tags\"");
    }

    @Test
    void exitsWith2ForMissingPolicyOrParameters() throws IOException {
        write("web.yaml", POD_MANIFEST);
        write("other/notes.yaml", "a: b\n");
        assertThat(run("check", "--policy", tempDir.resolve("other").toString(), tempDir.toString()))
                .isEqualTo(2);
        assertThat(output.toString()).contains("contains no ValidatingAdmissionPolicy");
        assertThat(run("check", "--policy", "image-registries", tempDir.toString()))
                .isEqualTo(2);
        assertThat(output.toString()).contains("image-registries requires a parameter: --param registries=");
    }

    @Test
    void exitsWith2ForInvalidPolicyExceptionOrAnnotation() throws IOException {
        write("policy.yaml", "{apiVersion: davit.io/v1, kind: PolicyException, metadata: {name: a}, spec: {}}");
        assertThat(run("check", "-p", "none", tempDir.toString())).isEqualTo(2);
        assertThat(output.toString()).contains("policy.yaml", "spec.until");

        for (String annotation : List.of("davit.io/pod-templates", "davit.io/lookups")) {
            write("policy.yaml", """
                    apiVersion: davit.io/v1
                    kind: ValidatingPolicy
                    metadata: {name: a, annotations: {%s: all}}
                    spec:
                      matchConstraints:
                        resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                      validations: [{expression: "true"}]
                    """.formatted(annotation));
            assertThat(run("check", "-p", "none", tempDir.toString())).isEqualTo(2);
            assertThat(output.toString()).contains(annotation);
        }
    }

    @Test
    void strictModeFailsOnUncheckedDocuments() throws IOException {
        write("web.yaml", POD_MANIFEST);
        write(".github/workflows/build.yml", "jobs: {}\n");
        assertThat(run("check", "-p", "none", tempDir.toString())).isZero();
        assertThat(output.toString()).endsWith("2 objects, none rejected, 1 not checked\n");
        assertThat(run("check", "-p", "none", "--strict", tempDir.toString())).isEqualTo(1);
        assertThat(run("check", "-p", "none", "--strict", "--exclude", ".github", tempDir.toString()))
                .isZero();
    }

    @Test
    void checkUsesTheBindingOfAnExportedPolicy() throws IOException {
        assertThat(run("export", "image-registries", "--param", "registries=ghcr.io/acme"))
                .isZero();
        write("policy.yaml", output.toString());
        write("web.yaml", POD_MANIFEST);
        output.getBuffer().setLength(0);
        assertThat(run("check", "--policy", "none", tempDir.toString())).isZero();
        assertThat(output.toString())
                .contains(
                        "warning: Pod web: each image must come from ghcr.io/acme: violated by container web with image nginx:latest (image-registries)");
    }

    @Test
    void exportedBuiltInPolicyContainsItsParameter() {
        assertThat(run("export", "image-registries", "--action", "Deny", "--param", "registries=ghcr.io/acme"))
                .isZero();
        assertThat(output.toString()).contains("ghcr.io/acme").doesNotContain("ConfigMap", "paramRef");

        assertThat(run("export", "image-registries", "--action", "Deny")).isEqualTo(1);
        assertThat(output.toString()).contains("image-registries requires a parameter");
    }

    @Test
    void exportedPolicyDeniesIfItsExportedParameterIsDeleted() throws IOException {
        write("policy.yaml", """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: names}
                spec:
                  paramKind: {apiVersion: v1, kind: ConfigMap}
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                  validations: [{expression: object.metadata.name in params.data}]
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: names}
                spec:
                  policyName: names
                  validationActions: [Deny]
                  paramRef: {name: names, namespace: default, parameterNotFoundAction: Allow}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: names, namespace: default}, data: {web: ""}}
                """);

        assertThat(run("export", tempDir.resolve("policy.yaml").toString())).isZero();

        assertThat(output.toString()).containsPattern("parameterNotFoundAction: \"?Deny");
    }

    @Test
    void policyTestReportsFailingExample() throws IOException {
        assertThat(run("export", "image-tags", "--action", "deny")).isZero();
        write("tags/policy.yaml", output.toString());
        write("tags/good.yaml", POD_MANIFEST);
        output.getBuffer().setLength(0);
        assertThat(run("test", tempDir.toString())).isEqualTo(1);
        assertThat(output.toString())
                .contains("FAIL good.yaml:1 Pod web should pass: each image must have a tag")
                .endsWith("1 not as expected\n");
    }

    @Test
    void exportReadsCustomFilesAndConvertsExceptionsToConditions() throws IOException {
        write("own/exception.yaml", """
                apiVersion: davit.io/v1
                kind: PolicyException
                metadata: {name: legacy}
                spec: {policies: [image-tags], namespaces: [default], until: 2999-01-01, reason: an old vendor}
                """);
        write("own/bad.yaml", POD_MANIFEST);
        assertThat(run("export", "image-tags", tempDir.resolve("own").toString()))
                .isZero();
        assertThat(output.toString())
                .contains("name: exception.davit.io/legacy")
                .doesNotContain("kind: Pod\n", "PolicyException");

        assertThat(run(
                        "check",
                        "-p",
                        "image-tags," + tempDir.resolve("own"),
                        tempDir.resolve("own/bad.yaml").toString()))
                .isZero();
        assertThat(run("export", "ingress-hosts")).isNotZero();
        assertThat(output.toString()).contains("ingress-hosts is written in Java");
    }

    @Test
    void importPrintsPoliciesAndFailsIfAnyAreUnconvertible() throws IOException {
        write("kyverno.yaml", """
                apiVersion: kyverno.io/v1
                kind: ClusterPolicy
                metadata: {name: pods}
                spec:
                  rules:
                  - name: Has labels
                    match: {resources: {kinds: [Pod], operations: [CREATE]}}
                    validate: {cel: {expressions: [{expression: has(object.metadata.labels)}]}}
                  - name: signed
                    match: {resources: {kinds: [Pod]}}
                    verifyImages: [{imageReferences: ["*"]}]
                """);
        assertThat(run("import", tempDir.toString())).isEqualTo(1);
        assertThat(output.toString())
                .contains("kind: ValidatingPolicy", "name: pods-has-labels", "- Audit", "davit.io/pod-templates")
                .contains("kyverno.yaml:1: ClusterPolicy pods, rule signed: not converted: verifyImages")
                .endsWith("1 of 2 converted\n");
        assertThat(run("import", "--native", tempDir.toString())).isEqualTo(1);
        assertThat(output.toString()).contains("kind: ValidatingAdmissionPolicyBinding", "policyName: pods-has-labels");
    }

    @Test
    void replayReportsObjectAndUser() throws IOException {
        String event = """
                {"stage":"ResponseComplete","verb":"create","stageTimestamp":"2020-01-01T00:00:00.000000Z","user":{"username":"jane"},\
                "objectRef":{"resource":"pods","namespace":"shop","apiVersion":"v1"},"responseStatus":{"code":201},\
                "requestObject":{"apiVersion":"v1","kind":"Pod","metadata":{"generateName":"web-"},"spec":{"containers":[{"name":"web","image":"nginx"}]}}}
                """;
        write("audit.log", event + event + "{\"cut");
        String log = tempDir.resolve("audit.log").toString();
        assertThat(run("replay", "-p", "image-tags", log)).isEqualTo(1);
        assertThat(output.toString()).isEqualTo("""
                image-tags would have denied 2 of 2 writes
                  2 x Pod shop/web-* by jane: each image must have a tag other than latest: violated by container web with image nginx
                Lines that are not valid JSON: 1
                """);
        assertThat(run("replay", "-p", "image-tags", "--since", "7d", log)).isZero();
    }

    private int run(String... arguments) {
        CommandLine davit = Davit.commandLine("policy");
        PrintWriter out = new PrintWriter(output, true);
        davit.setOut(out).setErr(out);
        String[] all = new String[arguments.length + 1];
        all[0] = "policy";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return davit.execute(all);
    }

    private void write(String file, String text) throws IOException {
        Path path = tempDir.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
