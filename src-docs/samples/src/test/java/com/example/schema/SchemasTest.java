package com.example.schema;

import static io.davit.operator.Resources.text;
import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.RESTORED_DEPENDENTS;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.bean.override.convention.TestBean;

@OperatorTest(Schemas.class)
class SchemasTest {

    static final String SCHEMA = """
            apiVersion: example.com/v1
            kind: Schema
            metadata: {name: shop}
            spec: {encoding: utf8mb4}
            """;

    static final PretendedMySql DATABASE = new PretendedMySql();

    @TestBean
    MySql mysql;

    static MySql mysql() {
        return DATABASE;
    }

    @Test
    void createsASchemaWithALogin(TestCluster cluster) {
        Schema schema = cluster.apply(SCHEMA);
        String id = cluster.namespace() + ".shop";

        assertThat(cluster.awaitReady(schema).getStatus().url()).isEqualTo("mysql://test/" + id);
        Secret login = cluster.get(Secret.class, "shop");
        assertThat(text(login, "user")).isEqualTo(id);
        assertThat(DATABASE.passwords).containsEntry(id, text(login, "password"));
        cluster.awaitIdle();
    }

    @ExploreFaults
    @Tag("slow")
    void createsASchemaDespiteFaults(TestCluster cluster) {
        Schema old = cluster.awaitReady(cluster.apply(SCHEMA.replace("shop", "old")));
        cluster.awaitReady(cluster.apply(SCHEMA));
        cluster.delete(old);
        cluster.awaitDeleted(old);
    }

    @ExploreFaults(atWrites = false, include = {UNREADABLE_NEIGHBOR, RESTORED_DEPENDENTS, RESTART_BETWEEN_CHANGES})
    @Tag("slow")
    void keepsItsPasswordThroughRestoresAndRestarts(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(SCHEMA));
        cluster.awaitReady(cluster.apply(SCHEMA.replace("utf8mb4", "latin1")));
    }

    @Test
    void keepsThePasswordUntilItsSecretIsDeleted(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(SCHEMA));
        Secret login = cluster.get(Secret.class, "shop");

        cluster.awaitReady(cluster.apply(SCHEMA.replace("utf8mb4", "latin1")));
        assertThat(cluster.get(Secret.class, "shop").getData()).isEqualTo(login.getData());

        cluster.delete(login);
        cluster.awaitDeleted(login);
        Secret renewed = cluster.await(Secret.class, "shop");
        cluster.awaitIdle();
        assertThat(renewed.getData()).isNotEqualTo(login.getData());
        assertThat(DATABASE.passwords).containsValue(text(renewed, "password"));
    }

    @Test
    void retriesWhenTheDatabaseFails(TestCluster cluster) {
        DATABASE.rejection = "Access denied for user 'root'";
        Schema schema = cluster.apply(SCHEMA.replace("shop", "stock"));
        assertThat(cluster.awaitReason(schema, "Failed").getMessage()).contains("database: ", "Access denied");

        DATABASE.rejection = null;
        cluster.advance(Duration.ofMinutes(1));
        cluster.awaitReady(schema);
    }

    @Test
    void recreatesADroppedSchema(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(SCHEMA));
        DATABASE.passwords.clear();

        cluster.advance(Duration.ofMinutes(10));
        cluster.awaitIdle();
        assertThat(DATABASE.passwords).containsKey(cluster.namespace() + ".shop");
    }

    @Test
    void dropsTheSchemaOfADeletedResource(TestCluster cluster) {
        Schema schema = cluster.apply(SCHEMA);
        cluster.awaitReady(schema);

        cluster.delete(schema);
        cluster.awaitDeleted(schema);
        assertThat(DATABASE.passwords).doesNotContainKey(cluster.namespace() + ".shop");
    }
}
