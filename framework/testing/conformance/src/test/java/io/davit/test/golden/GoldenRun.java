package io.davit.test.golden;

import io.davit.model.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Runs the steps of a case in order, and normalizes and compares the responses. */
final class GoldenRun {

    /** Formats bodies as the recording tool did, because some responses quote them. */
    private static final ObjectWriter SPACED_JSON_WRITER = Json.mapper()
            .writer()
            .with(new DefaultPrettyPrinter(Separators.createDefaultInstance()
                            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                            .withObjectEntrySpacing(Separators.Spacing.AFTER)
                            .withArrayElementSpacing(Separators.Spacing.AFTER)
                            .withObjectEmptySeparator("")
                            .withArrayEmptySeparator(""))
                    .withObjectIndenter(new DefaultPrettyPrinter.NopIndenter())
                    .withArrayIndenter(new DefaultPrettyPrinter.NopIndenter()))
            .with(JsonWriteFeature.ESCAPE_NON_ASCII);

    /** Longer waits advance the clock instead of sleeping. */
    private static final Duration CLOCK_ADVANCE_THRESHOLD = Duration.ofMinutes(1);

    /** The timeout of steps that are known to fail. */
    private static final Duration KNOWN_FAILURE_TIMEOUT = Duration.ofSeconds(1);

    private static final Pattern VARIABLE_PATTERN = Pattern.compile("\\$\\{([^}]+)\\}");
    private static final Set<String> COMPARED_HEADERS =
            Set.of("content-type", "warning", "retry-after", "location", "allow");

    private final GoldenClient server;
    private final GoldenCase goldenCase;
    private final Duration maxWait;
    private final Consumer<Duration> advanceClock;
    private final Predicate<String> isKnownFailure;
    private final List<Problem> problems = new ArrayList<>();
    private final Map<String, String> variables = new LinkedHashMap<>();
    private final Map<String, JsonNode> rawResponses = new LinkedHashMap<>();
    private final Map<String, BufferedWatch> watches = new LinkedHashMap<>();
    private final List<String> namespaceVariables = new ArrayList<>();
    private final Normalizer normalizer;

    /** A difference from the recording. */
    record Problem(String step, String message) {

        @Override
        public String toString() {
            return "step " + step + message;
        }
    }

    private GoldenRun(
            GoldenClient server,
            GoldenCase goldenCase,
            Duration maxWait,
            Consumer<Duration> advanceClock,
            Predicate<String> isKnownFailure) {
        this.server = server;
        this.goldenCase = goldenCase;
        this.maxWait = maxWait;
        this.advanceClock = advanceClock;
        this.isKnownFailure = isKnownFailure;
        variables.put("ns", "golden-" + randomSuffix());
        variables.put("ns2", "golden2-" + randomSuffix());
        variables.put("id", "g" + randomSuffix());
        variables.put("id2", "h" + randomSuffix());
        Map<String, String> names = new LinkedHashMap<>();
        variables.forEach((name, value) -> names.put(value, "<" + name + ">"));
        normalizer = new Normalizer(goldenCase.toJsonWithoutResponses(), names, server.hostAndPort());
    }

    /**
     * Runs a case. A step that does not complete is reported, and the remaining steps still run.
     *
     * @param maxWait how long a step waits for the recorded result, regardless of the case's own timeout
     * @param time advances the clock
     * @param isKnownFailure whether a step is known to fail, so that it is neither awaited nor affects the others
     * @return the differences from the recorded responses
     */
    static List<Problem> replay(
            GoldenClient server,
            GoldenCase golden,
            Duration maxWait,
            Consumer<Duration> time,
            Predicate<String> isKnownFailure)
            throws IOException, InterruptedException {
        return new GoldenRun(server, golden, maxWait, time, isKnownFailure).run();
    }

    private List<Problem> run() throws IOException, InterruptedException {
        Map<String, JsonNode> responses = new LinkedHashMap<>();
        try {
            createNamespaces();
            for (ObjectNode step : goldenCase.steps()) {
                JsonNode response = tryPerformStep(step);
                if (response != null) {
                    normalizer.register(response);
                    responses.put(goldenCase.stepId(step), response);
                }
            }
            compare(responses);
        } catch (CaseFailedException e) {
            problems.add(new Problem("", String.valueOf(e.getMessage())));
        } finally {
            cleanUp();
        }
        return problems;
    }

