package io.davit.test.golden;

import io.davit.model.json.Json;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Replaces names, UIDs, addresses, resource versions and recent timestamps with placeholders. Equal values stay equal,
 * and resource versions keep their order.
 */
final class Normalizer {

    private static final Pattern UUID_PATTERN =
            Pattern.compile("\\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\\b");
    private static final Pattern TIME_PATTERN =
            Pattern.compile("\\b\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?(?:Z|[+-]\\d\\d:\\d\\d)");
    private static final Pattern JWT_PATTERN = Pattern.compile("\\beyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+");
    private static final Pattern AGE_PATTERN = Pattern.compile("(\\d+[smhdy])+");
    private static final Pattern IP_ADDRESS_PATTERN = Pattern.compile("\\b10\\.0\\.\\d+\\.\\d+\\b");
    /** Also matches a whole UUID and a Service's port, so that their digits are not taken for a version. */
    private static final Pattern NUMBER_PATTERN =
            Pattern.compile(UUID_PATTERN.pattern() + "|\\.svc:\\d+|\\b\\d{2,}\\b");

    private static final Pattern DIGITS_PATTERN = Pattern.compile("\\d+");
    private static final Pattern GENERATE_NAME_PATTERN = Pattern.compile("\"generateName\":\"([^\"$]+)\"");
    private static final Set<String> AGE_COLUMNS =
            Set.of("Age", "Last Seen", "First Seen", "Last Schedule", "Duration", "AGE");

    private final String caseText;
    private final Map<String, String> placeholdersByName;
    private final String serverHostAndPort;
    private final List<Pattern> generatedNamePatterns = new ArrayList<>();
    private final Map<String, String> uidPlaceholders = new LinkedHashMap<>();
    private final Map<String, String> addressPlaceholders = new LinkedHashMap<>();
    private final Map<String, String> generatedNames = new LinkedHashMap<>();
    private final Map<Long, String> portPlaceholders = new LinkedHashMap<>();
    private final TreeSet<Long> resourceVersions = new TreeSet<>();

    /**
     * @param caseText the case without its responses; values that occur in it are not replaced
     * @param placeholdersByName the names generated for the case, with their placeholders
     * @param serverHostAndPort the server's address
     */
    Normalizer(String caseText, Map<String, String> placeholdersByName, String serverHostAndPort) {
        this.caseText = caseText;
        this.placeholdersByName = placeholdersByName;
        this.serverHostAndPort = serverHostAndPort;
        GENERATE_NAME_PATTERN
                .matcher(caseText)
                .results()
                .forEach(m -> generatedNamePatterns.add(Pattern.compile(
                        "(" + Pattern.quote(m.group(1)) + ")[bcdfghjklmnpqrstvwxz2456789]{5}(?![\\w<])")));
    }

    /** Collects a response's generated names and versions. Register all responses before normalizing any. */
    void register(JsonNode value) {
        if (value instanceof ObjectNode object) {
            JsonNode meta = object.get("metadata");
            if (meta instanceof ObjectNode) {
                registerName(
                        meta.path("generateName").asString(""),
                        meta.path("name").asString(""));
                JsonNode version = meta.path("resourceVersion");
                if (version.isString()
                        && DIGITS_PATTERN.matcher(version.stringValue()).matches()
                        && isSingleResource(object)) {
                    resourceVersions.add(Long.parseLong(version.stringValue()));
                }
            }
        }
        value.forEach(this::register);
    }

    private void registerName(String generateName, String name) {
        String stem = generateName.substring(0, Math.min(58, generateName.length()));
        boolean created = !generateName.isEmpty() && !name.isEmpty() && name.startsWith(stem);
        if (created && !name.equals(generateName) && !caseText.contains(name)) {
            generatedNames.putIfAbsent(name, stem + "<rand:" + (generatedNames.size() + 1) + ">");
        }
    }

    private static boolean isSingleResource(JsonNode value) {
        JsonNode meta = value.path("metadata");
        return !value.has("items") && !value.has("rows") && (meta.has("uid") || meta.has("name"));
    }

    JsonNode normalize(JsonNode value, boolean keepManagedFields) {
        if (value.isString()) {
            return StringNode.valueOf(normalizeString(value.stringValue()));
        }
        if (value instanceof ArrayNode array) {
            ArrayNode out = Json.array();
            array.forEach(each -> out.add(normalize(each, keepManagedFields)));
            return out;
        }
        if (!(value instanceof ObjectNode object)) {
            return value;
        }
        ObjectNode out = Json.object();
        for (Map.Entry<String, JsonNode> each : object.properties()) {
            String key = each.getKey();
            if (!key.equals("managedFields")
                    || keepManagedFields
                    || !each.getValue().isArray()) {
                out.set(normalizeString(key), normalizeField(object, key, each.getValue(), keepManagedFields));
            }
        }
        if (object.path("kind").asString("").equals("Table")) {
            normalizeAges(out);
        }
        return out;
    }

