package io.davit.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThirdPartyLicensesTest {

    @TempDir
    private Path temp;

    @ParameterizedTest
    @ValueSource(strings = {"LICENSE", "META-INF/NOTICE.md", "META-INF/license/LICENSE.quiche.txt", "about.html"})
    void includesLicenseFilesFromLibraryJar(String file) throws IOException {
        assertThat(generateReport("com.example", file, "MIT"))
                .contains("com.example:library:1.0 (MIT)", "text of " + file);
    }

    @Test
    void addsBundledNoticeWhenJarHasNone() throws IOException {
        assertThat(generateReport("org.antlr", "Parser.class", "BSD-3-Clause"))
                .containsSubsequence("The ANTLR Project", "Redistributions in binary form");
    }

    @Test
    void choosesAmongAlternativeLicenses() throws IOException {
        assertThat(generateReport("com.example", "Store.class", "GPL-2.0", "Apache-2.0"))
                .contains("library:1.0 (Apache-2.0)");
    }

    @Test
    void rejectsALibraryWithoutItsRequiredNotice() {
        assertThatIllegalStateException()
                .isThrownBy(() -> generateReport("com.example", "LICENSE.class", "MIT"))
                .withMessageContaining("com.example:library:1.0 (MIT) has no license file");
    }

    @Test
    void rejectsALibraryWithoutAnAcceptedLicense() {
        assertThatIllegalStateException()
                .isThrownBy(() -> generateReport("com.example", "LICENSE", "AGPL-3.0"))
                .withMessageContaining("no accepted license among [AGPL-3.0]");
    }

    private String generateReport(String group, String file, String... licenses) throws IOException {
        String sbom = """
                {"components": [{"group": "%s", "name": "library", "version": "1.0", "licenses": %s}]}""".formatted(
                        group,
                        Stream.of(licenses)
                                .map(id -> "{\"license\": {\"id\": \"" + id + "\"}}")
                                .toList());
        byte[] jar = zip("BOOT-INF/lib/library-1.0.jar", zip(file, ("text of " + file).getBytes(UTF_8)));
        return ThirdPartyLicenses.generateReport(
                Files.writeString(temp.resolve("bom.json"), sbom), Files.write(temp.resolve("application.jar"), jar));
    }

    private static byte[] zip(String name, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content);
        }
        return bytes.toByteArray();
    }
}
