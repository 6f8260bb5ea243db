package io.davit.etcd.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.chart.Helm;
import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The backup chart and the etcd snapshot chart both install the BackupLocation CRD and its admission policy. */
@Tag("e2e")
class SharedCrdTest {

    private static final String CHARTS = "../../charts/";
    private static final String NAME = "backuplocations.davit.io";

    @RegisterExtension
    static final DavitExtension DAVIT =
            DavitExtension.builder().user("helm", "system:masters").build();

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"etcd-snapshot,backup", "backup,etcd-snapshot"})
    void theFirstReleaseOwnsTheCrdsAndKeepsThemOnUninstall(String first, String second) throws Exception {
        Helm helm = new Helm(home);
        Config config = DAVIT.running().config("helm");
        Files.writeString(home.resolve("kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test}}]
                clusters: [{name: test, cluster: {server: '%s', certificate-authority-data: %s}}]
                users: [{name: test, user: {token: '%s'}}]
                """.formatted(
                        config.getMasterUrl(), config.getCaCertData(), config.getOauthToken()));

        helm.run("install", first, CHARTS + first);
        assertThat(owners()).containsExactly(first, first, first);

        helm.run("install", second, CHARTS + second);
        helm.run("upgrade", first, CHARTS + first);
        assertThat(helm.run("get", "manifest", first)).contains("name: " + NAME);

        helm.run("uninstall", first);
        helm.run("upgrade", second, CHARTS + second);
        assertThat(owners()).containsExactly(first, first, first);

        helm.run("uninstall", second);
        sharedObjects()
                .forEach(object -> DAVIT.client()
                        .resource(object)
                        .withTimeoutInMillis(30_000)
                        .delete());
    }

    @Test
    void theUmbrellaChartRendersTheCrdsOnceWithEitherOperator() throws Exception {
        for (String values : List.of("backup.enabled=true", "backup.enabled=false", "etcd-snapshot.enabled=false")) {
            assertThat(new Helm(home)
                            .run("template", CHARTS + "operators", "--set", values)
                            .lines())
                    .as(values)
                    .filteredOn(line -> line.equals("  name: " + NAME))
                    .hasSize(3);
        }
    }

    private static Stream<HasMetadata> sharedObjects() {
        KubernetesClient client = DAVIT.client();
        return Stream.of(
                client.apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .withName(NAME)
                        .require(),
                client.admissionRegistration()
                        .v1()
                        .validatingAdmissionPolicies()
                        .withName(NAME)
                        .require(),
                client.admissionRegistration()
                        .v1()
                        .validatingAdmissionPolicyBindings()
                        .withName(NAME)
                        .require());
    }

    private static List<String> owners() {
        return sharedObjects()
                .map(object ->
                        String.valueOf(object.getMetadata().getAnnotations().get("meta.helm.sh/release-name")))
                .toList();
    }
}
