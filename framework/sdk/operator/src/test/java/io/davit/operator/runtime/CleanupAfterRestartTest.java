package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Resources are deleted while the operator is down, so no {@code @External} result is in memory. */
class CleanupAfterRestartTest {

    @Group("example.com")
    @Version("v1")
    public static class Bucket extends CustomResource<String, Void> implements Namespaced {}

    @Operator
    static class Buckets {

        @Desired
        ConfigMap settings(Bucket bucket) {
            return new ConfigMapBuilder().addToData("region", bucket.getSpec()).build();
        }

        @External
        String account(Bucket bucket, ConfigMap settings) {
            if (bucket.getSpec().equals("nowhere")) {
                throw new IllegalArgumentException("no such region");
            }
            return "account in " + settings.getData().get("region");
        }

        @External
        String storage(Bucket bucket, String account) {
            return "storage of " + account;
        }

        @Cleanup
        void delete(Bucket bucket, Optional<String> storage) {
            DELETED_STORAGE_BY_REGION.put(bucket.getSpec(), storage.orElse("nothing"));
        }
    }

    private static final Map<String, String> DELETED_STORAGE_BY_REGION = new ConcurrentHashMap<>();

    @Test
    void passesExternalResultsToCleanupAfterRestart() throws Exception {
        try (TestServer server = new TestServer()) {
            server.installCrds(Bucket.class);
            var buckets = server.client().resources(Bucket.class);
            try (var ignored = server.startApplication(List.of(Buckets.class))) {
                for (String region : List.of("north", "nowhere")) {
                    Bucket bucket = new Bucket();
                    bucket.setMetadata(new ObjectMetaBuilder().withName(region).build());
                    bucket.setSpec(region);
                    buckets.resource(bucket).create();
                    server.awaitObject(ConfigMap.class, region, unused -> true);
                }
            }
            buckets.delete();

            try (var ignored = server.startApplication(List.of(Buckets.class))) {
                TestServer.await("the deletion", () -> buckets.list().getItems().isEmpty());
            }
        }

        assertThat(DELETED_STORAGE_BY_REGION)
                .isEqualTo(Map.of("north", "storage of account in north", "nowhere", "nothing"));
    }
}
