package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces the calls of Kyverno's own CEL libraries, and leaves the rest of an expression as its author wrote it.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cel-libraries/">CEL Libraries</a>
 */
final class KyvernoLibraryRewriter {

    private static final Pattern CALL_PATTERN = Pattern.compile(
            "(?<![\\w.])((?:resource|image|http|globalContext)\\s*\\.[A-Z]\\w+|parseServiceAccount|parseImageReference|image)\\s*\\(");
    private static final Pattern IMAGE_METHOD_PATTERN =
            Pattern.compile("\\.(?:" + ImageReferenceExpressions.METHOD_NAMES_REGEX + ")(\\(\\))");
    private static final Pattern MEMBER_PATTERN = Pattern.compile("\\s*\\.(\\w+)(\\(\\))?");
    private static final Pattern STRING_LITERAL_PATTERN = Pattern.compile("(['\"])([\\w./-]*)\\1");

    private final PolicyDraft draft;
    private final KindResolver kindResolver;

    KyvernoLibraryRewriter(PolicyDraft draft, KindResolver kindResolver) {
        this.draft = draft;
        this.kindResolver = kindResolver;
    }

    /** Rewrites all expressions in a spec. */
    void rewrite(JsonNode node) {
        for (String field : List.of("expression", "messageExpression", "valueExpression")) {
            if (node instanceof ObjectNode object && object.path(field).isString()) {
                object.put(field, rewriteExpression(object.path(field).asString()));
            }
        }
        node.forEach(this::rewrite);
    }

    private String rewriteExpression(String source) {
        String text = source;
        // From the end, so that arguments are rewritten first and earlier positions stay valid.
        for (MatchResult call : CALL_PATTERN
                .matcher(CelSyntax.maskStringsAndComments(source))
                .results()
                .toList()
                .reversed()) {
            String tail = text.substring(call.end() - 1);
            int close = CelSyntax.maskNestedContent(tail).indexOf(')');
            if (close > 0) {
                text = text.substring(0, call.start())
                        + rewriteCall(
                                call.group(1).replaceAll("\\s", ""),
                                CelSyntax.split(tail.substring(1, close), ","),
                                tail.substring(close + 1));
            }
        }
        // An image that is stored in a variable or a list has become a map.
        for (MatchResult call : IMAGE_METHOD_PATTERN
                .matcher(CelSyntax.maskStringsAndComments(text))
                .results()
                .toList()
                .reversed()) {
            text = text.substring(0, call.start(1)) + text.substring(call.end());
        }
        return text;
    }

    /** Returns the replacement for a call and the text that follows it. */
    private String rewriteCall(String function, List<String> arguments, String rest) {
        Matcher next = MEMBER_PATTERN.matcher(rest);
        String member = next.lookingAt() ? next.group(1) : "";
        String afterMember = member.isEmpty() ? rest : rest.substring(next.end());
        String first = Cel.parenthesizeIfNeeded(arguments.getFirst());
        return switch (function + "/" + arguments.size()) {
            case "resource.Get/4" ->
                translateLookup(arguments).get(parseArgument(arguments.get(3))).cel() + rest;
            case "resource.List/3" -> {
                CelValue items = translateLookup(arguments).list();
                yield member.equals("items")
                        ? items.dynExpr() + afterMember
                        : CelValue.singleFieldObject("items", items).dynExpr() + rest;
            }
            case "parseServiceAccount/1" ->
                member.matches("Name|Namespace")
                        ? Cel.parenthesize(serviceAccountPartExpr(first, member.equals("Name"))) + afterMember
                        : "{'Name': " + serviceAccountPartExpr(first, true) + ", 'Namespace': "
                                + serviceAccountPartExpr(first, false) + "}" + rest;
            case "image/1", "parseImageReference/1" ->
                ImageReferenceExpressions.translateMethod(first, member)
                        .map(each -> Cel.parenthesizeIfNeeded(each) + afterMember)
                        .orElseGet(() -> ImageReferenceExpressions.partsExpr(first) + rest);
            default ->
                throw new NotConvertibleException(
                        "this call of Kyverno's CEL function " + function + " is not supported");
        };
    }

    private ObjectLookup translateLookup(List<String> arguments) {
        String apiVersion = parseArgument(arguments.get(0)).constantString();
        String resource = parseArgument(arguments.get(1)).constantString();
        if (apiVersion == null || resource == null) {
            throw new NotConvertibleException(
                    "resource.Get and resource.List need a constant API version and resource");
        }
        return new ObjectLookup(
                draft, kindResolver.lookupResource(apiVersion, resource), parseArgument(arguments.get(2)));
    }

    private static CelValue parseArgument(String cel) {
        Matcher string = STRING_LITERAL_PATTERN.matcher(cel);
        return string.matches()
                ? CelValue.constant(string.group(2))
                : CelValue.of(Cel.parenthesizeIfNeeded(cel), Kind.NAME);
    }

    /** Returns the name or the namespace in a service account's user name, and the empty string for other users. */
    static String serviceAccountPartExpr(String user, boolean name) {
        return "%s.matches('^system:serviceaccount:.*:') ? %s.split(':')[%d] : ''".formatted(user, user, name ? 3 : 2);
    }
}
