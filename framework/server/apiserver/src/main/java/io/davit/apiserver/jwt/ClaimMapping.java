package io.davit.apiserver.jwt;

import io.davit.cel.Budget;
import io.davit.model.configuration.Section;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Maps claims to one user attribute, either from a single claim with a prefix or with an expression.
 *
 * @param claim empty if an expression is used or nothing is mapped
 */
record ClaimMapping(String claim, String prefix, @Nullable AuthenticationExpression expression) {

    private static final String EMAIL_CLAIM = "email";
    private static final String EMAIL_VERIFIED_CLAIM = "email_verified";

    /**
     * @param prefixed whether a claim requires a prefix, which may be empty
     */
    static ClaimMapping read(Section section, boolean prefixed) {
        String claim = section.text("claim");
        String source = section.text("expression");
        String prefix = prefixed ? section.textOrNull("prefix") : "";
        section.end();
        if (!claim.isEmpty() && !source.isEmpty()) {
            section.errors().invalid(section.path(), "", "claim and expression can't both be set");
        }
        if (!claim.isEmpty() && prefix == null) {
            section.errors()
                    .required(section.at("prefix"), "prefix is required when claim is set; use \"\" for no prefix");
        }
        if (!source.isEmpty() && prefixed && prefix != null) {
            section.errors().invalid(section.at("prefix"), prefix, "prefix can't be set when expression is set");
        }
        AuthenticationExpression expression = source.isEmpty()
                ? null
                : AuthenticationExpression.compileMapping(source, section.at("expression"), section.errors());
        return new ClaimMapping(claim, prefix == null ? "" : prefix, expression);
    }

    String mapToString(JsonNode claims, Budget budget) {
        if (expression != null) {
            return expression.evaluateString(claims, budget);
        }
        if (claim.isEmpty()) {
            return "";
        }
        if (claim.equals(EMAIL_CLAIM)
                && claims.has(EMAIL_VERIFIED_CLAIM)
                && !claims.path(EMAIL_VERIFIED_CLAIM).asBoolean(false)) {
            throw new InvalidTokenException("the email address is not verified");
        }
        String text = Claims.readString(claims, claim);
        return text.isEmpty() ? "" : prefix + text;
    }

    List<String> mapToStrings(JsonNode claims, Budget budget) {
        return expression != null
                ? expression.evaluateStrings(claims, budget)
                : Claims.readStrings(claims.path(claim), "the claim " + claim).stream()
                        .map(each -> prefix + each)
                        .toList();
    }
}
