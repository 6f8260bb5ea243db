package io.davit.cel.rule;

import io.davit.cel.Budget;
import io.davit.cel.Escaping;
import io.davit.cel.Type;
import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.schema.Schema;
import io.davit.schema.crd.RuleChecker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates the CEL rules of one CRD: they must compile, use {@code oldSelf} only where values can be correlated, and
 * stay within the estimated cost limits per rule and in total.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#resource-use-by-validation-functions">Resource
 *     use by validation functions</a>
 */
public final class DefinitionRules implements RuleChecker {

    private static final long MAX_EXPRESSION_COST = 10_000_000;
    private static final long MAX_TOTAL_COST = 100_000_000;
    private static final int MAX_REPORTED_EXPRESSIONS = 4;

    /** A generous limit, at which compilation already takes seconds. */
    private static final int MAX_EXPRESSIONS = 10_000;

    private static final String EXTENSION_PREFIX = "x-kubernetes-";
    private static final String VALIDATIONS_KEY = EXTENSION_PREFIX + "validations";

    private long expressionCount;
    private boolean limitReported;

    @Override
    public List<Cause> rules(
            FieldPath path, ObjectNode schema, boolean skipPerExpressionLimit, Predicate<FieldPath> isValidSchema) {
        SchemaWalker walk = new SchemaWalker(skipPerExpressionLimit, isValidSchema);
        walk.visit(path, schema, new NodeContext(true, null, 1L, null));
        walk.validateTotalCost(path);
        return walk.errors.causes();
    }

    @Override
    public Defaults defaults() {
        Budget budget = Budget.perObject();
        return (path, value, schema, root) -> {
            boolean resource =
                    root || schema.path(EXTENSION_PREFIX + "embedded-resource").asBoolean(false);
            Schema read = Schema.read(schema);
            FieldErrors errors = new FieldErrors();
            if (!tryReserveExpressions(Rules.countExpressions(read))) {
                reportExpressionLimit(path, errors);
                return errors.causes();
            }
            Rules rules = Rules.of(read, resource);
            if (rules == null) {
                return List.of();
            }
            rules.checkUpdate(path, value, value, null, budget, errors, warning -> {});
            if (errors.isEmpty()) {
                rules.check(path, value, budget, errors);
            }
            return errors.causes();
        };
    }

    /**
     * The context of a schema node.
     *
     * @param type the CEL type of its values, if an enclosing schema with rules has determined it
     * @param maxCardinality the maximum cardinality of its values, or null if unbounded
     * @param uncorrelatablePath the nearest enclosing path whose values cannot be correlated with old ones, or null
     */
    private record NodeContext(
            boolean root,
            @Nullable Type type,
            @Nullable Long maxCardinality,
            @Nullable FieldPath uncorrelatablePath) {}

    private record ExpressionCost(FieldPath path, long cost) {}

    /** Returns whether this many additional expressions stay within the limit. */
    private boolean tryReserveExpressions(long count) {
        expressionCount += count;
        return expressionCount <= MAX_EXPRESSIONS;
    }

    /** Reports the limit only once. */
    private void reportExpressionLimit(FieldPath path, FieldErrors errors) {
        if (!limitReported) {
            limitReported = true;
            errors.forbidden(
                    path,
                    "the number of rules in a CRD, counted once more for each enclosing default, must not exceed "
                            + MAX_EXPRESSIONS);
        }
    }

    private final class SchemaWalker {

        private final boolean skipPerExpressionLimit;
        private final Predicate<FieldPath> isValidSchema;
        private final FieldErrors errors = new FieldErrors();
        private final List<ExpressionCost> expressionCosts = new ArrayList<>();
        private long totalCost;

        SchemaWalker(boolean skipPerExpressionLimit, Predicate<FieldPath> isValidSchema) {
            this.skipPerExpressionLimit = skipPerExpressionLimit;
            this.isValidSchema = isValidSchema;
        }

        void visit(FieldPath path, ObjectNode schema, NodeContext context) {
            JsonNode rules = schema.path(VALIDATIONS_KEY);
            Type type = context.type;
            if (type == null && !rules.isEmpty() && isValidSchema.test(path)) {
                type = Type.of(
                        Schema.read(schema),
                        context.root
                                || schema.path(EXTENSION_PREFIX + "embedded-resource")
                                        .asBoolean(false));
            }
            visitChildren(path, schema, type, context);
            if (!rules.isEmpty() && isValidSchema.test(path)) {
                validateRules(path.child(VALIDATIONS_KEY), schema, rules, type, context);
            }
        }

        private void visitChildren(FieldPath path, ObjectNode schema, @Nullable Type type, NodeContext context) {
            Long cardinality = childCardinality(context.maxCardinality, schema);
            Type element = type == null ? null : type.element();
            if (schema.path("additionalProperties") instanceof ObjectNode values) {
                visit(
                        path.child("additionalProperties"),
                        values,
                        new NodeContext(false, element, cardinality, context.uncorrelatablePath));
            }
            for (Map.Entry<String, JsonNode> property :
                    schema.path("properties").properties()) {
                if (property.getValue() instanceof ObjectNode each) {
                    String escaped = Escaping.escape(property.getKey());
                    Type field = type == null || escaped == null
                            ? null
                            : type.fields().get(escaped);
                    visit(
                            path.child("properties").key(property.getKey()),
                            each,
                            new NodeContext(false, field, cardinality, context.uncorrelatablePath));
                }
            }
            if (schema.path("items") instanceof ObjectNode items) {
                boolean map =
                        schema.path(EXTENSION_PREFIX + "list-type").asString("").equals("map");
                visit(
                        path.child("items"),
                        items,
                        new NodeContext(
                                false,
                                element,
                                cardinality,
                                map || context.uncorrelatablePath != null ? context.uncorrelatablePath : path));
            }
        }

