package io.davit.operator.runtime.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseTest {

    @TempDir
    private Path folder;

    @Test
    void nameTellsReleasesOfOneBuildApart() {
        Path none = folder.resolve("none");

        assertThat(Release.idOf("a", none)).isEqualTo(Release.idOf("a", none)).isNotEqualTo(Release.idOf("b", none));
    }

    @Test
    void podsOfOneServiceAccountShareAnIdThatOthersCannotCompute() throws IOException {
        assertThat(Release.idOf("a", token("account", "first-pod")))
                .isEqualTo(Release.idOf("a", token("account", "second-pod")))
                .isNotEqualTo(Release.idOf("a", token("other-account", "first-pod")))
                .isNotEqualTo(Release.idOf("a", folder.resolve("none")));
    }

    private Path token(String account, String pod) throws IOException {
        String claims = """
                {"kubernetes.io": {"pod": {"uid": "%s"}, "serviceaccount": {"name": "shops", "uid": "%s"}}}""".formatted(pod, account);
        return Files.writeString(
                folder.resolve(account + pod),
                "header." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8))
                        + ".signature");
    }
}