    private @Nullable JsonNode tryPerformStep(ObjectNode step) throws IOException, InterruptedException {
        try {
            return performStep(step);
        } catch (CaseFailedException e) {
            problems.add(new Problem(goldenCase.stepId(step), ": " + e.getMessage()));
            return null;
        }
    }

    private void compare(Map<String, JsonNode> responses) throws CaseFailedException {
        List<ObjectNode> comparedSteps = new ArrayList<>();
        List<ObjectNode> knownFailingSteps = new ArrayList<>();
        Map<String, JsonNode> normalizedResponses = new LinkedHashMap<>();
        for (ObjectNode step : goldenCase.steps()) {
            String id = goldenCase.stepId(step);
            JsonNode response = responses.get(id);
            normalizedResponses.put(id, response == null ? Json.object() : normalize(step, response));
            if (step.has("answer")
                    && problems.stream().noneMatch(each -> each.step().equals(id))) {
                (isKnownFailure.test(id) ? knownFailingSteps : comparedSteps).add(step);
            }
        }
        List<JsonNode> expectedResponses =
                comparedSteps.stream().map(step -> step.path("answer")).toList();
        List<JsonNode> actual = comparedSteps.stream()
                .map(step -> requireResponse(normalizedResponses, step))
                .toList();
        boolean needsRenumbering = comparedSteps.size() < goldenCase.recordedResponseCount();
        if (needsRenumbering) {
            expectedResponses = PlaceholderRenumberer.renumberAll(expectedResponses);
            actual = PlaceholderRenumberer.renumberAll(actual);
        }
        for (int i = 0; i < comparedSteps.size(); i++) {
            compare(comparedSteps.get(i), expectedResponses.get(i), actual.get(i));
        }
        for (ObjectNode step : knownFailingSteps) {
            compare(step, step.path("answer"), requireResponse(normalizedResponses, step));
        }
    }

    private JsonNode requireResponse(Map<String, JsonNode> responses, ObjectNode step) {
        return Objects.requireNonNull(responses.get(goldenCase.stepId(step)));
    }

    private void compare(ObjectNode step, JsonNode expected, JsonNode actual) {
        Set<String> loose = toStrings(
                step.has("loose") ? step.path("loose") : goldenCase.content().path("loose"));
        UnaryOperator<JsonNode> neutral =
                step.has("kubectl") ? Kubectl::withoutVersionDifferences : UnaryOperator.identity();
        Differences.between(neutral.apply(expected), neutral.apply(actual), loose)
                .forEach(problem -> problems.add(new Problem(goldenCase.stepId(step), problem)));
    }

    // Steps

    private @Nullable JsonNode performStep(ObjectNode step)
            throws IOException, InterruptedException, CaseFailedException {
        if (step.has("open")) {
            return openWatch(step);
        }
        if (step.has("collect")) {
            return collectWatchEvents(step);
        }
        if (step.has("kubectl")) {
            return runKubectl(step);
        }
        if (step.has("sleep")) {
            Thread.sleep((long) (step.path("sleep").asDouble() * 1000));
            return null;
        }
        ObjectNode response = executeUntilConditionHolds(step);
        rawResponses.put(goldenCase.stepId(step), response.has("body") ? response.path("body") : NullNode.instance);
        return response;
    }

    private @Nullable JsonNode openWatch(ObjectNode step)
            throws IOException, InterruptedException, CaseFailedException {
        BufferedWatch watch = server.openWatch(substituteToText(step.path("open")), requestHeaders(step), userOf(step));
        watches.put(goldenCase.stepId(step), watch);
        if (watch.statusCode() == 200) {
            return null;
        }
        watch.awaitEnd(timeoutFor(step));
        return Json.object().put("code", watch.statusCode()).set("events", watch.drainEvents());
    }