    private JsonNode normalizeField(ObjectNode owner, String key, JsonNode value, boolean keepManagedFields) {
        JsonNode existing = value;
        if (key.equals("metadata") && value.path("resourceVersion").isString()) {
            ObjectNode copy = Json.object();
            copy.setAll((ObjectNode) value);
            copy.put(
                    "resourceVersion",
                    normalizeVersion(value.path("resourceVersion").stringValue(), owner));
            existing = copy;
        }
        if (key.equals("continue") && value.isString() && value.stringValue().length() > 8) {
            existing = StringNode.valueOf("<continue>");
        }
        boolean port = key.equals("nodePort") || key.equals("healthCheckNodePort");
        if (port && value.isIntegralNumber() && !caseText.contains(value.asString())) {
            existing = StringNode.valueOf(portPlaceholders.computeIfAbsent(
                    value.longValue(), p -> "<port:" + (portPlaceholders.size() + 1) + ">"));
        }
        return key.equals("message") && existing.isString()
                ? StringNode.valueOf(normalizeMessage(existing.stringValue()))
                : normalize(existing, keepManagedFields);
    }

    private String normalizeVersion(String version, ObjectNode owner) {
        if (!DIGITS_PATTERN.matcher(version).matches() || version.equals("0")) {
            return version;
        }
        return isSingleResource(owner) && resourceVersions.contains(Long.parseLong(version))
                ? versionPlaceholder(Long.parseLong(version))
                : "<rv>";
    }

    private String versionPlaceholder(long version) {
        return "<rv:" + (resourceVersions.headSet(version).size() + 1) + ">";
    }

    /** Also replaces the case's resource versions within a message. */
    private String normalizeMessage(String text) {
        return normalizeString(replace(
                NUMBER_PATTERN,
                text,
                m -> DIGITS_PATTERN.matcher(m.group()).matches()
                                && m.group().length() < 19
                                && resourceVersions.contains(Long.parseLong(m.group()))
                                && !caseText.contains(m.group())
                        ? versionPlaceholder(Long.parseLong(m.group()))
                        : m.group()));
    }

    String normalizeString(String text) {
        String s = text;
        List<String> longestFirst = new ArrayList<>(generatedNames.keySet());
        longestFirst.sort(Comparator.comparingInt(String::length).reversed());
        for (String name : longestFirst) {
            s = s.replace(name, generatedNames.getOrDefault(name, name));
        }
        for (Pattern prefix : generatedNamePatterns) {
            s = prefix.matcher(s).replaceAll("$1<rand>");
        }
        for (Map.Entry<String, String> name : placeholdersByName.entrySet()) {
            s = s.replace(name.getKey(), name.getValue());
        }
        s = replaceWithNumbered(UUID_PATTERN, s, uidPlaceholders, "uid");
        s = JWT_PATTERN.matcher(s).replaceAll("<jwt>");
        s = replace(TIME_PATTERN, s, m -> isNearNow(m.group()) ? "<time>" : m.group());
        s = s.replaceAll("kube-api-access-[a-z0-9]{5}", "kube-api-access-<rand>");
        s = s.replaceAll("too old resource version: \\d+ \\(\\d+\\)", "too old resource version: <n> (<n>)");
        s = s.replaceAll(
                "Too large resource version: (\\d+), current: \\d+", "Too large resource version: $1, current: <n>");
        s = replaceWithNumbered(IP_ADDRESS_PATTERN, s, addressPlaceholders, "ip");
        return s.replace(serverHostAndPort, "<server>");
    }

    private String replaceWithNumbered(
            Pattern pattern, String text, Map<String, String> placeholders, String placeholderType) {
        return replace(
                pattern,
                text,
                m -> caseText.contains(m.group())
                        ? m.group()
                        : placeholders.computeIfAbsent(
                                m.group(), k -> "<" + placeholderType + ":" + (placeholders.size() + 1) + ">"));
    }

    private static String replace(Pattern pattern, String text, Function<MatchResult, String> with) {
        return pattern.matcher(text).replaceAll(m -> Matcher.quoteReplacement(with.apply(m)));
    }

    private static boolean isNearNow(String time) {
        try {
            Instant at = OffsetDateTime.parse(time).toInstant();
            return Duration.between(at, Instant.now()).abs().toSeconds() < 7200;
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static void normalizeAges(ObjectNode table) {
        List<String> columns = new ArrayList<>();
        table.path("columnDefinitions").forEach(c -> columns.add(c.path("name").asString("")));
        for (JsonNode row : table.path("rows")) {
            if (row.get("cells") instanceof ArrayNode cells) {
                for (int i = 0; i < Math.min(cells.size(), columns.size()); i++) {
                    JsonNode cell = cells.get(i);
                    if (AGE_COLUMNS.contains(columns.get(i))
                            && cell.isString()
                            && AGE_PATTERN.matcher(cell.stringValue()).matches()) {
                        cells.set(i, "<age>");
                    }
                }
            }
        }
    }
}
