package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.boot.TargetDefinition.Invalid;
import io.davit.operator.runtime.boot.TargetDefinition.Valid;
import io.davit.operator.runtime.boot.TargetProperties.Cluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TargetDirectoryTest {

    @TempDir
    Path directory;

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    private TargetDirectory.Contents read(String prefix) throws IOException {
        return new TargetDirectory(directory, Map.of(), prefix).read();
    }

    private Valid target(String name, String prefix, String... namespaces) {
        return new Valid(new Cluster(directory.resolve(name + ".kubeconfig"), null, false, Set.of(namespaces), prefix));
    }

    @Test
    void addsATargetForEachKubeconfig() throws IOException {
        write("eu.kubeconfig", "");
        write("eu.kubeconfig~", "");
        write(".eu.kubeconfig.swp", "");
        write("us.kubeconfig", "");
        write("us.namespace-prefix", "us-\r\n");
        write("former.namespaces", "shop-red");

        assertThat(read("shop-"))
                .isEqualTo(new TargetDirectory.Contents(
                        Map.of("eu", target("eu", "shop-"), "us", target("us", "us-")), Set.of("former.namespaces")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"red,blue", "red, blue,\n", "\uFEFFred\r\nblue\r\n", "# teams\n\nred # since May\n\tblue red"})
    void readsAListAsPeopleWriteIt(String list) throws IOException {
        write("eu.kubeconfig", "");
        write("us.kubeconfig", "");
        write("eu.namespaces", list);
        Files.writeString(directory.resolve("us.namespaces"), list.replace("\uFEFF", ""), StandardCharsets.UTF_16);

        assertThat(read("").targets())
                .isEqualTo(Map.of("eu", target("eu", "", "red", "blue"), "us", target("us", "", "red", "blue")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            eu.namespaces       | '# none'    | eu.namespaces lists no namespace
            eu.namespaces       | shop-a;b    | which is not a namespace
            eu.namespaces       | kube-system | with the prefix shop-
            eu.namespace        | shop-red    | eu.namespace must be named after the target
            eu.namespaces.txt   | shop-red    | eu.namespaces.txt must be named after the target
            eu.namespace-prefix | ''          | eu.namespace-prefix is empty
            """)
    void rejectsOnlyTheTargetOfABadFile(String file, String text, String reason) throws IOException {
        write("eu.kubeconfig", "");
        write("us.kubeconfig", "");
        write(file, text);

        Map<String, TargetDefinition> targets = read("shop-").targets();

        assertThat(targets.get("eu"))
                .isInstanceOfSatisfying(
                        Invalid.class, eu -> assertThat(eu.reason()).contains(reason));
        assertThat(targets).containsEntry("us", target("us", "shop-"));
    }

    @Test
    void rejectsATargetWithNeitherAPrefixNorAList() throws IOException {
        write("eu.kubeconfig", "");

        assertThat(read("").targets().get("eu"))
                .isInstanceOfSatisfying(
                        Invalid.class,
                        eu -> assertThat(eu.reason()).contains("needs namespaces or a namespace-prefix"));
    }

    @Test
    void replacesTheListOfATargetInTheProperties() throws IOException {
        write("local.namespaces", "blue");
        Map<String, Cluster> defaults = Map.of("local", new Cluster(null, null, true, Set.of("red"), ""));

        assertThat(new TargetDirectory(directory, defaults, "shop-").read().targets())
                .isEqualTo(Map.of("local", new Valid(new Cluster(null, null, true, Set.of("blue"), ""))));
    }

    /** The kubelet creates the link of each file after it has switched the volume's version. */
    @Test
    void readsAListWhoseLinkDoesNotExistYet() throws IOException {
        Files.createDirectory(directory.resolve("..2"));
        write("..2/eu.kubeconfig", "");
        write("..2/eu.namespaces", "shop-red");
        Files.createSymbolicLink(directory.resolve("..data"), Path.of("..2"));
        Files.createSymbolicLink(directory.resolve("eu.kubeconfig"), Path.of("..data/eu.kubeconfig"));

        assertThat(read("shop-").targets()).isEqualTo(Map.of("eu", target("eu", "shop-", "shop-red")));
    }
}