    private JsonNode collectWatchEvents(ObjectNode step) throws InterruptedException, CaseFailedException {
        BufferedWatch watch = watches.get(step.path("collect").asString());
        if (watch == null) {
            throw new CaseFailedException("no watch " + step.path("collect"));
        }
        Duration within = durationField(step, "within", 5);
        Integer count = step.has("count") ? Integer.valueOf(step.path("count").asInt()) : null;
        // The recorded timeouts suit the recording machine. This one may be slower.
        watch.awaitEvents(step.path("answer").path("events").size(), timeoutFor(step));
        ArrayNode events = watch.collectEvents(count, within, durationField(step, "settle", 0.3));
        ObjectNode response = Json.object();
        response.set("events", events);
        rawResponses.put(goldenCase.stepId(step), response.deepCopy());
        if (step.path("closed").asBoolean(false)) {
            response.put(
                    "closed",
                    watch.awaitEnd(step.path("answer").path("closed").asBoolean(false) ? timeoutFor(step) : within));
        }
        return response;
    }

    private JsonNode runKubectl(ObjectNode step) throws IOException, InterruptedException, CaseFailedException {
        JsonNode stdin = step.has("stdin") ? substitute(step.path("stdin")) : StringNode.valueOf("");
        return Kubectl.run(
                        server,
                        userOf(step),
                        variables.getOrDefault("ns", ""),
                        ShellWords.split(substituteToText(step.path("kubectl"))),
                        stdin.isString() ? stdin.stringValue() : Json.text(stdin))
                .toJson();
    }

    /** Sends the request, and repeats it until the step's condition holds, if it has one. */
    private ObjectNode executeUntilConditionHolds(ObjectNode step)
            throws IOException, InterruptedException, CaseFailedException {
        JsonNode until = step.has("until") ? substitute(step.path("until")) : Json.object();
        Duration within = durationField(step, "within", 10);
        long end = System.nanoTime() + timeoutFor(step).toNanos();
        boolean waitsForTheClock = within.compareTo(CLOCK_ADVANCE_THRESHOLD) > 0;
        while (true) {
            ObjectNode response = executeOnce(step);
            boolean holds = until.properties().stream()
                    .allMatch(e -> Path.toPythonString(Path.parse(e.getKey()).get(response))
                            .equals(Path.toPythonString(e.getValue())));
            if (holds) {
                return response;
            }
            if (System.nanoTime() > end) {
                String last = Json.text(response);
                throw new CaseFailedException(
                        "still not " + Json.text(until) + "; last: " + last.substring(0, Math.min(300, last.length())));
            }
            if (waitsForTheClock) {
                advanceClock.accept(CLOCK_ADVANCE_THRESHOLD);
                waitsForTheClock = false;
            }
            Thread.sleep(100);
        }
    }

    private ObjectNode executeOnce(ObjectNode step) throws IOException, CaseFailedException {
        String[] request = substituteToText(step.path("do")).split(" ", 2);
        Map<String, List<String>> headers = requestHeaders(step);
        byte[] body = requestBody(step);
        if (body != null && headers.keySet().stream().noneMatch("content-type"::equalsIgnoreCase)) {
            headers.put("Content-Type", List.of("application/json"));
        }
        return toResponse(server.send(request[0], request[1], headers, body, userOf(step)));
    }

    private static ObjectNode toResponse(RawResponse received) {
        ObjectNode response = Json.object().put("code", received.statusCode());
        ObjectNode headers = response.putObject("headers");
        received.headers().forEach((name, values) -> {
            if (COMPARED_HEADERS.contains(name)) {
                if (values.size() == 1 && !name.equals("warning")) {
                    headers.put(name, values.getFirst());
                } else {
                    values.forEach(headers.withArray(name)::add);
                }
            }
        });
        String type = received.header("content-type");
        if (type.contains("json") && !type.contains("protobuf")) {
            response.set("body", received.body().length == 0 ? NullNode.instance : Json.parse(received.body()));
        } else if (type.contains("protobuf")) {
            response.put("base64", Base64.getEncoder().encodeToString(received.body()));
        } else {
            response.put("text", new String(received.body(), StandardCharsets.UTF_8));
        }
        return response;
    }

    private byte @Nullable [] requestBody(ObjectNode step) throws CaseFailedException {
        if (step.has("body")) {
            return SPACED_JSON_WRITER.writeValueAsBytes(substitute(step.path("body")));
        }
        if (step.has("text")) {
            return substituteToText(step.path("text")).getBytes(StandardCharsets.UTF_8);
        }
        return step.has("base64")
                ? Base64.getDecoder().decode(step.path("base64").asString())
                : null;
    }

