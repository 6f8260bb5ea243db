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

    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
    private static final Pattern FORMAT_VERB = Pattern.compile("%.");

    private HelmFunctions() {}

    static @Nullable Object call(String name, Arguments in) {
        return switch (name) {
            case "not", "empty" -> !in.isTrue(0);
            case "eq" -> in.skip(1).anyMatch(other -> equal(in.get(0), other));
            case "ne" -> !equal(in.get(0), in.get(1));
            case "gt" -> in.asInt(0) > in.asInt(1);
            case "ge" -> in.asInt(0) >= in.asInt(1);
            case "lt" -> in.asInt(0) < in.asInt(1);
            case "le" -> in.asInt(0) <= in.asInt(1);
            case "int", "int64" -> in.asInt(0);
            case "add" ->
                IntStream.range(0, in.values().size()).mapToLong(in::asInt).sum();
            case "sub" -> (long) in.asInt(0) - in.asInt(1);
            case "default" -> in.get(in.isTrue(1) ? 1 : 0);
            case "coalesce" -> in.skip(0).filter(Arguments::isTrue).findFirst().orElse(null);
            case "ternary" -> in.get(in.isTrue(2) ? 0 : 1);
            case "fail" -> throw new TemplateException(in.asString(0));
            case "required" -> in.get(1) == null || "".equals(in.get(1)) ? call("fail", in) : in.get(1);
            case "kindIs" -> in.asString(0).equals(kindOf(in.get(1)));
            case "lookup" -> new LinkedHashMap<>(); // as in helm template, there is no cluster
            case "semverCompare" -> isAtLeast(in.asString(0), in.asString(1));
            case "toYaml" -> toYaml(JSON.valueToTree(in.get(0)));
            case "toJson" -> JSON.valueToTree(in.get(0)).toString();
            case "fromYaml", "fromJson" -> parse(in.asString(0), new LinkedHashMap<>());
            case "fromYamlArray", "fromJsonArray" -> parse(in.asString(0), List.of());
            default -> callStringFunction(name, in);
        };
    }

    private static @Nullable Object callStringFunction(String name, Arguments in) {
        return switch (name) {
            case "toString" -> in.get(0) == null ? "<nil>" : in.asString(0);
            case "printf" -> printf(in);
            case "quote" -> in.get(0) == null ? "" : quote(in.asString(0));
            case "squote" -> in.get(0) == null ? "" : "'" + in.asString(0) + "'";
            case "indent" -> indent(in);
            case "nindent" -> "\n" + indent(in);
            case "trim" -> in.asString(0).strip();
            case "trimPrefix" -> in.asString(1).replaceFirst("^" + Pattern.quote(in.asString(0)), "");
            case "trimSuffix" -> in.asString(1).replaceFirst(Pattern.quote(in.asString(0)) + "\\z", "");
            case "trunc" -> truncate(in.asInt(0), in.asString(1));
            case "upper" -> in.asString(0).toUpperCase(Locale.ROOT);
            case "lower" -> in.asString(0).toLowerCase(Locale.ROOT);
            case "replace" -> in.asString(2).replace(in.asString(0), in.asString(1));
            case "contains" -> in.asString(1).contains(in.asString(0));
            case "hasPrefix" -> in.asString(1).startsWith(in.asString(0));
            case "hasSuffix" -> in.asString(1).endsWith(in.asString(0));
            case "regexMatch" ->
                com.google.re2j.Pattern.compile(in.asString(0))
                        .matcher(in.asString(1))
                        .find();
            case "base" -> in.asString(0).substring(in.asString(0).lastIndexOf('/') + 1);
            case "b64enc" -> Base64.getEncoder().encodeToString(in.asString(0).getBytes(UTF_8));
            case "sha256sum" -> sha256(in.asString(0));
            case "splitList" -> split(in.asString(0), -1, in.asString(1));
            case "splitn" -> {
                Map<String, Object> parts = new LinkedHashMap<>();
                split(in.asString(0), in.asInt(1), in.asString(2)).forEach(part -> parts.put("_" + parts.size(), part));
                yield parts;
            }
            default -> callListFunction(name, in);
        };
    }

    private static @Nullable Object callListFunction(String name, Arguments in) {
        return switch (name) {
            case "list" -> in.values();
            case "first" -> in.isTrue(0) ? in.asList(0).getFirst() : null;
            case "last" -> in.isTrue(0) ? in.asList(0).getLast() : null;
            case "has" -> in.asList(1).stream().anyMatch(each -> equal(in.get(0), each));
            case "append" -> Stream.concat(in.asList(0).stream(), in.skip(1)).toList();
            case "prepend" -> Stream.concat(in.skip(1), in.asList(0).stream()).toList();
            case "concat" ->
                IntStream.range(0, in.values().size())
                        .mapToObj(in::asList)
                        .flatMap(List::stream)
                        .toList();
            case "uniq" -> in.asList(0).stream().distinct().toList();
            case "sortAlpha" ->
                in.asList(0).stream().map(Arguments::asString).sorted().toList();
            case "join" -> in.asList(1).stream().map(Arguments::asString).collect(Collectors.joining(in.asString(0)));
            case "len" ->
                in.get(0) instanceof Map<?, ?> map ? map.size() : in.asList(0).size();
            case "index" -> {
                Object value = in.get(0);
                for (int index = 1; index < in.values().size(); index++) {
                    value = value instanceof List<?> list
                            ? list.get(in.asInt(index))
                            : Arguments.asMap(value).get(in.asString(index));
                }
                yield value;
            }
            default -> callMapFunction(name, in);
        };
    }

    private static @Nullable Object callMapFunction(String name, Arguments in) {
        return switch (name) {
            case "dict" -> {
                Map<String, Object> map = new LinkedHashMap<>();
                for (int index = 0; index < in.values().size(); index += 2) {
                    map.put(in.asString(index), in.get(index + 1));
                }
                yield map;
            }
            case "get" -> in.asMap(0).getOrDefault(in.asString(1), "");
            case "set" -> {
                in.asMap(0).put(in.asString(1), in.get(2));
                yield in.get(0);
            }
            case "hasKey" -> in.asMap(0).containsKey(in.asString(1));
            case "keys" -> in.asMap(0).keySet().stream().sorted().toList();
            case "values" -> new ArrayList<>(in.asMap(0).values());
            case "pick", "omit" -> {
                Map<String, Object> map = new LinkedHashMap<>(in.asMap(0));
                map.keySet().removeIf(key -> in.skip(1).anyMatch(key::equals) == name.equals("omit"));
                yield map;
            }
            case "dig" -> dig(in);
            case "deepCopy" -> JSON.convertValue(JSON.valueToTree(in.get(0)), Object.class);
            case "mergeOverwrite" -> {
                Map<String, Object> target = in.asMap(0);
                in.skip(1).forEach(source -> merge(target, Arguments.asMap(source)));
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

    private static @Nullable Object dig(Arguments in) {
        int keys = in.values().size() - 2;
        Object value = in.get(keys + 1);
        for (int index = 0; index < keys; index++) {
            if (!Arguments.asMap(value).containsKey(in.asString(index))) {
                return in.get(keys);
            }
            value = Arguments.asMap(value).get(in.asString(index));
        }
        return value;
    }

    private static boolean equal(@Nullable Object one, @Nullable Object other) {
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

    private static boolean isAtLeast(String constraint, String version) {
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

    private static String printf(Arguments in) {
        int[] used = {0};
        return FORMAT_VERB
                .matcher(in.asString(0))
                .replaceAll(verb -> Matcher.quoteReplacement(
                        switch (verb.group()) {
                            case "%%" -> "%";
                            case "%s", "%d", "%v" -> in.asString(++used[0]);
                            case "%q" -> quote(in.asString(++used[0]));
                            default -> throw new TemplateException("printf does not support " + verb.group());
                        }));
    }

    private static String quote(String text) {
        return TextNode.valueOf(text).toString();
    }

    private static String indent(Arguments in) {
        String spaces = " ".repeat(in.asInt(0));
        return spaces + in.asString(1).replace("\n", "\n" + spaces);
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
