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

    private interface FormatValidator {
        /** Returns the validation errors of a string, if any. */
        List<String> validate(String text);
    }

    /**
     * @param patternLength the length of the equivalent regular expression, which determines the cost
     */
    record Format(String name, FormatValidator validator, long patternLength) implements Opaque {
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

    private static final Map<String, Format> FORMATS_BY_NAME = new LinkedHashMap<>();

    static {
        register("dns1123Label", "DNS1123Label", 30, Names::dns1123Label);
        register("dns1123Subdomain", "DNS1123Subdomain", 60, Names::dns1123Subdomain);
        register("dns1035Label", "DNS1035Label", 30, Names::dns1035Label);
        register("qualifiedName", "QualifiedName", 60, Labels::key);
        register("dns1123LabelPrefix", "DNS1123LabelPrefix", 30, text -> Names.dns1123Label(maskTrailingDash(text)));
        register(
                "dns1123SubdomainPrefix",
                "DNS1123SubdomainPrefix",
                60,
                text -> Names.dns1123Subdomain(maskTrailingDash(text)));
        register("dns1035LabelPrefix", "DNS1035LabelPrefix", 30, text -> Names.dns1035Label(maskTrailingDash(text)));
        register("labelValue", "LabelValue", 40, Labels::value);
        register("uri", "URI", 1103, text -> {
            try {
                Url.parseRequest(text);
                return List.of();
            } catch (UnreadableException e) {
                return List.of(e.message());
            }
        });
        register("uuid", "uuid", 72, schemaFormatValidator("uuid", "does not match the UUID format"));
        register("byte", "byte", 84, schemaFormatValidator("byte", "invalid base64"));
        register("date", "date", 72, schemaFormatValidator("date", "invalid date"));
        register("datetime", "datetime", 72, schemaFormatValidator("datetime", "invalid datetime"));
    }

    private FormatLibrary() {}

    private static void register(String name, String title, long patternLength, FormatValidator check) {
        FORMATS_BY_NAME.put(name, new Format(title, check, patternLength));
    }

    private static FormatValidator schemaFormatValidator(String format, String error) {
        return text -> Formats.matches(format, text) ? List.of() : List.of(error);
    }

    private static String maskTrailingDash(String text) {
        return text.length() > 1 && text.endsWith("-") ? text.substring(0, text.length() - 2) + "a" : text;
    }

    static List<Function> functions() {
        List<Function> functions = new ArrayList<>();
        FORMATS_BY_NAME.forEach((name, format) -> functions.add(Function.named("format." + name)
                .global("format." + name, Types.FORMAT, List.of(), unused -> format)
                .build()));
        functions.add(Function.named("format.named")
                .global(
                        "format-named",
                        Types.optional(Types.FORMAT),
                        List.of(Types.STRING),
                        a -> Optional.ofNullable(FORMATS_BY_NAME.get((String) a[0])))
                .build());
        functions.add(Function.named("validate")
                .member(
                        "format-validate",
                        Types.optional(Types.STRING_LIST),
                        List.of(Types.FORMAT, Types.STRING),
                        a -> {
                            List<String> errors = ((Format) a[0]).validator().validate((String) a[1]);
                            return errors.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(new PlainList(new ArrayList<>(errors)));
                        })
                .build());
        return functions;
    }
}
