package io.davit.bench;

import static io.davit.model.internal.Benchmarks.median;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the cost of CEL validation by creating objects of two kinds that differ only in ten rules. The runs are
 * interleaved and medians are reported, because a machine's speed varies.
 */
final class CelValidationBench {

    private static final int RULE_COUNT = 10;
    private static final int ROUND_COUNT = 5;
    private static final List<String> KINDS = List.of("Plain", "Ruled");
    private static final String PADDING = "0123456789abcdef".repeat(60);

    private final LoadTarget target;
    private final String namespace;
    private final String group;
    private final AtomicInteger createdCount = new AtomicInteger();

    CelValidationBench(LoadTarget target, SampleObjects samples) {
        this.target = target;
        this.namespace = samples.namespace();
        this.group = samples.group();
    }

    /** Measures both rates and adds them to the results. */
    void run(BenchResults results, int clients, Duration measurementTime) {
        createCrd("Plain", 0);
        createCrd("Ruled", RULE_COUNT);
        Duration roundDuration = measurementTime.dividedBy(ROUND_COUNT);
        measureCreateRate("Plain", clients, measurementTime.dividedBy(2));
        measureCreateRate("Ruled", clients, measurementTime.dividedBy(2));
        List<Double> plain = new ArrayList<>();
        List<Double> ruled = new ArrayList<>();
        for (int i = 0; i < ROUND_COUNT; i++) {
            plain.add(measureCreateRate("Plain", clients, roundDuration));
            ruled.add(measureCreateRate("Ruled", clients, roundDuration));
        }
        results.put(Measurement.CREATE_WITHOUT_CEL_RULES, median(plain, Double::doubleValue));
        results.put(Measurement.CREATE_WITH_CEL_RULES, median(ruled, Double::doubleValue));
    }

    /** Returns the collection paths. */
    Stream<String> collectionPaths() {
        return KINDS.stream().map(this::collectionPath);
    }

    Stream<String> crdPaths() {
        return KINDS.stream().map(kind -> BenchCrds.crdPath(group, kind));
    }

    private double measureCreateRate(String kind, int clients, Duration time) {
        return ClosedLoopLoad.run(
                        target.usage(), clients, time, client -> target.create(collectionPath(kind), newObject(kind)))
                .requestsPerSecond();
    }

    private String collectionPath(String kind) {
        return BenchCrds.collectionPath(group, kind, namespace);
    }

    private byte[] newObject(String kind) {
        return """
                {"apiVersion":"%s/v1","kind":"%s","metadata":{"name":"object-%d"},\
                "spec":{"replicas":3,"image":"registry.example.com/app:1.0","ports":[80,443],"tags":{"tier":"a"},"text":"%s"}}""".formatted(group, kind, createdCount.getAndIncrement(), PADDING)
                .getBytes(StandardCharsets.UTF_8);
    }

    private void createCrd(String kind, int rules) {
        String validations = IntStream.range(0, rules)
                .mapToObj(CelValidationBench::validationRuleJson)
                .collect(Collectors.joining(",", "\"x-kubernetes-validations\":[", "],"));
        BenchCrds.create(target, group, kind, """
                {"type":"object","properties":{"spec":{"type":"object",\
                %s"properties":{"replicas":{"type":"integer"},"image":{"type":"string","maxLength":200},\
                "ports":{"type":"array","maxItems":20,"items":{"type":"integer"}},\
                "tags":{"type":"object","maxProperties":20,"additionalProperties":{"type":"string","maxLength":63}},\
                "text":{"type":"string","maxLength":2000}}}}}""".formatted(rules == 0 ? "" : validations));
    }

    /** Returns a typical rule, cycling through several patterns. */
    private static String validationRuleJson(int number) {
        List<String> rules = List.of(
                "self.replicas >= 0 && self.replicas < 1000",
                "self.image.startsWith('registry.example.com/')",
                "self.ports.all(port, port > 0 && port < 65536)",
                "!has(self.tags) || self.tags.all(key, key.size() < 64)",
                "self.replicas < 2 || self.ports.exists(port, port == 443)");
        return "{\"rule\":\"%s\",\"message\":\"rule %d\"}".formatted(rules.get(number % rules.size()), number);
    }
}
