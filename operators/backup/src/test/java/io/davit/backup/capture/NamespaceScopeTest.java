package io.davit.backup.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.backup.BackupFixtures;
import io.davit.backup.InMemoryRun;
import io.davit.backup.TestServer;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.RunWarnings;
import io.davit.crds.backup.Backup.Source;
import io.davit.operator.client.ClusterClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespaceScopeTest {

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = new TestServer();
        Map.of("team-a", "gold", "team-b", "silver", "team-cc", "gold", "shop", "gold")
                .forEach((name, tier) -> server.create(server.adminClient(), """
                        apiVersion: v1
                        kind: Namespace
                        metadata: {name: %1$s, labels: {tier: %2$s}}
                        ---
                        apiVersion: v1
                        kind: Secret
                        metadata: {name: login, namespace: %1$s}
                        """.formatted(name, tier)));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static InMemoryRun backUp(String... sources) {
        InMemoryRun run = new InMemoryRun();
        Source[] parsed = Stream.of(sources)
                .map(fields -> server.adminClient()
                        .getKubernetesSerialization()
                        .unmarshal("resources: [secrets, namespaces]\n" + fields.replace("; ", "\n"), Source.class))
                .toArray(Source[]::new);
        run.commit(new BackupCapture(server.adminClient(), ClusterClient.of(server.adminClient()))
                .captureWithoutBackupRun(BackupFixtures.backupOf(parsed), run, _ -> {})
                .metadata());
        return run;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            namespaces: ['team-*']                                                     | team-a team-b team-cc
            namespaces: ['team-?', shop]                                               | team-a team-b shop
            namespaces: ['team-*']; excludedNamespaces: ['*c', team-a]                 | team-b
            namespaces: [shop, team-a, gone]; excludedNamespaces: [shop, gone]         | team-a
            namespaces: ['team.*', shop]                                               | shop
            namespaceSelector: {matchLabels: {tier: gold}}                             | team-a team-cc shop
            namespaceSelector: {matchLabels: {tier: gold}}; namespaces: ['team-*']     | team-a team-cc
            namespaceSelector: {matchLabels: {tier: gold}}; namespaces: [shop, team-b] | shop
            cluster: true; excludedNamespaces: ['kube-*', default, 'team-?']           | team-cc shop
            """)
    void backsUpExactlyTheSelectedNamespaces(String source, String namespaces) {
        List<String> expected = Stream.of(namespaces.split(" "))
                .flatMap(name -> Stream.of("namespaces/" + name, "secrets/" + name + "/login"))
                .toList();

        assertThat(backUp(source)
                        .paths()
                        .flatMap(path -> ObjectPath.parse(path).stream())
                        .map(ObjectPath::toString))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void warnsOnUnmatchedPatternAndFailsOnMissingNamespace() {
        assertThat(RunWarnings.read(
                        backUp("namespaces: [shop]", "namespaces: ['none-*']").run()))
                .containsExactly("an item of spec.sources matches no namespace");
        assertThatThrownBy(() -> backUp("namespaces: ['none-*']")).hasMessageContaining("match no object");
        assertThatThrownBy(() -> backUp("namespaces: ['team-*', typo]")).hasMessageContaining("namespace typo");
    }
}
