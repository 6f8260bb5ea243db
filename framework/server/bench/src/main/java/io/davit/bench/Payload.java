package io.davit.bench;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The objects that are written: ConfigMaps of about 1.5 KB as stored, a usual size. Their values are random, so that compression cannot remove them. */
final class Payload {

    private static final int SETTINGS_PER_FILE = 30;
    private static final List<String> PROPERTIES_FILES =
            IntStream.range(0, 4096).mapToObj(Payload::propertiesFile).toList();

    private Payload() {}

    private static String propertiesFile(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return IntStream.range(0, SETTINGS_PER_FILE)
                .mapToObj(line -> "app.setting" + (10 + random.nextInt(90)) + "="
                        + HexFormat.of().toHexDigits(random.nextLong()) + "\\n")
                .collect(Collectors.joining());
    }

    /**
     * Returns a ConfigMap whose content differs for each edition.
     *
     * @param resourceVersion the version of the object to replace; empty for an unconditional write
     */
    static byte[] configMap(String name, int generation, String resourceVersion) {
        String version = resourceVersion.isEmpty() ? "" : "\"resourceVersion\":\"" + resourceVersion + "\",";
        return new String(configMap(name), StandardCharsets.UTF_8)
                .replace("\"metadata\":{", "\"metadata\":{" + version)
                .replace("\"data\":{", "\"data\":{\"edition\":\"" + generation + "\",")
                .getBytes(StandardCharsets.UTF_8);
    }

    static byte[] configMap(String name) {
        return ("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","labels":{"app":"bench","tier":"a"}},\
                "data":{"config.properties":"%s"}}""")
                .formatted(name, PROPERTIES_FILES.get(Math.floorMod(name.hashCode(), PROPERTIES_FILES.size())))
                .getBytes(StandardCharsets.UTF_8);
    }

    static byte[] namespace(String name) {
        return """
                {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"%s"}}""".formatted(name).getBytes(StandardCharsets.UTF_8);
    }
}
