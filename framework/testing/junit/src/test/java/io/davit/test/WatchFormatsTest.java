package io.davit.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kinds.protobuf.Protobuf;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Watchers share the bytes of an event, and small and large events are sent by different threads. Neither shows to a client. */
@Tag("slow")
@ExtendWith(DavitExtension.class)
class WatchFormatsTest {

    private static final String AS_PARTIAL_METADATA = ";as=PartialObjectMetadata;v=v1;g=meta.k8s.io";
    private static final int OBJECT_COUNT = 120;

    @Test
    @Timeout(60)
    void eachWatcherGetsEveryEventInOrderAndInItsFormat(RunningDavit davit, KubernetesClient client) throws Exception {
        HttpClient http = HttpClient.newBuilder()
                .sslContext(ClientTls.trustingAnybody(null))
                .build();
        try (BufferedReader json = lineReader(openWatch(http, davit, "application/json"));
                BufferedReader metadata = lineReader(openWatch(http, davit, "application/json" + AS_PARTIAL_METADATA));
                DataInputStream protobuf = new DataInputStream(openWatch(http, davit, Protobuf.MEDIA_TYPE));
                DataInputStream binaryMetadata =
                        new DataInputStream(openWatch(http, davit, Protobuf.MEDIA_TYPE + AS_PARTIAL_METADATA))) {
            for (int number = 0; number < OBJECT_COUNT; number++) {
                createConfigMap(client, number);
            }

            for (int number = 0; number < OBJECT_COUNT; number++) {
                String line = json.readLine();
                JsonNode fullObject = Json.parse(line).path("object");
                assertThat(fullObject.at("/metadata/name").asString()).isEqualTo(configMapName(number));
                assertThat(fullObject.at("/data/value").asString()).isEqualTo(configMapValue(number));

                JsonNode partial = Json.parse(metadata.readLine()).path("object");
                assertThat(partial.path("kind").asString()).isEqualTo("PartialObjectMetadata");
                assertThat(partial.path("metadata")).isEqualTo(fullObject.path("metadata"));

                assertThat(readFrame(protobuf)).contains("ConfigMap", configMapName(number), configMapValue(number));
                assertThat(readFrame(binaryMetadata))
                        .contains("PartialObjectMetadata", configMapName(number))
                        .doesNotContain(configMapValue(number));
            }
        } finally {
            http.shutdownNow();
        }
    }

    private static InputStream openWatch(HttpClient http, RunningDavit davit, String accept)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        davit.url().resolve("/api/v1/namespaces/default/configmaps?watch=true&labelSelector=forms"))
                .header("Authorization", "Bearer " + davit.tokenOf("admin"))
                .header("Accept", accept)
                .build();
        return http.send(request, BodyHandlers.ofInputStream()).body();
    }

    private static void createConfigMap(KubernetesClient client, int number) {
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(configMapName(number))
                        .withNamespace("default")
                        .addToLabels("forms", "all")
                        .endMetadata()
                        .addToData("value", configMapValue(number))
                        .build())
                .create();
    }

    private static String configMapName(int number) {
        return "form-%03d".formatted(number);
    }

    private static String configMapValue(int number) {
        return ("<" + number + ">").repeat(number % 30 == 7 ? 10_000 : 3);
    }

    private static BufferedReader lineReader(InputStream stream) {
        return new BufferedReader(new InputStreamReader(stream, UTF_8));
    }

    private static String readFrame(DataInputStream stream) throws IOException {
        return new String(stream.readNBytes(stream.readInt()), UTF_8);
    }
}
