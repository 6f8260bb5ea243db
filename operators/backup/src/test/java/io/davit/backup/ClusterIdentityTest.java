package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.locations.location.ClusterIdentity;
import io.davit.model.json.Json;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClusterIdentityTest {

    private static List<Run> runsWrittenBy(String cluster, long revision) {
        return List.of(new Run(
                new RunId("shop/nightly", "monday"),
                Instant.EPOCH,
                Instant.EPOCH,
                0,
                0,
                0,
                Json.object().put("clusterUid", cluster).put("clusterRevision", revision),
                Optional.empty()));
    }

    @Test
    void assignsNewIdOnceAfterRevisionRollback() {
        try (TestServer server = new TestServer()) {
            ClusterClient api = ClusterClient.of(server.adminClient(), Duration.ofSeconds(30));
            ClusterIdentity identity = new ClusterIdentity(api, "default");
            String uid = server.adminClient()
                    .namespaces()
                    .withName("kube-system")
                    .get()
                    .getMetadata()
                    .getUid();
            Origin first = identity.identify(List.of());
            long ahead = first.revision() + 10_000;

            assertThat(first.cluster()).isEqualTo(uid);
            assertThat(identity.identify(runsWrittenBy(uid, first.revision())).cluster())
                    .isEqualTo(uid);
            assertThat(identity.identify(runsWrittenBy("another", ahead)).cluster())
                    .isEqualTo(uid);

            String clone = identity.identify(runsWrittenBy(uid, ahead)).cluster();

            assertThat(clone).startsWith(uid + ".");
            assertThat(new ClusterIdentity(api, "default")
                            .identify(runsWrittenBy(uid, ahead))
                            .cluster())
                    .isEqualTo(clone);
        }
    }
}
