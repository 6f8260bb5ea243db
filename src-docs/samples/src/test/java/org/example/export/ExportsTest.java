package org.example.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Waiting;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.bean.override.convention.TestBean;

@OperatorTest(Exports.class)
class ExportsTest {

    private static final List<String> EXPORTED = new CopyOnWriteArrayList<>();

    @TestBean private Exports.Warehouse warehouse;

    static Exports.Warehouse warehouse() {
        return table -> {
            if (table.equals("locked")) throw new Waiting("Locked", "the table is locked");
            EXPORTED.add(table);
        };
    }

    @Test
    void retriesFromTheCheckpointUntilItIsCancelled(TestCluster cluster) {
        String yaml = """
                apiVersion: example.org/v1
                kind: Export
                metadata: {name: nightly}
                spec: {tables: [orders, locked], cancel: %s}
                """;
        cluster.awaitReason(cluster.apply(yaml.formatted(false)), "Locked");
        cluster.advance(Duration.ofMinutes(1));
        cluster.awaitReason(cluster.apply(yaml.formatted(true)), "Cancelled");

        assertThat(EXPORTED).containsExactly("orders");
        assertThat(cluster.get(Export.class, "nightly").getStatus().exported()).isEqualTo(1);
    }
}
