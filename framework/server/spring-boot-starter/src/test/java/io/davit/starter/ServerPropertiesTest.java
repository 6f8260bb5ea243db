package io.davit.starter;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.storage.Store;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.postgresql.LocalPostgresql;
import io.davit.storage.postgresql.Schema;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.sql.Connection;
import java.time.Clock;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class ServerPropertiesTest {

    @TempDir
    Path temp;

    private final Keyring corporate = newKeyring();
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(DavitServerAutoConfiguration.class, SslAutoConfiguration.class))
            .withPropertyValues("davit.server.port=0");

    @Test
    void servesTheCurrentCertificateOfABundleAndKeepsItsOwnKubeconfigValid() throws IOException {
        runner.withPropertyValues(bundle(corporate.serving()))
                .withPropertyValues("davit.server.ssl-bundle=test")
                .run(context -> {
                    DavitServer server = context.getBean(DavitServer.class);
                    assertThat(createSecret(server, corporate.authority(), "api.example.com"))
                            .isEqualTo(201);
                    assertThat(server.kubeconfig().text())
                            .contains("\n    tls-server-name: \"kubernetes.default.svc\"\n");
                    assertThat(createSecret(server)).isEqualTo(201);

                    Keyring renewed = newKeyring();
                    context.getBean(SslBundleRegistry.class)
                            .updateBundle(
                                    "test",
                                    SslBundle.of(new PemSslStoreBundle(
                                            PemSslStore.of(
                                                    renewed.serving().chain(),
                                                    renewed.serving().key()),
                                            null)));

                    assertThat(createSecret(server, renewed.authority(), "api.example.com"))
                            .isEqualTo(201);
                });
    }

    @Test
    void encryptsAndAudits() throws IOException {
        Path encryption = write("encryption.yaml", """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aesgcm: {keys: [{name: one, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]}]
                """);
        Path policy = write("policy.yaml", "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n");
        runner.withPropertyValues(
                        "davit.server.encryption-provider-config=" + encryption,
                        "davit.server.audit.policy-file=" + policy,
                        "davit.server.audit.log-path=" + temp.resolve("audit.log"))
                .run(context -> {
                    assertThat(createSecret(context.getBean(DavitServer.class))).isEqualTo(201);
                    assertThat(context.getBean(Store.class)
                                    .list("/registry/secrets/", null, 0, 0)
                                    .entries()
                                    .getFirst()
                                    .value())
                            .asString()
                            .startsWith("k8s:enc:aesgcm:v1:one:");
                });

        assertThat(temp.resolve("audit.log")).content().contains("\"resource\":\"secrets\"");
    }

    @Test
    @Tag("e2e")
    void storesObjectsInEtcdWithTheCertificatesOfABundle() throws IOException {
        Files.createDirectory(temp.resolve("etcd"));
        write("etcd/server.crt", corporate.serving().certificatePem());
        write("etcd/server.key", corporate.serving().keyPem());
        write("etcd/ca.crt", Pem.certificates(List.of(corporate.authority())));
        try (LocalEtcd etcd = LocalEtcd.startSecure(temp.resolve("member"), temp)) {
            runner.withPropertyValues(bundle(corporate.administrator()))
                    .withPropertyValues("davit.server.etcd.servers=" + etcd.url(), "davit.server.etcd.ssl-bundle=test")
                    .run(context -> {
                        assertThat(context.getBean(Store.class)).isInstanceOf(EtcdStore.class);
                        assertThat(createSecret(context.getBean(DavitServer.class)))
                                .isEqualTo(201);
                    });
        }
    }

    @Test
    @Tag("e2e")
    void storesObjectsInTheSchemaThatFlywayCreatesWithoutTheApplicationsConnections() throws IOException {
        write("V1__davit.sql", Schema.ddl("davit"));
        try (LocalPostgresql postgresql = LocalPostgresql.start()) {
            runner.withConfiguration(
                            AutoConfigurations.of(DataSourceAutoConfiguration.class, FlywayAutoConfiguration.class))
                    .withPropertyValues(
                            "spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgresql.port() + "/shop",
                            "spring.datasource.username=shop",
                            "spring.datasource.password=" + LocalPostgresql.PASSWORD,
                            "spring.datasource.hikari.maximum-pool-size=2",
                            "spring.flyway.locations=filesystem:" + temp,
                            "davit.server.postgresql.enabled=true",
                            "davit.server.postgresql.passphrase=a-passphrase-for-tests")
                    .run(context -> {
                        DataSource pool = context.getBean(DataSource.class);
                        Store store = context.getBean(Store.class);
                        try (Connection held = pool.getConnection()) {
                            new TransactionTemplate(new DataSourceTransactionManager(pool))
                                    .executeWithoutResult(transaction -> {
                                        store.compareAndSet("/registry/a", 0, new byte[1]);
                                        transaction.setRollbackOnly();
                                    });
                            try (Connection last = pool.getConnection()) {
                                assertThat(createSecret(context.getBean(DavitServer.class)))
                                        .isEqualTo(201);
                            }
                        }
                        assertThat(store.get("/registry/a")).isPresent();
                    });

            assertThat(postgresql.sql("SELECT script FROM flyway_schema_history WHERE success"))
                    .isEqualTo("V1__davit.sql");
        }
    }

    @Test
    @Tag("e2e")
    void storesObjectsInTheSchemaThatLiquibaseCreates() throws IOException {
        write("davit.sql", Schema.ddl("davit"));
        Path changelog = write("changelog.yaml", """
                databaseChangeLog:
                  - changeSet:
                      id: davit
                      author: shop
                      changes:
                        - sqlFile: {path: davit.sql, relativeToChangelogFile: true, splitStatements: false}
                """);
        try (LocalPostgresql postgresql = LocalPostgresql.start()) {
            runner.withConfiguration(
                            AutoConfigurations.of(DataSourceAutoConfiguration.class, LiquibaseAutoConfiguration.class))
                    .withPropertyValues(
                            "spring.datasource.url=" + postgresql.url(),
                            "spring.liquibase.change-log=" + changelog.toUri(),
                            "spring.liquibase.analytics-enabled=false",
                            "davit.server.postgresql.enabled=true",
                            "davit.server.postgresql.passphrase=a-passphrase-for-tests")
                    .run(context -> assertThat(createSecret(context.getBean(DavitServer.class)))
                            .isEqualTo(201));

            assertThat(postgresql.sql("SELECT exectype FROM databasechangelog")).isEqualTo("EXECUTED");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl-bundle=none                      | The SSL bundle "none" does not exist
            audit.log-path=audit.log             | must be set together
            oidc.client-id=kubectl               | must be set together
            encryption-provider-config=none.yaml | The API server cannot start
            postgresql.enabled=true              | the application has no database
            etcd.servers=ftp://127.0.0.1         | is not a valid URL
            """)
    void rejectsAnInvalidProperty(String property, String message) {
        runner.withPropertyValues("davit.server." + property)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
    }

    private static Keyring newKeyring() {
        return Keyring.inMemory(HostNames.of(List.of("api.example.com", "127.0.0.1")), Clock.systemUTC());
    }

    private String[] bundle(Credential credential) throws IOException {
        String prefix = "spring.ssl.bundle.pem.test.";
        return new String[] {
            prefix + "keystore.certificate="
                    + write("tls.crt", credential.certificatePem()).toUri(),
            prefix + "keystore.private-key="
                    + write("tls.key", credential.keyPem()).toUri(),
            prefix + "truststore.certificate="
                    + write("ca.crt", Pem.certificates(List.of(corporate.authority())))
                            .toUri()
        };
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(temp.resolve(name), text);
    }

    private static int createSecret(DavitServer server) throws IOException, InterruptedException {
        return createSecret(server, server.kubeconfig().authority(), "kubernetes.default.svc");
    }

    private static int createSecret(DavitServer server, X509Certificate authority, String serverName)
            throws IOException, InterruptedException {
        SSLParameters tls = new SSLParameters();
        tls.setServerNames(List.of(new SNIHostName(serverName)));
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(
                        List.of(authority), server.kubeconfig().user()))
                .sslParameters(tls)
                .build()) {
            return client.send(
                            HttpRequest.newBuilder(server.url().resolve("/api/v1/namespaces/default/secrets"))
                                    .header("Content-Type", "application/json")
                                    .POST(HttpRequest.BodyPublishers.ofString(
                                            "{\"metadata\": {\"generateName\": \"s\"}}"))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
