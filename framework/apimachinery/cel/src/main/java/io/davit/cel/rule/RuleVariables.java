package io.davit.cel.rule;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The variables of a rule's expressions.
 *
 * @param optional whether {@code oldSelf} is an optional
 * @param transition whether any rule on the same schema uses {@code oldSelf}
 */
record RuleVariables(JsonNode self, @Nullable JsonNode old, boolean optional, boolean transition) {

    /**
     * Resolves a variable for the {@code messageExpression}. Kubernetes binds {@code oldSelf} there only if some rule
     * uses it too, and never as an optional. Otherwise the expression fails and the static message is used.
     */
    @Nullable
    Object forMessage(String name) {
        return name.equals(CompiledRule.OLD_SELF) && (optional || !transition) ? null : get(name);
    }

    @Nullable
    Object get(String name) {
        return switch (name) {
            case CompiledRule.SELF -> self;
            case CompiledRule.OLD_SELF -> optional ? Optional.ofNullable(old) : old;
            default -> null;
        };
    }
}
