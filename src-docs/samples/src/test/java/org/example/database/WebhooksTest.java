package org.example.database;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import org.junit.jupiter.api.Test;

@OperatorTest
class WebhooksTest {

    static final String DATABASE = """
            apiVersion: example.com/v1
            kind: Database
            metadata: {name: orders}
            spec: {gigabytes: %d}
            """;

    @Test
    void aDatabaseOnlyGrows(TestCluster cluster) {
        cluster.apply(DATABASE.formatted(10));
        cluster.apply(DATABASE.formatted(20));

        assertThatThrownBy(() -> cluster.apply(DATABASE.formatted(15)))
                .hasMessageContaining("a database cannot shrink");
    }

    @Test
    void anImageNeedsATag(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: web}
                spec: {containers: [{name: web, image: nginx}]}
                """)).hasMessageContaining("the image of container 'web' has no tag");
    }
}