        /** Returns the maximum cardinality of the schema's children. */
        private static @Nullable Long childCardinality(@Nullable Long cardinality, ObjectNode schema) {
            JsonNode values = schema.path("additionalProperties");
            String bound = switch (schema.path("type").asString("")) {
                case "array" -> "maxItems";
                case "object" -> values.isObject() || values.isBoolean() ? "maxProperties" : "";
                default -> "";
            };
            if (cardinality == null || bound.isEmpty()) {
                return cardinality;
            }
            JsonNode max = schema.path(bound);
            return max.isNumber() ? saturatedMultiply(cardinality, Math.max(0, max.longValue())) : null;
        }

        private void validateRules(
                FieldPath path, ObjectNode source, JsonNode validations, @Nullable Type type, NodeContext context) {
            if (type == null) {
                errors.internal(
                        path,
                        "internal error: failed to construct type information for x-kubernetes-validations rules:"
                                + " unable to convert structural schema to CEL declarations");
                return;
            }
            List<ValidationRule> rules = ValidationRule.parseAll(validations);
            for (int i = 0; i < rules.size(); i++) {
                if (!tryReserveExpressions(rules.get(i).messageExpression().isEmpty() ? 1 : 2)) {
                    reportExpressionLimit(path, errors);
                    return;
                }
                validateRule(path.index(i), CompiledRule.compile(rules.get(i), type, source), type, context);
            }
        }

        private void validateRule(FieldPath path, CompiledRule compiled, Type type, NodeContext context) {
            FieldPath rulePath = path.child("rule");
            long cardinality = context.maxCardinality == null ? type.maxCardinality() : context.maxCardinality;
            validateCost(
                    "estimated rule cost",
                    rulePath,
                    saturatedMultiply(compiled.cost().max(), cardinality));
            if (!compiled.compileError().isEmpty()) {
                reportInvalid(rulePath, compiled.rule(), compiled.compileError());
            }
            if (!compiled.messageCompileError().isEmpty()) {
                reportInvalid(path.child("messageExpression"), compiled.rule(), compiled.messageCompileError());
            } else if (compiled.messageProgram() != null) {
                validateCost(
                        "estimated messageExpression cost",
                        path.child("messageExpression"),
                        compiled.messageCost().max());
            }
            if (compiled.usesOldSelf()) {
                if (context.uncorrelatablePath != null) {
                    errors.invalid(
                            rulePath,
                            compiled.rule().rule(),
                            "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                                    + context.uncorrelatablePath);
                }
            } else if (compiled.rule().optionalOldSelf() != null) {
                errors.invalid(
                        path.child("optionalOldSelf"),
                        compiled.rule().optionalOldSelf(),
                        "may not be set if oldSelf is not used in rule");
            }
        }

        private void reportInvalid(FieldPath path, ValidationRule rule, String problem) {
            errors.add(new Cause(
                    "FieldValueInvalid", "Invalid value: " + rule.toDisplayString() + ": " + problem, path.toString()));
        }

        private void validateCost(String description, FieldPath path, long cost) {
            if (!skipPerExpressionLimit && cost > MAX_EXPRESSION_COST) {
                errors.forbidden(path, costExceededMessage(description, cost, MAX_EXPRESSION_COST));
            }
            totalCost = totalCost > Long.MAX_VALUE - cost ? Long.MAX_VALUE : totalCost + cost;
            if (cost >= MAX_TOTAL_COST / 100) {
                expressionCosts.add(new ExpressionCost(path, cost));
            }
        }

        void validateTotalCost(FieldPath path) {
            if (totalCost <= MAX_TOTAL_COST) {
                return;
            }
            expressionCosts.stream()
                    .sorted(Comparator.comparingLong(ExpressionCost::cost).reversed())
                    .limit(MAX_REPORTED_EXPRESSIONS)
                    .forEach(
                            each -> errors.forbidden(
                                    each.path,
                                    "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"));
            errors.forbidden(
                    path,
                    costExceededMessage(
                            "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema",
                            totalCost,
                            MAX_TOTAL_COST));
        }

        private static String costExceededMessage(String description, long cost, long limit) {
            double factor = (double) cost / limit;
            String formatted = factor > 100
                    ? "more than 100x"
                    : String.format(Locale.ROOT, factor < 1.5 ? "%fx" : "%.1fx", factor);
            return description + " exceeds budget by factor of " + formatted
                    + " (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)";
        }

        private static long saturatedMultiply(long a, long b) {
            long high = Math.multiplyHigh(a, b);
            long low = a * b;
            return high != 0 || low < 0 ? Long.MAX_VALUE : low;
        }
    }
}
