package io.davit.apiserver.jwt;

import io.davit.cel.Budget;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A claim or user validation rule: either an expression, or a claim with a required value.
 *
 * @param message logged when the rule is violated
 */
record JwtValidationRule(
        String claim, String requiredValue, @Nullable AuthenticationExpression expression, String message) {

    private interface ExpressionCompiler {
        @Nullable
        AuthenticationExpression compileExpression(String source, FieldPath path, FieldErrors errors);
    }

    static List<JwtValidationRule> readClaimRules(List<Section> sections) {
        List<JwtValidationRule> rules = read(sections, true, AuthenticationExpression::compileClaimRule);
        Set<String> claims = new HashSet<>();
        for (int i = 0; i < sections.size(); i++) {
            String claim = rules.get(i).claim;
            if (!claim.isEmpty() && !claims.add(claim)) {
                sections.get(i).errors().duplicate(sections.get(i).at("claim"), claim);
            }
        }
        return rules;
    }

    static List<JwtValidationRule> readUserRules(List<Section> sections) {
        return read(sections, false, AuthenticationExpression::compileUserRule);
    }

    private static List<JwtValidationRule> read(
            List<Section> sections, boolean isClaimRule, ExpressionCompiler compiler) {
        List<JwtValidationRule> rules = new ArrayList<>();
        Set<String> sources = new HashSet<>();
        for (Section section : sections) {
            String source = section.text("expression");
            String claim = isClaimRule ? section.text("claim") : "";
            String value = isClaimRule ? section.text("requiredValue") : "";
            String message = section.text("message");
            section.end();
            validateFields(section, isClaimRule, source, claim, value, message);
            if (!source.isEmpty() && !sources.add(source)) {
                section.errors().duplicate(section.at("expression"), source);
            }
            AuthenticationExpression expression = source.isEmpty()
                    ? null
                    : compiler.compileExpression(source, section.at("expression"), section.errors());
            rules.add(new JwtValidationRule(claim, value, expression, message.isEmpty() ? source : message));
        }
        return rules;
    }

    private static void validateFields(
            Section section, boolean isClaimRule, String source, String claim, String value, String message) {
        FieldErrors errors = section.errors();
        if (source.isEmpty() && claim.isEmpty()) {
            errors.required(
                    isClaimRule ? section.path() : section.at("expression"),
                    isClaimRule ? "claim or expression is required" : "expression is required");
        }
        if (!source.isEmpty() && !claim.isEmpty()) {
            errors.invalid(section.path(), claim, "claim and expression can't both be set");
        }
        if (!source.isEmpty() && !value.isEmpty()) {
            errors.invalid(section.at("requiredValue"), value, "requiredValue can't be set when expression is set");
        }
        if (!claim.isEmpty() && !message.isEmpty()) {
            errors.invalid(section.at("message"), message, "message can't be set when claim is set");
        }
    }

    /** Throws if the claims or the user violate the rule. */
    void check(JsonNode input, Budget budget) {
        if (expression != null && !expression.evaluateBoolean(input, budget)) {
            throw new InvalidTokenException("a validation rule failed: " + message);
        }
        if (!claim.isEmpty() && !Claims.readString(input, claim).equals(requiredValue)) {
            throw new InvalidTokenException("the claim " + claim + " does not have the required value");
        }
    }
}
