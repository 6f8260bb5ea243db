package io.davit.cel.library;

import io.davit.cel.value.Opaque;
import io.davit.cel.value.PlainList;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import io.davit.model.text.UnreadableException;
import io.davit.model.text.Url;
import io.davit.schema.Formats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The CEL functions that validate strings against named formats.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#kubernetes-format-library">Kubernetes format
 *     library</a>
 */
final class FormatLibrary {

    private interface Check {
        /** Returns the validation errors of a string, if any. */
        List<String> validate(String text);
    }

    /**
     * @param patternLength the length of the equivalent regular expression, which determines the cost
     */
    record Format(String name, Check check, long patternLength) implements Opaque {
        @Override
        public String typeName() {
            return "kubernetes.NamedFormat";
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Format format && name.equals(format.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    private static final Map<String, Format> FORMATS = new LinkedHashMap<>();

    static {
        register("dns1123Label", "DNS1123Label", 30, Names::dns1123Label);
        register("dns1123Subdomain", "DNS1123Subdomain", 60, Names::dns1123Subdomain);
        register("dns1035Label", "DNS1035Label", 30, Names::dns1035Label);
        register("qualifiedName", "QualifiedName", 60, Labels::key);
        register("dns1123LabelPrefix", "DNS1123LabelPrefix", 30, text -> Names.dns1123Label(withoutTrailingDash(text)));
        register(
                "dns1123SubdomainPrefix",
                "DNS1123SubdomainPrefix",
                60,
                text -> Names.dns1123Subdomain(withoutTrailingDash(text)));
        register("dns1035LabelPrefix", "DNS1035LabelPrefix", 30, text -> Names.dns1035Label(withoutTrailingDash(text)));
        register("labelValue", "LabelValue", 40, Labels::value);
        register("uri", "URI", 1103, text -> {
            try {
                Url.parseRequest(text);
                return List.of();
            } catch (UnreadableException e) {
                return List.of(e.message());
            }
        });
        register("uuid", "uuid", 72, of("uuid", "does not match the UUID format"));
        register("byte", "byte", 84, of("byte", "invalid base64"));
        register("date", "date", 72, of("date", "invalid date"));
        register("datetime", "datetime", 72, of("datetime", "invalid datetime"));
    }

    private FormatLibrary() {}

    private static void register(String name, String title, long patternLength, Check check) {
        FORMATS.put(name, new Format(title, check, patternLength));
    }

    private static Check of(String format, String fault) {
        return text -> Formats.matches(format, text) ? List.of() : List.of(fault);
    }

    private static String withoutTrailingDash(String text) {
        return text.length() > 1 && text.endsWith("-") ? text.substring(0, text.length() - 2) + "a" : text;
    }

    static List<Function> functions() {
        List<Function> functions = new ArrayList<>();
        FORMATS.forEach((name, format) -> functions.add(Function.named("format." + name)
                .global("format." + name, Types.FORMAT, List.of(), unused -> format)
                .build()));
        functions.add(Function.named("format.named")
                .global(
                        "format-named",
                        Types.optional(Types.FORMAT),
                        List.of(Types.STRING),
                        a -> Optional.ofNullable(FORMATS.get((String) a[0])))
                .build());
        functions.add(Function.named("validate")
                .member("format-validate", Types.optional(Types.STRINGS), List.of(Types.FORMAT, Types.STRING), a -> {
                    List<String> faults = ((Format) a[0]).check().validate((String) a[1]);
                    return faults.isEmpty() ? Optional.empty() : Optional.of(new PlainList(new ArrayList<>(faults)));
                })
                .build());
        return functions;
    }
}
