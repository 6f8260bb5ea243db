package io.davit.e2e.projects;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stops a release before its first push. */
@Tag("e2e")
class ReleaseScriptsIT {

    private static final String VALIDATE_COMMAND =
            "echo $RELEASE_CENTRAL_TOKEN | .ci/validate-bundle $RELEASE_CENTRAL_URL bundle.zip deployments";

    private final Terminal terminal = Checkout.newTerminal();

    @TempDir
    private Path temp;

    @BeforeEach
    void copyScripts() throws Exception {
        terminal.run("cp -r .ci operators/e2e/src/test/python/centralportal " + quote(temp));
        terminal.run("cd " + temp);
    }

    @Test
    void uploadsAValidBundleOnce() throws Exception {
        assertThat(runWithPortal("<version>1</version>", VALIDATE_COMMAND + " && " + VALIDATE_COMMAND))
                .contains("has validated")
                .containsOnlyOnce("/upload");
    }

    @Test
    void reportsWhyCentralRejectedABundle() throws Exception {
        assertThat(runWithPortal("", "! " + VALIDATE_COMMAND)).contains("Dependency version information is missing");
        assertThat(temp.resolve("deployments")).isEmptyDirectory();
    }

    @Test
    void reportsAnInvalidToken() throws Exception {
        assertThat(runWithPortal("", "RELEASE_CENTRAL_TOKEN=a:b; ! " + VALIDATE_COMMAND))
                .contains("401", "token");
    }

    /** The step {@code check} uses only local files. */
    @Test
    void rejectsDockerHub() throws Exception {
        terminal.run("git init && git -c user.name=a -c user.email=a@example.com commit --allow-empty -m a");
        terminal.run("git tag v1.0.0");

        assertThat(terminal.run(
                        "! RELEASE_URL=https://example.com RELEASE_REGISTRY=docker.io/a .ci/release v1.0.0 check"))
                .contains("Docker Hub has no nested repositories");
    }

    private String runWithPortal(String dependency, String command) throws Exception {
        Files.writeString(
                temp.resolve("a.pom"),
                "<project><dependencies><dependency>%s</dependency></dependencies></project>".formatted(dependency));
        return terminal.run("zip bundle.zip a.pom && python3 centralportal sh -c " + quote(command));
    }
}
