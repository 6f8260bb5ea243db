package io.davit.e2e.standalone;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.postgresql.LocalPostgresql;
import java.io.IOException;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The replicas have neither a data directory nor RocksDB, and their database is restored from a dump. */
@Tag("e2e")
class ReplicasOnPostgresqlIT extends ReplicasContract {

    private LocalPostgresql postgresql;

    @BeforeEach
    void start() throws IOException {
        postgresql = LocalPostgresql.start();
    }

    @AfterEach
    void stop() throws IOException {
        postgresql.close();
    }

    @Override
    String startStore(ShopProject project) throws Exception {
        project.addDependency("io.davit", "davit-storage-postgresql");
        String starter = "<artifactId>davit-standalone-spring-boot-starter</artifactId>";
        project.replace("pom.xml", starter, starter + """
                <exclusions><exclusion><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></exclusion></exclusions>""");
        return "--davit.server.postgresql.enabled=true --davit.server.postgresql.passphrase=a-passphrase-for-tests"
                + " --davit.server.kubeconfig=data/kubeconfig --spring.datasource.url=" + quote(postgresql.url());
    }

    @Override
    void backUpStore(ShopProcess replica) throws Exception {
        assertThat(replica.terminal().directory().resolve("data").toFile().list())
                .containsExactly("kubeconfig");
        assertThat(replica.log()).doesNotContain(LocalPostgresql.PASSWORD);
        try (ZipFile jar = new ZipFile(temp.resolve("first.jar").toFile())) {
            assertThat(jar.stream()).noneMatch(entry -> entry.getName().contains("rocksdb"));
        }
        postgresql.dump("shop.sql");
    }

    @Override
    void restoreStore() {
        postgresql.loadDump("shop.sql");
    }
}
