package io.davit.operator.runtime.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.davit.operator.client.KubernetesClients;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StatusEventDecoderTest {

    private static final String TEMPLATE = """
            {'kind':'Deployment','apiVersion':'apps/v1','metadata':{'name':'a','uid':'u%d','resourceVersion':'%d',\
            'annotations':{'note':'%s'},'managedFields':[{'manager':'%s','operation':'Apply','fieldsV1':\
            {'f:spec':{'f:replicas':{}}%s}}%s]},'spec':{'replicas':%d}%s}""";
    private static final String STATUS_ENTRY =
            ",{'manager':'m%d','operation':'Update','fieldsV1':{'f:status':{}},'subresource':'status'}";

    private final KubernetesClient client = KubernetesClients.create(Config.empty());
    private final ApiClient api = new ApiClient(client, new KubernetesJson(), Duration.ZERO);
    private int wholeCount;
    private final StatusEventDecoder<Deployment> decoder =
            new StatusEventDecoder<>(Deployment.class, api.mapper(), api.recentObjects(), (source, offset, length) -> {
                wholeCount++;
                return decodeWhole(source, offset, length);
            });

    @AfterEach
    void closeClient() {
        client.close();
    }

    private Deployment decodeWhole(byte[] source, int offset, int length) throws IOException {
        return api.observed(api.decoder(Deployment.class).decodeForCache(source, offset, length), "pages");
    }

    private Deployment decode(String json) throws IOException {
        byte[] source = ("xx" + json.replace('\'', '"') + "}").getBytes(UTF_8);
        Deployment decoded = decoder.decode(source, 2, source.length - 3);
        Deployment expected = decodeWhole(source, 2, source.length - 3);
        assertThat(decoded).as(json).isEqualTo(expected);
        assertThat(((ObservedMeta) decoded.getMetadata()).appliedDigest())
                .isEqualTo(((ObservedMeta) expected.getMetadata()).appliedDigest());
        assertThat(ObservedMeta.otherAppliersOf(decoded)).isEqualTo(ObservedMeta.otherAppliersOf(expected));
        return decoded;
    }

    private static String withStatus(int version, String status) {
        return TEMPLATE.formatted(1, version, "ä", "pages", "", STATUS_ENTRY.formatted(version), 3, status);
    }

    @Test
    void decodesOnlyStatusAndLeavesEarlierVersionUnchanged() throws IOException {
        Deployment first = decode(withStatus(1, ",'status':{'replicas':1}"));
        Deployment second = decode(withStatus(2, ",'status':{'readyReplicas':2}"));

        assertThat(wholeCount).isOne();
        assertThat(second.getSpec()).isSameAs(first.getSpec());
        assertThat(first.getMetadata().getResourceVersion()).isEqualTo("1");
        assertThat(first.getStatus().getReplicas()).isOne();
    }

    @Test
    void decodesAnySequenceOfEventsLikeTheFullDecoder() throws IOException {
        List<String> notes = List.of("größe", "\\'},\\'x\\':{[", "\\\\", ",\\'status\\':{}");
        List<String> statuses = List.of(
                "",
                ",'status':null",
                ",'status':{}",
                ", 'status': {'replicas':7}",
                ",'status':{'replicas':1,'conditions':null}",
                ",'status':{'replicas':2,'conditions':[{'message':'ü \\'}'}]}",
                ",'status':{'replicas':'many'}",
                ",'status':{'replicas':3},'unknown':1");
        Random random = new Random(1);
        int[] choices = new int[5];
        int events = 3000;
        for (int version = 1; version <= events; version++) {
            if (random.nextInt(3) == 0) {
                choices[random.nextInt(choices.length)] = random.nextInt(4);
            }
            decode(TEMPLATE.formatted(
                    choices[0] % 2,
                    version,
                    notes.get(choices[1]),
                    choices[2] == 3 ? "other" : "pages",
                    choices[3] == 3 ? ",'f:status':{'f:replicas':{}}" : "",
                    STATUS_ENTRY.formatted(version).repeat(random.nextInt(3)),
                    choices[4],
                    statuses.get(random.nextInt(statuses.size()))));
        }
        assertThat(wholeCount).isBetween(events / 2, events * 9 / 10);
    }

    @Test
    void rejectsTruncatedEvents() throws IOException {
        String json = withStatus(1, ",'status':{'replicas':1}");
        decode(json);
        byte[] source = json.replace('\'', '"').getBytes(UTF_8);
        for (int length = 0; length < source.length; length++) {
            int truncated = length;
            assertThat(StatusSplit.split(source, 0, truncated)).isNull();
            assertThat(catchThrowable(() -> decoder.decode(source, 0, truncated)))
                    .isNotNull();
        }
    }
}
