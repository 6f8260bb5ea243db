package io.davit.generator.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.TextNode;
import io.davit.generator.yaml.Yaml;
import io.davit.generator.yaml.YamlDocuments;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The template functions that Davit's charts use, and other common ones. Random values are left out, because the
 * output must be reproducible.
 *
 * @see <a href="https://helm.sh/docs/chart_template_guide/function_list/">Template function list</a>
 */
final class HelmFunctions {

    private static final ObjectMapper OBJECT_MAPPER =
            new ObjectMapper().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
    private static final Pattern FORMAT_VERB_PATTERN = Pattern.compile("%.");

    private HelmFunctions() {}

    static @Nullable Object call(String name, Arguments arguments) {
        return switch (name) {
            case "not", "empty" -> !arguments.isTrue(0);
            case "eq" -> arguments.skip(1).anyMatch(other -> areEqual(arguments.get(0), other));
            case "ne" -> !areEqual(arguments.get(0), arguments.get(1));
            case "gt" -> arguments.asInt(0) > arguments.asInt(1);
            case "ge" -> arguments.asInt(0) >= arguments.asInt(1);
            case "lt" -> arguments.asInt(0) < arguments.asInt(1);
            case "le" -> arguments.asInt(0) <= arguments.asInt(1);
            case "int", "int64" -> arguments.asInt(0);
            case "add" ->
                IntStream.range(0, arguments.values().size())
                        .mapToLong(arguments::asInt)
                        .sum();
            case "sub" -> (long) arguments.asInt(0) - arguments.asInt(1);
            case "default" -> arguments.get(arguments.isTrue(1) ? 1 : 0);
            case "coalesce" ->
                arguments.skip(0).filter(Arguments::isTrue).findFirst().orElse(null);
            case "ternary" -> arguments.get(arguments.isTrue(2) ? 0 : 1);
            case "fail" -> throw new TemplateException(arguments.asString(0));
            case "required" ->
                arguments.get(1) == null || "".equals(arguments.get(1)) ? call("fail", arguments) : arguments.get(1);
            case "kindIs" -> arguments.asString(0).equals(kindOf(arguments.get(1)));
            case "lookup" -> new LinkedHashMap<>(); // as in helm template, there is no cluster
            case "semverCompare" -> satisfiesMinVersion(arguments.asString(0), arguments.asString(1));
            case "toYaml" -> toYaml(OBJECT_MAPPER.valueToTree(arguments.get(0)));
            case "toJson" -> OBJECT_MAPPER.valueToTree(arguments.get(0)).toString();
            case "fromYaml", "fromJson" -> parse(arguments.asString(0), new LinkedHashMap<>());
            case "fromYamlArray", "fromJsonArray" -> parse(arguments.asString(0), List.of());
            default -> callStringFunction(name, arguments);
        };
    }

    private static @Nullable Object callStringFunction(String name, Arguments arguments) {
        return switch (name) {
            case "toString" -> arguments.get(0) == null ? "<nil>" : arguments.asString(0);
            case "printf" -> printf(arguments);
            case "quote" -> arguments.get(0) == null ? "" : quote(arguments.asString(0));
            case "squote" -> arguments.get(0) == null ? "" : "'" + arguments.asString(0) + "'";
            case "indent" -> indent(arguments);
            case "nindent" -> "\n" + indent(arguments);
            case "trim" -> arguments.asString(0).strip();
            case "trimPrefix" -> arguments.asString(1).replaceFirst("^" + Pattern.quote(arguments.asString(0)), "");
            case "trimSuffix" -> arguments.asString(1).replaceFirst(Pattern.quote(arguments.asString(0)) + "\\z", "");
            case "trunc" -> truncate(arguments.asInt(0), arguments.asString(1));
            case "upper" -> arguments.asString(0).toUpperCase(Locale.ROOT);
            case "lower" -> arguments.asString(0).toLowerCase(Locale.ROOT);
            case "replace" -> arguments.asString(2).replace(arguments.asString(0), arguments.asString(1));
            case "contains" -> arguments.asString(1).contains(arguments.asString(0));
            case "hasPrefix" -> arguments.asString(1).startsWith(arguments.asString(0));
            case "hasSuffix" -> arguments.asString(1).endsWith(arguments.asString(0));
            case "regexMatch" ->
                com.google.re2j.Pattern.compile(arguments.asString(0))
                        .matcher(arguments.asString(1))
                        .find();
            case "base" -> arguments.asString(0).substring(arguments.asString(0).lastIndexOf('/') + 1);
            case "b64enc" ->
                Base64.getEncoder().encodeToString(arguments.asString(0).getBytes(UTF_8));
            case "sha256sum" -> sha256(arguments.asString(0));
            case "splitList" -> split(arguments.asString(0), -1, arguments.asString(1));
            case "splitn" -> {
                Map<String, Object> parts = new LinkedHashMap<>();
                split(arguments.asString(0), arguments.asInt(1), arguments.asString(2))
                        .forEach(part -> parts.put("_" + parts.size(), part));
                yield parts;
            }
            default -> callListFunction(name, arguments);
        };
    }

