package io.davit.bench;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Creates CRDs as large as those of well-known operators: 500 documented fields and 10 CEL rules, 130 KB each. Each
 * kind is used once.
 */
final class LargeCrds {

    private static final int KINDS_PER_GROUP = 10;
    private static final int SECTION_COUNT = 10;
    private static final int PARTS_PER_SECTION = 5;
    private static final int FIELDS_PER_PART = 10;
    private static final int WORDS_PER_DESCRIPTION = 30;

    private final Random random = new Random(1);

    void create(LoadTarget target, int count) {
        for (int number = 0; number < count; number++) {
            String group = "group" + number / KINDS_PER_GROUP + ".bench.davit.io";
            String kind = "Kind" + number;
            BenchCrds.create(target, group, kind, schema());
            String object = """
                    {"apiVersion":"%s/v1","kind":"%s","metadata":{"name":"one"},"spec":{"section0":{"part0":{"field0":"a"}}}}""".formatted(group, kind);
            target.create(BenchCrds.collectionPath(group, kind, "default"), object.getBytes(StandardCharsets.UTF_8))
                    .block(LoadTarget.TIMEOUT);
        }
        target.getBodyLength("/apis").block(LoadTarget.TIMEOUT);
        target.getBodyLength("/openapi/v3").block(LoadTarget.TIMEOUT);
    }

    private String schema() {
        return "{\"type\":\"object\",\"properties\":{\"spec\":" + objectSchema("section", SECTION_COUNT, "") + "}}";
    }

    private String objectSchema(String name, int count, String extraKeywords) {
        return IntStream.range(0, count)
                .mapToObj(number -> "\"" + name + number + "\":" + propertySchema(name))
                .collect(Collectors.joining(",", "{\"type\":\"object\"," + extraKeywords + "\"properties\":{", "}}"));
    }

    private String propertySchema(String name) {
        return switch (name) {
            case "section" ->
                objectSchema(
                        "part",
                        PARTS_PER_SECTION,
                        "\"x-kubernetes-validations\":[{\"rule\":\"has(self.part0) || has(self.part1)\"}],");
            case "part" -> objectSchema("field", FIELDS_PER_PART, "");
            default -> "{\"type\":\"string\",\"description\":\"" + randomDescription() + "\"}";
        };
    }

    private String randomDescription() {
        return IntStream.range(0, WORDS_PER_DESCRIPTION)
                .mapToObj(word -> Integer.toString(random.nextInt(Integer.MAX_VALUE), Character.MAX_RADIX))
                .collect(Collectors.joining(" "));
    }
}
