package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.TestServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ApiClientTest {

    @Test
    void sharesDecodedObjectBetweenWriteResponseAndWatchEvent() throws IOException {
        try (TestServer server = new TestServer()) {
            ApiClient api = new ApiClient(server.client(), new KubernetesJson(), Duration.ofSeconds(30));
            Kind<ConfigMap> kind = Kind.of(ConfigMap.class);
            ConfigMap desired = new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace("default")
                    .withName("page")
                    .endMetadata()
                    .addToData("html", "<p>é</p>")
                    .build();
            ConfigMap written =
                    api.withCacheFieldManager("pages").apply(kind, api.tree(desired), "pages", ApiClient.Mode.WRITE);

            assertThat(firstWatchedObject(api)).isNotSameAs(written);
            assertThat(firstWatchedObject(api.withCacheFieldManager("other"))).isNotSameAs(written);
            assertThat(firstWatchedObject(api.withCacheFieldManager("pages"))).isSameAs(written);
        }
    }

    private static ConfigMap firstWatchedObject(ApiClient api) throws IOException {
        try (WatchStream<ConfigMap> events = api.watch(
                "/api/v1/configmaps?fieldSelector=metadata.name%3Dpage", ConfigMap.class, "", Duration.ofMinutes(1))) {
            return ((WatchStream.Upserted<ConfigMap>) Objects.requireNonNull(events.next())).object();
        }
    }
}
