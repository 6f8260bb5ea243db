package io.davit.kinds.protobuf;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class ProtobufListEncoderTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 3_000})
    void chunkedEncodingMatchesSinglePassEncoding(int size) {
        ObjectNode list = Json.object().put("kind", "ConfigMapList").put("apiVersion", "v1");
        list.putObject("metadata").put("resourceVersion", "7");
        List<ObjectNode> items = IntStream.range(0, size)
                .mapToObj(i -> configMap("b".repeat(300) + i))
                .toList();
        ByteArrayOutputStream parts = new ByteArrayOutputStream();

        List<byte[]> json = items.stream().map(Json::bytes).toList();
        ProtobufListEncoder encoded = new ProtobufListEncoder(list, new GroupVersion("", "v1").kind("ConfigMap"));
        List<byte[]> all = IntStream.range(0, Math.ceilDiv(size, 700))
                .parallel()
                .mapToObj(chunk -> encoded.encodeChunk(json.subList(chunk * 700, Math.min(size, (chunk + 1) * 700))))
                .toList();
        parts.writeBytes(
                encoded.encodeHead(all.stream().mapToLong(part -> part.length).sum()));
        all.forEach(parts::writeBytes);
        parts.writeBytes(encoded.encodeTail());

        ObjectNode whole = list.deepCopy();
        items.forEach(whole.putArray("items")::add);
        assertThat(parts.toByteArray()).isEqualTo(Protobuf.encode(whole));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a\nb\r\t\b\f", "\"},{\\", "\\", "\\n", "\u0001\n", "grüß 🎉 </a>"})
    void roundTripsStringsWithEscapesAndUnicode(String text) {
        ObjectNode map = configMap("a").put("kind", "ConfigMap").put("apiVersion", "v1");
        map.withObjectProperty("data").put("key", text).put(text, "as a name");

        assertThat(Protobuf.decode(Protobuf.encode(map)).get("data")).isEqualTo(map.get("data"));
    }

    private static ObjectNode configMap(String name) {
        ObjectNode map = Json.object();
        map.putObject("metadata").put("name", name);
        map.putObject("data").put("key", "value of " + name);
        return map;
    }
}
