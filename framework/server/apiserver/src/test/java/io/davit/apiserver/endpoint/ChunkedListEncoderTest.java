package io.davit.apiserver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.negotiation.Encoding;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import io.davit.apiserver.negotiation.Transform;
import io.davit.model.json.Json;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class ChunkedListEncoderTest {

    @ParameterizedTest
    @CsvSource({"JSON, false", "JSON, true", "YAML, false"})
    void matchesUnchunkedSerialization(Encoding encoding, boolean pretty) {
        NegotiatedFormat format = new NegotiatedFormat(encoding, Transform.NONE, pretty);
        for (int count : List.of(0, 1, 200, 201, 450)) {
            List<ObjectNode> elements = IntStream.range(0, count)
                    .mapToObj(number -> Json.object().put("name", "é" + number).put("text", "two\nlines\n\n"))
                    .toList();
            ObjectNode fullList = emptyList();
            fullList.withArrayProperty("items").addAll(elements);
            ByteArrayOutputStream sent = new ByteArrayOutputStream();

            ChunkedListEncoder list = new ChunkedListEncoder(emptyList(), format);
            for (int from = 0; from == 0 || from < count; from += 200) {
                int to = Math.min(count, from + 200);
                sent.writeBytes(list.encodeChunk(elements.subList(from, to), from == 0, to == count));
            }

            assertThat(sent.toString(UTF_8))
                    .isEqualTo(new String(ResponseSerializer.serialize(fullList, format), UTF_8));
        }
    }

    private static ObjectNode emptyList() {
        ObjectNode frame = Json.object().put("kind", "List").put("apiVersion", "v1");
        frame.putObject("metadata").put("resourceVersion", "7");
        frame.putArray("items");
        return frame;
    }
}