    private Map<String, List<String>> requestHeaders(ObjectNode step) throws CaseFailedException {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> each : substitute(step.path("headers")).properties()) {
            List<String> values = new ArrayList<>();
            if (each.getValue().isArray()) {
                each.getValue().forEach(value -> values.add(Path.toPythonString(value)));
            } else if (!each.getValue().isNull()) {
                values.add(Path.toPythonString(each.getValue()));
            }
            headers.put(each.getKey(), values);
        }
        return headers;
    }

    private static String userOf(ObjectNode step) {
        return step.path("as").asString("admin");
    }

    private Duration durationField(ObjectNode step, String field, double fallback) {
        Duration requested = Duration.ofMillis((long) (step.path(field).asDouble(fallback) * 1000));
        Duration max = timeoutFor(step);
        return requested.compareTo(max) > 0 ? max : requested;
    }

    /** How long to wait for something that has to happen. */
    private Duration timeoutFor(ObjectNode step) {
        return isKnownFailure.test(goldenCase.stepId(step)) ? KNOWN_FAILURE_TIMEOUT : maxWait;
    }

    // Variables

    private String substituteToText(JsonNode value) throws CaseFailedException {
        return Path.toPythonString(substitute(value));
    }

    private JsonNode substitute(JsonNode value) throws CaseFailedException {
        if (value.isString()) {
            return substituteString(value.stringValue());
        }
        if (value.isArray()) {
            ArrayNode out = Json.array();
            for (JsonNode each : value) {
                out.add(substitute(each));
            }
            return out;
        }
        if (!value.isObject()) {
            return value;
        }
        ObjectNode out = Json.object();
        for (Map.Entry<String, JsonNode> each : value.properties()) {
            out.set(Path.toPythonString(substituteString(each.getKey())), substitute(each.getValue()));
        }
        return out;
    }

    private JsonNode substituteString(String text) throws CaseFailedException {
        Matcher matcher = VARIABLE_PATTERN.matcher(text);
        if (matcher.matches()) {
            return resolveVariable(matcher.group(1));
        }
        StringBuilder out = new StringBuilder();
        matcher.reset();
        while (matcher.find()) {
            matcher.appendReplacement(
                    out, Matcher.quoteReplacement(Path.toPythonString(resolveVariable(matcher.group(1)))));
        }
        return StringNode.valueOf(matcher.appendTail(out).toString());
    }

    private JsonNode resolveVariable(String name) throws CaseFailedException {
        String variable = variables.get(name);
        if (variable != null) {
            return StringNode.valueOf(variable);
        }
        int colon = name.indexOf(':');
        JsonNode previous = rawResponses.get(colon < 0 ? name : name.substring(0, colon));
        JsonNode found = Path.parse(colon < 0 ? "" : name.substring(colon + 1)).get(previous);
        if (found == null) {
            throw new CaseFailedException("${" + name + "}: nothing there");
        }
        return found;
    }

    // Normalization

    private JsonNode normalize(ObjectNode step, JsonNode response) throws CaseFailedException {
        Set<String> keep = new HashSet<>(toStrings(goldenCase.content().path("keep")));
        keep.addAll(toStrings(step.path("keep")));
        JsonNode out = normalizer.normalize(response, keep.contains("managedFields"));
        if (step.has("pick") && out.get("body") instanceof ObjectNode body) {
            pickPaths(step, (ObjectNode) out, body);
        }
        for (JsonNode path : step.path("ignore")) {
            out = Path.parse(path.asString()).transform(out, old -> StringNode.valueOf("<any>"));
        }
        for (JsonNode path : step.path("unordered")) {
            out = Path.parse(path.asString()).transform(out, GoldenRun::sortArray);
        }
        if (out instanceof ObjectNode object
                && object.has("base64")
                && !step.path("exact").asBoolean(false)) {
            object.put("base64", "<any>");
        }
        return out;
    }

    /** Only the picked paths of the body; an unexpected Status stays visible. */
    private void pickPaths(ObjectNode step, ObjectNode out, ObjectNode body) throws CaseFailedException {
        ObjectNode picked = Json.object();
        boolean any = false;
        for (JsonNode path : step.path("pick")) {
            JsonNode found = Path.parse(normalizer.normalizeString(substituteToText(path)))
                    .get(body);
            picked.set(path.asString(), found == null ? NullNode.instance : found);
            any = any || found != null;
        }
        if (any || !body.path("kind").asString("").equals("Status")) {
            out.set("body", picked);
        }
    }

    private static JsonNode sortArray(JsonNode list) {
        if (!list.isArray()) {
            return list;
        }
        List<JsonNode> all = new ArrayList<>();
        list.forEach(all::add);
        all.sort(Comparator.comparing(each -> Json.text(withSortedKeys(each))));
        ArrayNode out = Json.array();
        all.forEach(out::add);
        return out;
    }

    private static JsonNode withSortedKeys(JsonNode value) {
        if (value.isArray()) {
            ArrayNode out = Json.array();
            value.forEach(each -> out.add(withSortedKeys(each)));
            return out;
        }
        if (!value.isObject()) {
            return value;
        }
        Map<String, JsonNode> sorted = new TreeMap<>();
        value.properties().forEach(e -> sorted.put(e.getKey(), withSortedKeys(e.getValue())));
        ObjectNode out = Json.object();
        sorted.forEach(out::set);
        return out;
    }

    private static Set<String> toStrings(JsonNode list) {
        Set<String> all = new HashSet<>();
        list.forEach(each -> all.add(each.asString("")));
        return all;
    }

    // Setup and cleanup

    private void createNamespaces() throws IOException, InterruptedException, CaseFailedException {
        String text = goldenCase.toJsonWithoutResponses();
        for (String name : List.of("ns", "ns2")) {
            if (text.contains("${" + name + "}") || name.equals("ns") && goldenCase.usesKubectl()) {
                ObjectNode namespace = namespaceManifest(name);
                if (goldenCase.content().get("namespaceLabels") instanceof ObjectNode labels) {
                    ((ObjectNode) namespace.path("metadata")).set("labels", labels);
                }
                RawResponse response = send("POST", "/api/v1/namespaces", namespace);
                if (response.statusCode() != 201) {
                    throw new CaseFailedException("cannot create namespace: " + response.statusCode());
                }
                namespaceVariables.add(name);
                if (!goldenCase.isApiOnly()) {
                    ObjectNode wait = Json.object()
                            .put("id", "wait")
                            .put("do", "GET /api/v1/namespaces/${" + name + "}/serviceaccounts/default");
                    wait.putObject("until").put("code", 200);
                    executeUntilConditionHolds(wait);
                }
            }
        }
        rawResponses.put("_", Json.object());
    }

    private void cleanUp() throws IOException {
        watches.values().forEach(BufferedWatch::close);
        for (JsonNode line : goldenCase.content().path("finally")) {
            try {
                String[] request = substituteToText(line).split(" ", 2);
                server.send(request[0], request[1], Map.of(), null, "admin");
            } catch (CaseFailedException e) {
                continue; // The object that this line refers to was not created.
            }
        }
        for (String name : namespaceVariables) {
            String path = "/api/v1/namespaces/" + variables.get(name);
            server.send("DELETE", path, Map.of(), null, "admin");
            // Without controllers, nothing finalizes a namespace.
            ObjectNode namespace = namespaceManifest(name);
            namespace.putObject("spec").putArray("finalizers");
            send("PUT", path + "/finalize", namespace);
        }
    }

    private ObjectNode namespaceManifest(String variable) {
        ObjectNode namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", variables.get(variable));
        return namespace;
    }

    private RawResponse send(String method, String path, ObjectNode body) throws IOException {
        return server.send(
                method, path, Map.of("Content-Type", List.of("application/json")), Json.bytes(body), "admin");
    }

    private static String randomSuffix() {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < 7; i++) {
            letters.append((char) ('a' + ThreadLocalRandom.current().nextInt(26)));
        }
        return letters.toString().toLowerCase(Locale.ROOT);
    }

    /** Thrown if a case cannot be completed. */
    private static final class CaseFailedException extends Exception {
        CaseFailedException(String message) {
            super(message);
        }
    }
}
