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

    private static final String PREFIX = "Impersonate-";
    private static final String EXTRA = "extra-";
    private static final String AUTHENTICATION = "authentication.k8s.io";
    private static final String ACCOUNT = "system:serviceaccount:";
    private static final String ASSOCIATED_NODE = "associated-node";
    private static final String NODE_NAME = "authentication.kubernetes.io/node-name";
    private static final String MASTERS = "system:masters";
    private static final String ANONYMOUS = "system:anonymous";
    private static final String AUTHENTICATED = "system:authenticated";
    private static final String UNAUTHENTICATED = "system:unauthenticated";

    private final Authorizer authorizer;

    Impersonation(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    /** Returns the impersonated user, or the authenticated user if there are no impersonation headers. */
    Caller caller(Caller known, ServerHttpRequest request, Action action) {
        return isAsked(request) ? wanted(known, request.getHeaders(), action) : known;
    }

    /** Inspects Netty's headers directly if possible, because Spring copies all names to list them. */
    private static boolean isAsked(ServerHttpRequest request) {
        if (request instanceof LocalRequest) {
            return request.getHeaders().headerNames().stream().anyMatch(Impersonation::hasPrefix);
        }
        HttpServerRequest netty = ServerHttpRequestDecorator.getNativeRequest(request);
        for (var headers = netty.requestHeaders().iteratorCharSequence(); headers.hasNext(); ) {
            if (hasPrefix(headers.next().getKey())) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasPrefix(CharSequence header) {
        return AsciiString.regionMatchesAscii(header, true, 0, PREFIX, 0, PREFIX.length());
    }

    private Caller wanted(Caller known, HttpHeaders headers, Action action) {
        Caller wanted = read(headers);
        if (wanted.name().isEmpty()) {
            if (wanted.uid().isEmpty()
                    && wanted.groups().isEmpty()
                    && wanted.extra().isEmpty()) {
                return known;
            }
            throw ApiException.badRequest("requested " + shown(wanted) + " without impersonating a user name");
        }
        return complete(authorize(known, wanted, action));
    }

    private static Caller read(HttpHeaders headers) {
        String name = "";
        String uid = "";
        List<String> groups = new ArrayList<>();
        Map<String, List<String>> extra = new TreeMap<>();
        for (String header : headers.headerNames()) {
            String lower = header.toLowerCase(Locale.ROOT);
            List<String> values = headers.getOrEmpty(header);
            if (!hasPrefix(header) || values.isEmpty()) {
                continue;
            }
            String what = lower.substring(PREFIX.length());
            switch (what) {
                case "user" -> name = values.getFirst();
                case "uid" -> uid = values.getFirst();
                case "group" -> groups.addAll(values);
                default -> {
                    if (what.startsWith(EXTRA)) {
                        extra.computeIfAbsent(unescaped(what.substring(EXTRA.length())), key -> new ArrayList<>())
                                .addAll(values);
                    }
                }
            }
        }
        return new Caller(name, uid, groups, extra);
    }

    /** Unescapes an extra key, which may contain characters that are not allowed in header names. */
    private static String unescaped(String key) {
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
    private Caller authorize(Caller known, Caller wanted, Action action) {
        List<Action> attributes = parts(wanted, "", "impersonate");
        Denial reported = firstDenial(known, attributes);
        if (reported == null) {
            return wanted;
        }
        for (String mode : modes(known, wanted)) {
            Denial denial = firstDenial(known, constrained(mode, wanted, action));
            if (denial == null) {
                requireUnprivileged(wanted);
                return isNode(wanted.name()) ? Caller.of(wanted.name(), "system:nodes") : wanted;
            }
            if (reported.action().equals(attributes.getFirst())) {
                reported = denial;
            }
        }
        throw Refusal.of(known, reported.action(), reported.decision());
    }

    private record Denial(Action action, Decision.Deny decision) {}

    private @Nullable Denial firstDenial(Caller known, List<Action> actions) {
        for (Action action : actions) {
            if (authorizer.decide(known, action) instanceof Decision.Deny denied) {
                return new Denial(action, denied);
            }
        }
        return null;
    }

    /** The constrained modes that apply. Those for nodes and service accounts allow nothing but the user name. */
    private static List<String> modes(Caller known, Caller wanted) {
        if (!isNode(wanted.name()) && !isServiceAccount(wanted.name())) {
            return List.of("user-info");
        }
        if (!wanted.uid().isEmpty()
                || !wanted.groups().isEmpty()
                || !wanted.extra().isEmpty()) {
            return List.of();
        }
        if (isServiceAccount(wanted.name())) {
            return List.of("serviceaccount");
        }
        boolean associated = isServiceAccount(known.name())
                && List.of(wanted.name().substring(User.NODE.length()))
                        .equals(known.extra().get(NODE_NAME));
        return associated ? List.of(ASSOCIATED_NODE, "arbitrary-node") : List.of("arbitrary-node");
    }

    private static List<Action> constrained(String mode, Caller wanted, Action action) {
        List<Action> needed = new ArrayList<>();
        needed.add(action.withVerb("impersonate-on:" + mode + ":" + action.verb()));
        String verb = "impersonate:" + mode;
        needed.addAll(
                mode.equals(ASSOCIATED_NODE)
                        ? List.of(new Action.OnResource(verb, AUTHENTICATION, "nodes", "", "", "*"))
                        : parts(wanted, AUTHENTICATION, verb));
        return needed;
    }

    private static void requireUnprivileged(Caller wanted) {
        if (wanted.groups().contains(MASTERS)) {
            throw ApiException.forbidden(
                    new GroupResource(AUTHENTICATION, "groups"),
                    MASTERS,
                    "impersonating the system:masters group is not allowed");
        }
    }

    private static boolean isNode(String name) {
        return name.startsWith(User.NODE)
                && Names.dns1123Subdomain(name.substring(User.NODE.length())).isEmpty();
    }

    private static boolean isServiceAccount(String name) {
        String[] parts = name.split(":", -1);
        return name.startsWith(ACCOUNT)
                && parts.length == 4
                && Names.dns1123Label(parts[2]).isEmpty()
                && Names.dns1123Subdomain(parts[3]).isEmpty();
    }

    /** Returns one action to authorize for each attribute of the impersonated identity. */
    private static List<Action> parts(Caller wanted, String group, String verb) {
        List<Action> parts = new ArrayList<>();
        parts.add(named(wanted.name(), group, verb));
        if (!wanted.uid().isEmpty()) {
            parts.add(new Action.OnResource(verb, AUTHENTICATION, "uids", "", "", wanted.uid()));
        }
        wanted.groups().forEach(each -> parts.add(new Action.OnResource(verb, group, "groups", "", "", each)));
        wanted.extra()
                .forEach((key, values) -> values.forEach(
                        value -> parts.add(new Action.OnResource(verb, AUTHENTICATION, "userextras", key, "", value))));
        return parts;
    }

    private static Action named(String name, String group, String verb) {
        String[] account = name.split(":", 4);
        if (isServiceAccount(name)) {
            return new Action.OnResource(verb, group, "serviceaccounts", "", account[2], account[3]);
        }
        return isNode(name) && group.equals(AUTHENTICATION)
                ? new Action.OnResource(verb, group, "nodes", "", "", name.substring(User.NODE.length()))
                : new Action.OnResource(verb, group, "users", "", "", name);
    }

    /** Adds the groups that the user name implies. */
    private static Caller complete(Caller wanted) {
        List<String> groups = new ArrayList<>(wanted.groups());
        String[] account = wanted.name().split(":", 4);
        if (groups.isEmpty() && isServiceAccount(wanted.name())) {
            groups.addAll(Caller.serviceAccount(account[2], account[3]).groups());
        }
        boolean anonymous = wanted.name().equals(ANONYMOUS);
        if (!groups.contains(UNAUTHENTICATED) && (anonymous || !groups.contains(AUTHENTICATED))) {
            groups.add(anonymous ? UNAUTHENTICATED : AUTHENTICATED);
        }
        return new Caller(wanted.name(), wanted.uid(), groups, wanted.extra());
    }

    /** Formats the user as Go does, to match upstream's error message. */
    private static String shown(Caller wanted) {
        String groups = wanted.groups().isEmpty() ? "(nil)" : list(wanted.groups());
        String extra = wanted.extra().isEmpty()
                ? "(nil)"
                : new TreeMap<>(wanted.extra())
                        .entrySet().stream()
                                .map(each -> Json.quote(each.getKey()) + ":[]string" + list(each.getValue()))
                                .collect(Collectors.joining(", ", "{", "}"));
        return "&user.DefaultInfo{Name:\"\", UID:" + Json.quote(wanted.uid()) + ", Groups:[]string" + groups
                + ", Extra:map[string][]string" + extra + "}";
    }

    private static String list(List<String> values) {
        return values.stream().map(Json::quote).collect(Collectors.joining(", ", "{", "}"));
    }
}
