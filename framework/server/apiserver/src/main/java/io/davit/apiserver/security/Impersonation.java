package io.davit.apiserver.security;

import io.davit.apiserver.local.LocalRequest;
import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Refusal;
import io.davit.rbac.User;
import io.davit.registry.request.Caller;
import io.netty.util.AsciiString;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Authorizes and applies the {@code Impersonate-} headers of a request.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/user-impersonation/">User Impersonation</a>
 */
final class Impersonation {

    private static final String HEADER_PREFIX = "Impersonate-";
    private static final String EXTRA_PREFIX = "extra-";
    private static final String AUTHENTICATION_GROUP = "authentication.k8s.io";
    private static final String SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";
    private static final String ASSOCIATED_NODE_MODE = "associated-node";
    private static final String NODE_NAME_EXTRA_KEY = "authentication.kubernetes.io/node-name";
    private static final String MASTERS_GROUP = "system:masters";
    private static final String ANONYMOUS_USER = "system:anonymous";
    private static final String AUTHENTICATED_GROUP = "system:authenticated";
    private static final String UNAUTHENTICATED_GROUP = "system:unauthenticated";

    private final Authorizer authorizer;

    Impersonation(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    /** Returns the impersonated user, or the authenticated user if there are no impersonation headers. */
    Caller resolveCaller(Caller requester, ServerHttpRequest request, Action action) {
        return hasImpersonationHeaders(request) ? impersonate(requester, request.getHeaders(), action) : requester;
    }

    /** Inspects Netty's headers directly if possible, because Spring copies all names to list them. */
    private static boolean hasImpersonationHeaders(ServerHttpRequest request) {
        if (request instanceof LocalRequest) {
            return request.getHeaders().headerNames().stream().anyMatch(Impersonation::isImpersonationHeader);
        }
        HttpServerRequest netty = ServerHttpRequestDecorator.getNativeRequest(request);
        for (var headers = netty.requestHeaders().iteratorCharSequence(); headers.hasNext(); ) {
            if (isImpersonationHeader(headers.next().getKey())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isImpersonationHeader(CharSequence header) {
        return AsciiString.regionMatchesAscii(header, true, 0, HEADER_PREFIX, 0, HEADER_PREFIX.length());
    }

    private Caller impersonate(Caller requester, HttpHeaders headers, Action action) {
        Caller target = readRequestedUser(headers);
        if (target.name().isEmpty()) {
            if (target.uid().isEmpty()
                    && target.groups().isEmpty()
                    && target.extra().isEmpty()) {
                return requester;
            }
            throw ApiException.badRequest("requested " + formatUser(target) + " without impersonating a user name");
        }
        return withImpliedGroups(authorize(requester, target, action));
    }

    private static Caller readRequestedUser(HttpHeaders headers) {
        String name = "";
        String uid = "";
        List<String> groups = new ArrayList<>();
        Map<String, List<String>> extra = new TreeMap<>();
        for (String header : headers.headerNames()) {
            String lower = header.toLowerCase(Locale.ROOT);
            List<String> values = headers.getOrEmpty(header);
            if (!isImpersonationHeader(header) || values.isEmpty()) {
                continue;
            }
            String suffix = lower.substring(HEADER_PREFIX.length());
            switch (suffix) {
                case "user" -> name = values.getFirst();
                case "uid" -> uid = values.getFirst();
                case "group" -> groups.addAll(values);
                default -> {
                    if (suffix.startsWith(EXTRA_PREFIX)) {
                        extra.computeIfAbsent(
                                        unescapeExtraKey(suffix.substring(EXTRA_PREFIX.length())),
                                        key -> new ArrayList<>())
                                .addAll(values);
                    }
                }
            }
        }
        return new Caller(name, uid, groups, extra);
    }

    /** Unescapes an extra key, which may contain characters that are not allowed in header names. */
    private static String unescapeExtraKey(String key) {
        try {
            return URLDecoder.decode(key.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEscaped) {
            return key;
        }
    }

    /**
     * Returns the identity to impersonate. The verb {@code impersonate} on each of its attributes allows every request; constrained
     * impersonation (KEP-5284) allows single ones. A denial is about the constrained mode, unless none applies or the caller may
     * impersonate the user name and lacks only another attribute.
     */
    private Caller authorize(Caller requester, Caller target, Action action) {
        List<Action> attributes = impersonateAttributeActions(target, "", "impersonate");
        Denial reported = findFirstDenial(requester, attributes);
        if (reported == null) {
            return target;
        }
        for (String mode : applicableConstrainedModes(requester, target)) {
            Denial denial = findFirstDenial(requester, constrainedModeActions(mode, target, action));
            if (denial == null) {
                rejectSystemMasters(target);
                return isNode(target.name()) ? Caller.of(target.name(), "system:nodes") : target;
            }
            if (reported.action().equals(attributes.getFirst())) {
                reported = denial;
            }
        }
        throw Refusal.of(requester, reported.action(), reported.decision());
    }

    private record Denial(Action action, Decision.Deny decision) {}

    private @Nullable Denial findFirstDenial(Caller requester, List<Action> actions) {
        for (Action action : actions) {
            if (authorizer.decide(requester, action) instanceof Decision.Deny denied) {
                return new Denial(action, denied);
            }
        }
        return null;
    }

    /** The constrained modes that apply. Those for nodes and service accounts allow nothing but the user name. */
    private static List<String> applicableConstrainedModes(Caller requester, Caller target) {
        if (!isNode(target.name()) && !isServiceAccount(target.name())) {
            return List.of("user-info");
        }
        if (!target.uid().isEmpty()
                || !target.groups().isEmpty()
                || !target.extra().isEmpty()) {
            return List.of();
        }
        if (isServiceAccount(target.name())) {
            return List.of("serviceaccount");
        }
        boolean associated = isServiceAccount(requester.name())
                && List.of(target.name().substring(User.NODE.length()))
                        .equals(requester.extra().get(NODE_NAME_EXTRA_KEY));
        return associated ? List.of(ASSOCIATED_NODE_MODE, "arbitrary-node") : List.of("arbitrary-node");
    }

    private static List<Action> constrainedModeActions(String mode, Caller target, Action action) {
        List<Action> required = new ArrayList<>();
        required.add(action.withVerb("impersonate-on:" + mode + ":" + action.verb()));
        String verb = "impersonate:" + mode;
        required.addAll(
                mode.equals(ASSOCIATED_NODE_MODE)
                        ? List.of(new Action.OnResource(verb, AUTHENTICATION_GROUP, "nodes", "", "", "*"))
                        : impersonateAttributeActions(target, AUTHENTICATION_GROUP, verb));
        return required;
    }

    private static void rejectSystemMasters(Caller target) {
        if (target.groups().contains(MASTERS_GROUP)) {
            throw ApiException.forbidden(
                    new GroupResource(AUTHENTICATION_GROUP, "groups"),
                    MASTERS_GROUP,
                    "impersonating the system:masters group is not allowed");
        }
    }

    private static boolean isNode(String name) {
        return name.startsWith(User.NODE)
                && Names.dns1123Subdomain(name.substring(User.NODE.length())).isEmpty();
    }

    private static boolean isServiceAccount(String name) {
        String[] parts = name.split(":", -1);
        return name.startsWith(SERVICE_ACCOUNT_PREFIX)
                && parts.length == 4
                && Names.dns1123Label(parts[2]).isEmpty()
                && Names.dns1123Subdomain(parts[3]).isEmpty();
    }

    /** Returns one action to authorize for each attribute of the impersonated identity. */
    private static List<Action> impersonateAttributeActions(Caller target, String group, String verb) {
        List<Action> parts = new ArrayList<>();
        parts.add(impersonateUserAction(target.name(), group, verb));
        if (!target.uid().isEmpty()) {
            parts.add(new Action.OnResource(verb, AUTHENTICATION_GROUP, "uids", "", "", target.uid()));
        }
        target.groups().forEach(each -> parts.add(new Action.OnResource(verb, group, "groups", "", "", each)));
        target.extra()
                .forEach((key, values) -> values.forEach(value ->
                        parts.add(new Action.OnResource(verb, AUTHENTICATION_GROUP, "userextras", key, "", value))));
        return parts;
    }

    private static Action impersonateUserAction(String name, String group, String verb) {
        String[] account = name.split(":", 4);
        if (isServiceAccount(name)) {
            return new Action.OnResource(verb, group, "serviceaccounts", "", account[2], account[3]);
        }
        return isNode(name) && group.equals(AUTHENTICATION_GROUP)
                ? new Action.OnResource(verb, group, "nodes", "", "", name.substring(User.NODE.length()))
                : new Action.OnResource(verb, group, "users", "", "", name);
    }

    /** Adds the groups that the user name implies. */
    private static Caller withImpliedGroups(Caller target) {
        List<String> groups = new ArrayList<>(target.groups());
        String[] account = target.name().split(":", 4);
        if (groups.isEmpty() && isServiceAccount(target.name())) {
            groups.addAll(Caller.serviceAccount(account[2], account[3]).groups());
        }
        boolean anonymous = target.name().equals(ANONYMOUS_USER);
        if (!groups.contains(UNAUTHENTICATED_GROUP) && (anonymous || !groups.contains(AUTHENTICATED_GROUP))) {
            groups.add(anonymous ? UNAUTHENTICATED_GROUP : AUTHENTICATED_GROUP);
        }
        return new Caller(target.name(), target.uid(), groups, target.extra());
    }

    /** Formats the user as Go does, to match upstream's error message. */
    private static String formatUser(Caller target) {
        String groups = target.groups().isEmpty() ? "(nil)" : formatList(target.groups());
        String extra = target.extra().isEmpty()
                ? "(nil)"
                : new TreeMap<>(target.extra())
                        .entrySet().stream()
                                .map(each -> Json.quote(each.getKey()) + ":[]string" + formatList(each.getValue()))
                                .collect(Collectors.joining(", ", "{", "}"));
        return "&user.DefaultInfo{Name:\"\", UID:" + Json.quote(target.uid()) + ", Groups:[]string" + groups
                + ", Extra:map[string][]string" + extra + "}";
    }

    private static String formatList(List<String> values) {
        return values.stream().map(Json::quote).collect(Collectors.joining(", ", "{", "}"));
    }
}
