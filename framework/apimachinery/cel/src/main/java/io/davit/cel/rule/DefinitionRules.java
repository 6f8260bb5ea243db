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

    private static final long MAX_COST = 10_000_000;
    private static final long MAX_TOTAL_COST = 100_000_000;
    private static final int MAX_EXPENSIVE = 4;

    /** A generous limit, at which compilation already takes seconds. */
    private static final int MAX_EXPRESSIONS = 10_000;

    private static final String X = "x-kubernetes-";
    private static final String VALIDATIONS = X + "validations";

    private long compiledCount;
    private boolean limitReported;

    @Override
    public List<Cause> rules(FieldPath path, ObjectNode schema, boolean eachMayCost, Predicate<FieldPath> inOrder) {
        Walk walk = new Walk(eachMayCost, inOrder);
        walk.node(path, schema, new NodeContext(true, null, 1L, null));
        walk.validateTotal(path);
        return walk.errors.causes();
    }

    @Override
    public Defaults defaults() {
        Budget budget = Budget.perObject();
        return (path, value, schema, root) -> {
            boolean resource = root || schema.path(X + "embedded-resource").asBoolean(false);
            Schema read = Schema.read(schema);
            FieldErrors errors = new FieldErrors();
            if (!canCompile(Rules.count(read))) {
                reportLimit(path, errors);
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
     * @param times the maximum cardinality of its values, or null if unbounded
     * @param uncorrelated the nearest enclosing path whose values cannot be correlated with old ones, or null
     */
    private record NodeContext(
            boolean root,
            @Nullable Type type,
            @Nullable Long times,
            @Nullable FieldPath uncorrelated) {}

    private record Expense(FieldPath path, long cost) {}

    /** Returns whether this many additional expressions stay within the limit. */
    private boolean canCompile(long more) {
        compiledCount += more;
        return compiledCount <= MAX_EXPRESSIONS;
    }

    /** Reports the limit only once. */
    private void reportLimit(FieldPath path, FieldErrors errors) {
        if (!limitReported) {
            limitReported = true;
            errors.forbidden(
                    path,
                    "the number of rules in a CRD, counted once more for each enclosing default, must not exceed "
                            + MAX_EXPRESSIONS);
        }
    }

    private final class Walk {

        private final boolean eachMayCost;
        private final Predicate<FieldPath> inOrder;
        private final FieldErrors errors = new FieldErrors();
        private final List<Expense> expenses = new ArrayList<>();
        private long total;

        Walk(boolean eachMayCost, Predicate<FieldPath> inOrder) {
            this.eachMayCost = eachMayCost;
            this.inOrder = inOrder;
        }

        void node(FieldPath path, ObjectNode schema, NodeContext context) {
            JsonNode rules = schema.path(VALIDATIONS);
            Type type = context.type;
            if (type == null && !rules.isEmpty() && inOrder.test(path)) {
                type = Type.of(
                        Schema.read(schema),
                        context.root || schema.path(X + "embedded-resource").asBoolean(false));
            }
            visitChildren(path, schema, type, context);
            if (!rules.isEmpty() && inOrder.test(path)) {
                validateRules(path.child(VALIDATIONS), schema, rules, type, context);
            }
        }

        private void visitChildren(FieldPath path, ObjectNode schema, @Nullable Type type, NodeContext context) {
            Long times = times(context.times, schema);
            Type element = type == null ? null : type.element();
            if (schema.path("additionalProperties") instanceof ObjectNode values) {
                node(
                        path.child("additionalProperties"),
                        values,
                        new NodeContext(false, element, times, context.uncorrelated));
            }
            for (Map.Entry<String, JsonNode> property :
                    schema.path("properties").properties()) {
                if (property.getValue() instanceof ObjectNode each) {
                    String escaped = Escaping.escape(property.getKey());
                    Type field = type == null || escaped == null
                            ? null
                            : type.fields().get(escaped);
                    node(
                            path.child("properties").key(property.getKey()),
                            each,
                            new NodeContext(false, field, times, context.uncorrelated));
                }
            }
            if (schema.path("items") instanceof ObjectNode items) {
                boolean map = schema.path(X + "list-type").asString("").equals("map");
                node(
                        path.child("items"),
                        items,
                        new NodeContext(
                                false,
                                element,
                                times,
                                map || context.uncorrelated != null ? context.uncorrelated : path));
            }
        }

        /** Returns the maximum cardinality of the schema's children. */
        private static @Nullable Long times(@Nullable Long times, ObjectNode schema) {
            JsonNode values = schema.path("additionalProperties");
            String bound = switch (schema.path("type").asString("")) {
                case "array" -> "maxItems";
                case "object" -> values.isObject() || values.isBoolean() ? "maxProperties" : "";
                default -> "";
            };
            if (times == null || bound.isEmpty()) {
                return times;
            }
            JsonNode max = schema.path(bound);
            return max.isNumber() ? product(times, Math.max(0, max.longValue())) : null;
        }

        private void validateRules(
                FieldPath path, ObjectNode source, JsonNode written, @Nullable Type type, NodeContext context) {
            if (type == null) {
                errors.internal(
                        path,
                        "internal error: failed to construct type information for x-kubernetes-validations rules:"
                                + " unable to convert structural schema to CEL declarations");
                return;
            }
            List<ValidationRule> rules = ValidationRule.of(written);
            for (int i = 0; i < rules.size(); i++) {
                if (!canCompile(rules.get(i).messageExpression().isEmpty() ? 1 : 2)) {
                    reportLimit(path, errors);
                    return;
                }
                validateRule(path.index(i), CompiledRule.compile(rules.get(i), type, source), type, context);
            }
        }

        private void validateRule(FieldPath path, CompiledRule compiled, Type type, NodeContext context) {
            FieldPath at = path.child("rule");
            long cardinality = context.times == null ? type.maxCardinality() : context.times;
            validateCost("estimated rule cost", at, product(compiled.cost().max(), cardinality));
            if (!compiled.problem().isEmpty()) {
                invalid(at, compiled.rule(), compiled.problem());
            }
            if (!compiled.messageProblem().isEmpty()) {
                invalid(path.child("messageExpression"), compiled.rule(), compiled.messageProblem());
            } else if (compiled.message() != null) {
                validateCost(
                        "estimated messageExpression cost",
                        path.child("messageExpression"),
                        compiled.messageCost().max());
            }
            if (compiled.usesOldSelf()) {
                if (context.uncorrelated != null) {
                    errors.invalid(
                            at,
                            compiled.rule().rule(),
                            "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                                    + context.uncorrelated);
                }
            } else if (compiled.rule().optionalOldSelf() != null) {
                errors.invalid(
                        path.child("optionalOldSelf"),
                        compiled.rule().optionalOldSelf(),
                        "may not be set if oldSelf is not used in rule");
            }
        }

        private void invalid(FieldPath path, ValidationRule rule, String problem) {
            errors.add(new Cause(
                    "FieldValueInvalid", "Invalid value: " + rule.displayText() + ": " + problem, path.toString()));
        }

        private void validateCost(String description, FieldPath path, long cost) {
            if (!eachMayCost && cost > MAX_COST) {
                errors.forbidden(path, tooExpensive(description, cost, MAX_COST));
            }
            total = total > Long.MAX_VALUE - cost ? Long.MAX_VALUE : total + cost;
            if (cost >= MAX_TOTAL_COST / 100) {
                expenses.add(new Expense(path, cost));
            }
        }

        void validateTotal(FieldPath path) {
            if (total <= MAX_TOTAL_COST) {
                return;
            }
            expenses.stream()
                    .sorted(Comparator.comparingLong(Expense::cost).reversed())
                    .limit(MAX_EXPENSIVE)
                    .forEach(
                            each -> errors.forbidden(
                                    each.path,
                                    "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"));
            errors.forbidden(
                    path,
                    tooExpensive(
                            "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema",
                            total,
                            MAX_TOTAL_COST));
        }

        private static String tooExpensive(String description, long cost, long limit) {
            double factor = (double) cost / limit;
            String formatted = factor > 100
                    ? "more than 100x"
                    : String.format(Locale.ROOT, factor < 1.5 ? "%fx" : "%.1fx", factor);
            return description + " exceeds budget by factor of " + formatted
                    + " (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)";
        }

        private static long product(long a, long b) {
            long high = Math.multiplyHigh(a, b);
            long low = a * b;
            return high != 0 || low < 0 ? Long.MAX_VALUE : low;
        }
    }
}
