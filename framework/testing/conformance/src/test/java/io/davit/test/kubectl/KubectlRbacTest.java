package io.davit.test.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.DavitExtension;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With {@code rbac-example.yaml} jane may read the pods of a namespace, and nothing else. */
@Tag("e2e")
class KubectlRbacTest {

    @RegisterExtension
    static final DavitExtension davit = new DavitExtension();

    @TempDir
    static Path folder;

    private static KubectlSession kubectl;

    @BeforeAll
    static void applyRbacManifest() throws IOException {
        kubectl = KubectlSession.of(davit.running(), folder);
        try (InputStream in = KubectlRbacTest.class.getResourceAsStream("/manifests/rbac-example.yaml")) {
            String manifest = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            kubectl.runWithStdin(manifest, "apply", "-f", "-").assertSuccess();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "get pods, yes",
        "watch pods, yes",
        "list pods -n kube-system, no",
        "list pods -A, no",
        "delete pods, no",
        "create pods, no",
        "get pods --subresource=log, no",
        "get secrets, no",
        "get nodes, no",
        "'* *', no",
        "get /version, yes",
        "get /metrics, no"
    })
    void authCanIReportsAUsersAccess(String description, String response) {
        assertThat(runAs("jane", "auth can-i " + description).stdout().strip()).isEqualTo(response);
    }

    @Test
    void aRoleBindingLetsAUserReadPods() {
        kubectl.run("run", "web", "--image=nginx").assertSuccess();

        assertThat(runAs("jane", "get pods -o name").assertSuccess().strip()).isEqualTo("pod/web");
        assertThat(runAs("jane", "delete pod web").stderr())
                .contains("Error from server (Forbidden): pods \"web\" is forbidden: User \"jane\" cannot delete"
                        + " resource \"pods\" in API group \"\" in the namespace \"default\"");
        assertThat(runAs("jane", "get secrets").stderr()).contains("User \"jane\" cannot list resource \"secrets\"");
        assertThat(runAs("jane", "get pods -n kube-system").stderr()).contains("in the namespace \"kube-system\"");
        assertThat(runAs("joe", "get pods").stderr()).contains("User \"joe\" cannot list resource \"pods\"");
    }

    @Test
    void aUserCanListOwnPermissions() {
        assertThat(runAs("jane", "auth can-i --list").lines())
                .contains("pods|[]|[]|[get watch list]")
                .noneMatch(line -> line.contains("*.*"));
        assertThat(runAs("jane", "auth whoami").lines()).contains("Username|jane", "Groups|[system:authenticated]");
    }

    @Test
    void aUserCannotEscalatePrivileges() {
        assertThat(runAs("jane", "create rolebinding more --clusterrole=cluster-admin --user=jane")
                        .stderr())
                .contains("User \"jane\" cannot create resource \"rolebindings\"");
        kubectl.run("create", "role", "binder", "--verb=create", "--resource=rolebindings")
                .assertSuccess();
        kubectl.run("create", "rolebinding", "binder", "--role=binder", "--user=jane")
                .assertSuccess();
        assertThat(runAs("jane", "create rolebinding more --clusterrole=cluster-admin --user=jane")
                        .stderr())
                .contains("is attempting to grant RBAC permissions not currently held:")
                .contains("{APIGroups:[\"*\"], Resources:[\"*\"], Verbs:[\"*\"]}");
        runAs("jane", "create rolebinding others --role=pod-reader --user=ann").assertSuccess();
        assertThat(runAs("ann", "auth can-i get pods").assertSuccess().strip()).isEqualTo("yes");
    }

    private static KubectlSession.Output runAs(String user, String command) {
        return kubectl.run((command + " --as=" + user).split(" "));
    }
}
