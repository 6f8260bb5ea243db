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

    private static final String CHARTS_DIRECTORY = "../../charts/";
    private static final String CRD_NAME = "backuplocations.davit.io";

    @RegisterExtension
    static final DavitExtension DAVIT =
            DavitExtension.builder().user("helm", "system:masters").build();

    @TempDir
    private Path helmHome;

    @ParameterizedTest
    @CsvSource({"etcd-snapshot,backup", "backup,etcd-snapshot"})
    void theFirstReleaseOwnsTheCrdsAndKeepsThemOnUninstall(String first, String second) throws Exception {
        Helm helm = new Helm(helmHome);
        Config config = DAVIT.running().config("helm");
        Files.writeString(helmHome.resolve("kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test}}]
                clusters: [{name: test, cluster: {server: '%s', certificate-authority-data: %s}}]
                users: [{name: test, user: {token: '%s'}}]
                """.formatted(
                        config.getMasterUrl(), config.getCaCertData(), config.getOauthToken()));

        helm.run("install", first, CHARTS_DIRECTORY + first);
        assertThat(owningReleaseNames()).containsExactly(first, first, first);

        helm.run("install", second, CHARTS_DIRECTORY + second);
        helm.run("upgrade", first, CHARTS_DIRECTORY + first);
        assertThat(helm.run("get", "manifest", first)).contains("name: " + CRD_NAME);

        helm.run("uninstall", first);
        helm.run("upgrade", second, CHARTS_DIRECTORY + second);
        assertThat(owningReleaseNames()).containsExactly(first, first, first);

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
            assertThat(new Helm(helmHome)
                            .run("template", CHARTS_DIRECTORY + "operators", "--set", values)
                            .lines())
                    .as(values)
                    .filteredOn(line -> line.equals("  name: " + CRD_NAME))
                    .hasSize(3);
        }
    }

    private static Stream<HasMetadata> sharedObjects() {
        KubernetesClient client = DAVIT.client();
        return Stream.of(
                client.apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .withName(CRD_NAME)
                        .require(),
                client.admissionRegistration()
                        .v1()
                        .validatingAdmissionPolicies()
                        .withName(CRD_NAME)
                        .require(),
                client.admissionRegistration()
                        .v1()
                        .validatingAdmissionPolicyBindings()
                        .withName(CRD_NAME)
                        .require());
    }

    private static List<String> owningReleaseNames() {
        return sharedObjects()
                .map(object ->
                        String.valueOf(object.getMetadata().getAnnotations().get("meta.helm.sh/release-name")))
                .toList();
    }
}
