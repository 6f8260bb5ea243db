package io.davit.generator.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class YamlTest {

    @Test
    void writesCompactYaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("name", "web page");
        value.put("on", true);
        value.put("list", List.of(Map.of("a", 1.0), List.of("x", "z"), Map.of()));
        value.put("path", ".spec.url");

        assertThat(Yaml.serialize(value)).isEqualTo("""
                name: web page
                'on': true
                list:
                - a: 1
                - - x
                  - z
                - {}
                path: .spec.url
                """);
    }

    @Test
    void roundTripsAmbiguousStrings() {
        List<String> strings = Arrays.asList(
                "",
                " ",
                "a ",
                "yes",
                "NO",
                "~",
                "null",
                "1",
                "1.5",
                "012",
                "0x1",
                "1e3",
                ".5",
                ".inf",
                "12:30:45",
                "2026-01-01",
                "- a",
                "a: b",
                "a #b",
                "#a",
                "{{ x }}",
                "[a]",
                "*a",
                "&a",
                "!a",
                "%a",
                "@a",
                "`a",
                "it's",
                "\"q\"",
                "a\nb",
                "a\tb",
                "^\\S+$",
                "é",
                "\u2028",
                "\u0000",
                "\uD83D\uDEA2",
                "a:",
                "=",
                "<<");

        assertThat((Object) Serialization.unmarshal(Yaml.serialize(strings), List.class))
                .isEqualTo(strings);
    }
}
