package io.davit.admission.verdict;

import com.google.common.collect.Sets;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.manifest.Manifest;
import io.davit.cel.Compilation;
import io.davit.cel.Compiler;
import io.davit.cel.Declarations;
import io.davit.cel.Fields;
import io.davit.cel.JsonValues;
import io.davit.cel.Type;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.policy.PolicyExpression;
import io.davit.policy.PolicyRequest;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The lookups that a policy declares in {@link PolicyObjects#LOOKUPS_ANNOTATION}, by variable name.
 *
 * <p>Each is added to the policy as a placeholder variable, so that the API server's own validation and type checking
 * apply to the policy. The placeholder is replaced after compilation.
 *
 * @param readsWorkload whether the policy also gets {@link PolicyObjects#WORKLOAD_VARIABLE}
 */
record Lookups(Map<String, Lookup> byName, boolean readsWorkload) {

    static final Lookups NONE = new Lookups(Map.of(), false);

    private static final String PLACEHOLDER_EXPRESSION = "dyn(null)";
    private static final String LOOKUPS_VARIABLE = "lookups";
    private static final Pattern WORKLOAD_REFERENCE_PATTERN =
            Pattern.compile("variables\\." + PolicyObjects.WORKLOAD_VARIABLE + "\\b");

    /** @throws io.davit.admission.manifest.UnreadableManifestException if the annotation is invalid */
    static Lookups of(Manifest policy) {
        String text = Meta.of(policy.object()).annotations().get(PolicyObjects.LOOKUPS_ANNOTATION);
        if (text == null) {
            return new Lookups(Map.of(), readsUndeclaredWorkload(policy.object()));
        }
        JsonNode declared;
        try {
            declared = YamlBody.read(text.getBytes(StandardCharsets.UTF_8)).root();
        } catch (YamlBody.InvalidYamlException e) {
            throw PolicyOptions.invalidAnnotation(
                    policy, PolicyObjects.LOOKUPS_ANNOTATION, "is not valid YAML: " + e.message());
        }
        FieldErrors errors = new FieldErrors();
        Section all = new Section(declared, FieldPath.of("lookups"), errors);
        Map<String, Lookup> lookups = new LinkedHashMap<>();
        declared.propertyNames().forEach(name -> lookups.put(name, parseLookup(all.section(name))));
        if (!errors.isEmpty()) {
            throw PolicyOptions.invalidAnnotation(
                    policy, PolicyObjects.LOOKUPS_ANNOTATION, "is invalid: " + errors.inOneLine());
        }
        return new Lookups(lookups, readsUndeclaredWorkload(policy.object()));
    }

    private static boolean readsUndeclaredWorkload(ObjectNode policy) {
        return !Meta.of(policy)
                        .annotations()
                        .getOrDefault(PolicyObjects.POD_TEMPLATES_ANNOTATION, "false")
                        .equals("false")
                && WORKLOAD_REFERENCE_PATTERN
                        .matcher(policy.path("spec").toString())
                        .find()
                && policy.at("/spec/variables")
                        .valueStream()
                        .filter(each -> each.path("name").asString("").equals(PolicyObjects.WORKLOAD_VARIABLE))
                        .allMatch(each -> each.path("expression").asString("").equals(PLACEHOLDER_EXPRESSION));
    }

    private Set<String> variableNames() {
        return readsWorkload ? Sets.union(byName.keySet(), Set.of(PolicyObjects.WORKLOAD_VARIABLE)) : byName.keySet();
    }

    private static Lookup parseLookup(Section section) {
        ObjectNode type = Json.object()
                .put("apiVersion", section.requiredText("apiVersion"))
                .put("kind", section.requiredText("kind"));
        String namespace = section.text("namespace");
        if (!namespace.isEmpty() && !namespace.equals(Lookup.ALL_NAMESPACES)) {
            Names.dns1123Label(namespace)
                    .forEach(reason -> section.errors().invalid(section.at("namespace"), namespace, reason));
        }
        section.end();
        return new Lookup(Manifest.kindOf(type), namespace);
    }

    /** Returns a policy with the placeholders that it lacks, and any other manifest unchanged. */
    static Manifest withPlaceholders(Manifest manifest) {
        Lookups lookups = PolicyObjects.isPolicy(manifest.object()) ? of(manifest) : NONE;
        if (lookups.variableNames().isEmpty()) {
            return manifest;
        }
        ObjectNode policy = manifest.object().deepCopy();
        if (policy.get("spec") instanceof ObjectNode spec
                && (!spec.hasNonNull("variables") || spec.get("variables").isArray())) {
            ArrayNode variables = spec.withArrayProperty("variables");
            lookups.variableNames().forEach(name -> declareVariable(name, variables, manifest));
        }
        return new Manifest(manifest.file(), manifest.line(), policy);
    }

    private static void declareVariable(String name, ArrayNode variables, Manifest policy) {
        ObjectNode placeholder = Json.object().put("name", name).put("expression", PLACEHOLDER_EXPRESSION);
        if (variables.valueStream().anyMatch(placeholder::equals)) {
            return;
        }
        if (variables.valueStream().anyMatch(each -> each.path("name").equals(placeholder.get("name")))) {
            throw PolicyOptions.invalidAnnotation(
                    policy, PolicyObjects.LOOKUPS_ANNOTATION, "declares " + name + ", which is also in spec.variables");
        }
        variables.insert(0, placeholder);
    }

    /** Returns a policy's variables, whose placeholders now read the lookups of a {@linkplain #withVariables request}. */
    Map<String, PolicyExpression> bindVariables(Map<String, PolicyExpression> declared) {
        Map<String, PolicyExpression> variables = new LinkedHashMap<>(declared);
        for (String name : variableNames()) {
            variables.put(
                    name, compileVariableExpression(LOOKUPS_VARIABLE, LOOKUPS_VARIABLE + "[" + Json.quote(name) + "]"));
        }
        return variables;
    }

    /** Compiles an expression that reads a {@linkplain PolicyRequest#variable variable of the request}. */
    static PolicyExpression compileVariableExpression(String variable, String expression) {
        Compilation.Compiled compiled = (Compilation.Compiled)
                Compiler.compile(expression, Declarations.none().with(variable, Type.DYN));
        return new PolicyExpression.Compiled(expression, compiled.program());
    }

    /** Returns the request with the objects that the policy may read for it. */
    PolicyRequest withVariables(PolicyRequest request, ParamResolver resolver) {
        if (variableNames().isEmpty()) {
            return request;
        }
        Fields lookups = name -> {
            Lookup lookup = byName.get(name);
            return lookup == null
                    ? JsonValues.plain(RequestView.workloadOf(request))
                    : lookup.resolveObjects(resolver, request.namespace());
        };
        return new ForwardingRequest(request) {
            @Override
            public @Nullable Object variable(String name) {
                return name.equals(LOOKUPS_VARIABLE) ? lookups : null;
            }
        };
    }
}
