package io.davit.admission.migration;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Translates the {@code context} of a Kyverno rule into variables and lookups.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/external-data-sources/">External Data Sources</a>
 */
final class KyvernoContextTranslator {

    private static final String JMES_PATH_FIELD = "jmesPath";
    private static final String DEFAULT_FIELD = "default";
    private static final Pattern URL_PATH_PATTERN = Pattern.compile(
            "/(?:api/(?=v1/)|apis/)(?<version>v1|[^/?]+/[^/?]+)(?:/namespaces/(?<namespace>[^/?]+))?"
                    + "/(?<resource>[^/?]+)(?:/(?<name>[^/?]+))?/?(?:\\?(?<selector>label|field)Selector=(?<terms>[^&%]*(?:%\\p{XDigit}{2}[^&%]*)*+))?");
    private static final Pattern SELECTOR_REQUIREMENT_PATTERN = Pattern.compile("([\\w./-]+)(?:(!=|==?)([\\w.-]+))?");

    private KyvernoContextTranslator() {}

    /** Returns the scope with the context of a rule or a {@code foreach} declaration. */
    static VariableScope addToScope(VariableScope outer, JsonNode owner) {
        VariableScope scope = outer;
        for (JsonNode entry : Fields.list(owner, "context")) {
            Fields.rejectUnknownFields(entry, "context", "name", "variable", "configMap", "apiCall");
            String name = entry.path("name").asString("");
            CelValue value = entry.hasNonNull("configMap")
                    ? translateConfigMap(entry.path("configMap"), scope)
                    : entry.hasNonNull("apiCall")
                            ? translateApiCall(entry.path("apiCall"), scope)
                            : translateVariable(entry.path("variable"), scope);
            scope = scope.withBinding(
                    name,
                    scope.depth() == 0
                            ? value.extractVariables(name, scope.draft().variables())
                            : value);
        }
        return scope;
    }

    private static CelValue translateVariable(JsonNode variable, VariableScope scope) {
        Fields.rejectUnknownFields(variable, "context.variable", "value", JMES_PATH_FIELD, DEFAULT_FIELD);
        CelValue input =
                variable.hasNonNull("value") ? VariableTemplate.translate(variable.path("value"), scope) : null;
        CelValue value = applyJmesPath(variable, input, scope);
        if (!variable.hasNonNull(DEFAULT_FIELD)) {
            return value.withNullAsError();
        }
        return orDefault(value, VariableTemplate.translate(variable.path(DEFAULT_FIELD), scope));
    }

    private static CelValue orDefault(CelValue value, CelValue fallback) {
        CelValue optional = value.withErrorsAsNull();
        return CelValue.conditional(optional.hasValueExpr(), optional.assumePresent(), fallback);
    }

    private static CelValue applyJmesPath(JsonNode entry, @Nullable CelValue input, VariableScope scope) {
        String path = entry.path(JMES_PATH_FIELD).asString("");
        if (input == null) {
            return JmesPath.translateQuery(path, null, scope);
        }
        return path.isEmpty()
                ? input
                : JmesPath.translateQuery(path, input.assumeValid(), scope).validIf(input.validityExpr());
    }

    private static CelValue translateConfigMap(JsonNode reference, VariableScope scope) {
        Fields.rejectUnknownFields(reference, "context.configMap", "name", "namespace");
        return new ObjectLookup(
                        scope.draft(),
                        scope.kindResolver().lookupResource("v1", "configmaps"),
                        VariableTemplate.translate(reference.path("namespace").asString(DEFAULT_FIELD), scope))
                .get(VariableTemplate.translate(reference.path("name").asString(""), scope)
                        .asText());
    }

    private static CelValue translateApiCall(JsonNode call, VariableScope scope) {
        if (!call.path("method").asString("GET").equals("GET")) {
            throw new NotConvertibleException("context.apiCall is supported only with the method GET");
        }
        Fields.rejectUnknownFields(call, "context.apiCall", "urlPath", "method", JMES_PATH_FIELD);
        if (call.hasNonNull(DEFAULT_FIELD)) {
            throw new NotConvertibleException("context.apiCall.default is not supported");
        }
        VariableTemplate template = new VariableTemplate(scope);
        Matcher url = URL_PATH_PATTERN.matcher(
                template.maskVariables(call.path("urlPath").asString("").strip()));
        if (!url.matches()
                || !template.variablesIn(url.group("version") + url.group("resource"))
                        .isEmpty()) {
            throw new NotConvertibleException(
                    "the urlPath " + call.path("urlPath") + " does not get or list one fixed resource");
        }
        ObjectLookup lookup = new ObjectLookup(
                scope.draft(),
                scope.kindResolver().lookupResource(url.group("version"), url.group("resource")),
                template.translateMasked(Objects.requireNonNullElse(url.group("namespace"), ""))
                        .asText());
        if (url.group("name") != null) {
            return applyJmesPath(
                            call,
                            lookup.get(
                                    template.translateMasked(url.group("name")).asText()),
                            scope)
                    .withMissingAsError();
        }
        CelValue all = lookup.list();
        CelLoop loop = new CelLoop(all);
        CelValue items = CelValue.of(
                loop.filter(url.group("selector") == null ? Cel.TRUE : selectorExpr(url, loop.element(), template)),
                all.shape());
        return applyJmesPath(call, CelValue.singleFieldObject("items", items).validIf(template.validityExpr()), scope)
                .withMissingAsError();
    }

    private static String selectorExpr(Matcher url, CelValue object, VariableTemplate template) {
        List<String> tests = new ArrayList<>();
        for (String each :
                URLDecoder.decode(url.group("terms"), StandardCharsets.UTF_8).split(",", -1)) {
            Matcher requirement = SELECTOR_REQUIREMENT_PATTERN.matcher(each);
            if (!requirement.matches()
                    || !template.variablesIn(requirement.group(1)).isEmpty()) {
                throw new NotConvertibleException(
                        "a selector in a urlPath may only have the forms key, key=value and key!=value");
            }
            String key = requirement.group(1);
            CelValue actual = object;
            for (String field : url.group("selector").equals("label")
                    ? List.of("metadata", "labels", key)
                    : List.of(key.split("\\.", -1))) {
                actual = actual.field(field);
            }
            if (!actual.kind().isString()) {
                throw new NotConvertibleException("the field selector " + key + " is not supported");
            }
            String test = requirement.group(2) == null
                    ? actual.hasValueExpr()
                    : JmesPath.equalExpr(
                            actual,
                            template.translateMasked(requirement.group(3)).asText());
            tests.add("!=".equals(requirement.group(2)) ? Cel.not(test) : test);
        }
        return Cel.all(tests);
    }
}