    private static @Nullable Object callListFunction(String name, Arguments arguments) {
        return switch (name) {
            case "list" -> arguments.values();
            case "first" -> arguments.isTrue(0) ? arguments.asList(0).getFirst() : null;
            case "last" -> arguments.isTrue(0) ? arguments.asList(0).getLast() : null;
            case "has" -> arguments.asList(1).stream().anyMatch(each -> areEqual(arguments.get(0), each));
            case "append" ->
                Stream.concat(arguments.asList(0).stream(), arguments.skip(1)).toList();
            case "prepend" ->
                Stream.concat(arguments.skip(1), arguments.asList(0).stream()).toList();
            case "concat" ->
                IntStream.range(0, arguments.values().size())
                        .mapToObj(arguments::asList)
                        .flatMap(List::stream)
                        .toList();
            case "uniq" -> arguments.asList(0).stream().distinct().toList();
            case "sortAlpha" ->
                arguments.asList(0).stream().map(Arguments::asString).sorted().toList();
            case "join" ->
                arguments.asList(1).stream()
                        .map(Arguments::asString)
                        .collect(Collectors.joining(arguments.asString(0)));
            case "len" ->
                arguments.get(0) instanceof Map<?, ?> map
                        ? map.size()
                        : arguments.asList(0).size();
            case "index" -> {
                Object value = arguments.get(0);
                for (int index = 1; index < arguments.values().size(); index++) {
                    value = value instanceof List<?> list
                            ? list.get(arguments.asInt(index))
                            : Arguments.asMap(value).get(arguments.asString(index));
                }
                yield value;
            }
            default -> callMapFunction(name, arguments);
        };
    }

    private static @Nullable Object callMapFunction(String name, Arguments arguments) {
        return switch (name) {
            case "dict" -> {
                Map<String, Object> map = new LinkedHashMap<>();
                for (int index = 0; index < arguments.values().size(); index += 2) {
                    map.put(arguments.asString(index), arguments.get(index + 1));
                }
                yield map;
            }
            case "get" -> arguments.asMap(0).getOrDefault(arguments.asString(1), "");
            case "set" -> {
                arguments.asMap(0).put(arguments.asString(1), arguments.get(2));
                yield arguments.get(0);
            }
            case "hasKey" -> arguments.asMap(0).containsKey(arguments.asString(1));
            case "keys" -> arguments.asMap(0).keySet().stream().sorted().toList();
            case "values" -> new ArrayList<>(arguments.asMap(0).values());
            case "pick", "omit" -> {
                Map<String, Object> map = new LinkedHashMap<>(arguments.asMap(0));
                map.keySet().removeIf(key -> arguments.skip(1).anyMatch(key::equals) == name.equals("omit"));
                yield map;
            }
            case "dig" -> dig(arguments);
            case "deepCopy" -> OBJECT_MAPPER.convertValue(OBJECT_MAPPER.valueToTree(arguments.get(0)), Object.class);
            case "mergeOverwrite" -> {
                Map<String, Object> target = arguments.asMap(0);
                arguments.skip(1).forEach(source -> merge(target, Arguments.asMap(source)));
                yield target;
            }
            default -> throw new TemplateException("the function " + name + " is not supported");
        };
    }

    /** Merges nested maps, and replaces everything else. */
    static void merge(Map<String, Object> target, Map<String, Object> source) {
        source.forEach((key, value) -> {
            if (value instanceof Map && target.get(key) instanceof Map<?, ?> existing) {
                merge(Arguments.asMap(existing), Arguments.asMap(value));
            } else {
                target.put(key, value);
            }
        });
    }

    private static @Nullable Object dig(Arguments arguments) {
        int keys = arguments.values().size() - 2;
        Object value = arguments.get(keys + 1);
        for (int index = 0; index < keys; index++) {
            if (!Arguments.asMap(value).containsKey(arguments.asString(index))) {
                return arguments.get(keys);
            }
            value = Arguments.asMap(value).get(arguments.asString(index));
        }
        return value;
    }

    private static boolean areEqual(@Nullable Object one, @Nullable Object other) {
        return one instanceof Number first && other instanceof Number second
                ? first.doubleValue() == second.doubleValue()
                : Objects.equals(one, other);
    }

    private static String kindOf(@Nullable Object value) {
        return switch (value) {
            case null -> "invalid";
            case String ignored -> "string";
            case Boolean ignored -> "bool";
            case Number ignored -> "float64";
            case List<?> ignored -> "slice";
            default -> "map";
        };
    }

    private static boolean satisfiesMinVersion(String constraint, String version) {
        if (!constraint.matches(">= ?1\\.\\d+(\\.0)?(-0)?") || !version.startsWith("v1.")) {
            throw new TemplateException("semverCompare supports only a minimum Kubernetes version, not " + constraint);
        }
        return Integer.parseInt(version.split("[.-]", 3)[1])
                >= Integer.parseInt(constraint.split("[.-]", 3)[1]);
    }

    private static String toYaml(JsonNode value) {
        if (value.isContainerNode() && !value.isEmpty()) {
            return Yaml.serialize(value).stripTrailing();
        }
        return value.isTextual() ? Yaml.formatString(value.textValue()) : value.toString();
    }

    private static Object parse(String text, Object empty) {
        return YamlDocuments.parse("a string", text).stream().findFirst().orElse(empty);
    }

    private static String printf(Arguments arguments) {
        int[] used = {0};
        return FORMAT_VERB_PATTERN
                .matcher(arguments.asString(0))
                .replaceAll(verb -> Matcher.quoteReplacement(
                        switch (verb.group()) {
                            case "%%" -> "%";
                            case "%s", "%d", "%v" -> arguments.asString(++used[0]);
                            case "%q" -> quote(arguments.asString(++used[0]));
                            default -> throw new TemplateException("printf does not support " + verb.group());
                        }));
    }

    private static String quote(String text) {
        return TextNode.valueOf(text).toString();
    }

    private static String indent(Arguments arguments) {
        String spaces = " ".repeat(arguments.asInt(0));
        return spaces + arguments.asString(1).replace("\n", "\n" + spaces);
    }

    private static String truncate(int length, String text) {
        return length < 0
                ? text.substring(Math.max(0, text.length() + length))
                : text.substring(0, Math.min(length, text.length()));
    }

    private static List<String> split(String separator, int limit, String text) {
        return List.of(text.split(Pattern.quote(separator), limit));
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
