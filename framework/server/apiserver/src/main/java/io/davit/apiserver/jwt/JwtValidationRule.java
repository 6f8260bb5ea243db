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
        AuthenticationExpression compileExpression(String text, FieldPath path, FieldErrors errors);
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

    private static List<JwtValidationRule> read(List<Section> sections, boolean ofClaims, ExpressionCompiler compiler) {
        List<JwtValidationRule> rules = new ArrayList<>();
        Set<String> texts = new HashSet<>();
        for (Section section : sections) {
            String text = section.text("expression");
            String claim = ofClaims ? section.text("claim") : "";
            String value = ofClaims ? section.text("requiredValue") : "";
            String message = section.text("message");
            section.end();
            check(section, ofClaims, text, claim, value, message);
            if (!text.isEmpty() && !texts.add(text)) {
                section.errors().duplicate(section.at("expression"), text);
            }
            AuthenticationExpression expression = text.isEmpty()
                    ? null
                    : compiler.compileExpression(text, section.at("expression"), section.errors());
            rules.add(new JwtValidationRule(claim, value, expression, message.isEmpty() ? text : message));
        }
        return rules;
    }

    private static void check(
            Section section, boolean ofClaims, String text, String claim, String value, String message) {
        FieldErrors errors = section.errors();
        if (text.isEmpty() && claim.isEmpty()) {
            errors.required(
                    ofClaims ? section.path() : section.at("expression"),
                    ofClaims ? "claim or expression is required" : "expression is required");
        }
        if (!text.isEmpty() && !claim.isEmpty()) {
            errors.invalid(section.path(), claim, "claim and expression can't both be set");
        }
        if (!text.isEmpty() && !value.isEmpty()) {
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
