package io.davit.cel.rule;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The variables of a rule's expressions.
 *
 * @param optionalOldSelf whether {@code oldSelf} is an optional
 * @param usesOldSelf whether any rule on the same schema uses {@code oldSelf}
 */
record RuleVariables(JsonNode self, @Nullable JsonNode oldSelf, boolean optionalOldSelf, boolean usesOldSelf) {

    /**
     * Resolves a variable for the {@code messageExpression}. Kubernetes binds {@code oldSelf} there only if some rule
     * uses it too, and never as an optional. Otherwise the expression fails and the static message is used.
     */
    @Nullable
    Object getForMessageExpression(String name) {
        return name.equals(CompiledRule.OLD_SELF_VARIABLE) && (optionalOldSelf || !usesOldSelf) ? null : get(name);
    }

    @Nullable
    Object get(String name) {
        return switch (name) {
            case CompiledRule.SELF_VARIABLE -> self;
            case CompiledRule.OLD_SELF_VARIABLE -> optionalOldSelf ? Optional.ofNullable(oldSelf) : oldSelf;
            default -> null;
        };
    }
}
