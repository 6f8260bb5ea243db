package io.davit.apiserver.flowcontrol;

import io.davit.apiserver.request.RequestInfo;
import io.davit.registry.request.Caller;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A parsed FlowSchema, which assigns matching requests to a priority level.
 *
 * @param priorityLevel the name of the priority level
 * @param matchingPrecedence the matching precedence; the lowest value wins
 * @param distinguisherMethod the distinguisher method; empty if all requests form one flow
 */
record FlowSchema(
        String name,
        String uid,
        String priorityLevel,
        int matchingPrecedence,
        String distinguisherMethod,
        List<Rule> rules) {

    static final Comparator<FlowSchema> PRECEDENCE_ORDER =
            Comparator.comparingInt(FlowSchema::matchingPrecedence).thenComparing(FlowSchema::name);

    private static final String WILDCARD = "*";

    static FlowSchema of(ObjectNode object) {
        JsonNode spec = object.path("spec");
        return new FlowSchema(
                stringField(object.path("metadata"), "name"),
                stringField(object.path("metadata"), "uid"),
                stringField(spec.path("priorityLevelConfiguration"), "name"),
                spec.path("matchingPrecedence").asInt(1000),
                stringField(spec.path("distinguisherMethod"), "type"),
                arrayElements(spec, "rules").map(Rule::of).toList());
    }

    boolean matches(Caller caller, RequestInfo request) {
        for (Rule rule : rules) {
            if (rule.matches(caller, request)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the flow distinguisher of a request. */
    String flowDistinguisher(Caller caller, RequestInfo request) {
        return switch (distinguisherMethod) {
            case "ByUser" -> caller.name();
            case "ByNamespace" -> request.namespace();
            default -> "";
        };
    }

    /** A set of subjects and the requests that they match. */
    record Rule(List<Subject> subjects, List<ResourceRule> resourceRules, List<NonResourceRule> nonResourceRules) {

        static Rule of(JsonNode rule) {
            return new Rule(
                    arrayElements(rule, "subjects").map(Subject::of).toList(),
                    arrayElements(rule, "resourceRules").map(ResourceRule::of).toList(),
                    arrayElements(rule, "nonResourceRules")
                            .map(NonResourceRule::of)
                            .toList());
        }

        boolean matches(Caller caller, RequestInfo request) {
            return anyMatch(subjects, each -> each.matches(caller))
                    && (request.resourceRequest()
                            ? anyMatch(resourceRules, each -> each.matchesRequest(request))
                            : anyMatch(nonResourceRules, each -> each.matchesRequest(request)));
        }
    }

    /**
     * @param name a user or group name, or a service account's full user name, which may end with {@code *}
     */
    private record Subject(boolean isGroup, String name) {

        static Subject of(JsonNode subject) {
            return switch (stringField(subject, "kind")) {
                case "Group" -> new Subject(true, stringField(subject.path("group"), "name"));
                case "ServiceAccount" -> {
                    JsonNode account = subject.path("serviceAccount");
                    yield new Subject(
                            false,
                            "system:serviceaccount:" + stringField(account, "namespace") + ":"
                                    + stringField(account, "name"));
                }
                default -> new Subject(false, stringField(subject.path("user"), "name"));
            };
        }

        boolean matches(Caller caller) {
            if (isGroup) {
                return name.equals(WILDCARD) || caller.groups().contains(name);
            }
            return name.endsWith(WILDCARD)
                    ? caller.name().startsWith(name.substring(0, name.length() - 1))
                    : name.equals(caller.name());
        }
    }

    private record ResourceRule(
            List<String> verbs,
            List<String> apiGroups,
            List<String> resources,
            boolean clusterScope,
            List<String> namespaces) {

        static ResourceRule of(JsonNode rule) {
            return new ResourceRule(
                    stringListField(rule, "verbs"),
                    stringListField(rule, "apiGroups"),
                    stringListField(rule, "resources"),
                    rule.path("clusterScope").asBoolean(false),
                    stringListField(rule, "namespaces"));
        }

        boolean matchesRequest(RequestInfo request) {
            String subresource = request.subresource();
            return containsOrWildcard(verbs, request.verb())
                    && containsOrWildcard(apiGroups, request.group())
                    && containsOrWildcard(
                            resources,
                            subresource.isEmpty() ? request.resource() : request.resource() + "/" + subresource)
                    && (request.namespace().isEmpty()
                            ? clusterScope
                            : containsOrWildcard(namespaces, request.namespace()));
        }
    }

    private record NonResourceRule(List<String> verbs, List<String> nonResourceUrls) {

        static NonResourceRule of(JsonNode rule) {
            return new NonResourceRule(stringListField(rule, "verbs"), stringListField(rule, "nonResourceURLs"));
        }

        boolean matchesRequest(RequestInfo request) {
            return containsOrWildcard(verbs, request.verb())
                    && anyMatch(nonResourceUrls, each -> matches(each, request.path()));
        }

        private static boolean matches(String rule, String path) {
            return rule.endsWith(WILDCARD) ? path.startsWith(rule.substring(0, rule.length() - 1)) : rule.equals(path);
        }
    }

    /** Avoids a stream, because this runs for every request. */
    private static <T> boolean anyMatch(List<T> all, Predicate<T> predicate) {
        for (T each : all) {
            if (predicate.test(each)) {
                return true;
            }
        }
        return false;
    }

    private static boolean containsOrWildcard(List<String> rule, String value) {
        return rule.contains(WILDCARD) || rule.contains(value);
    }

    private static Stream<JsonNode> arrayElements(JsonNode node, String field) {
        return node.path(field).valueStream();
    }

    private static List<String> stringListField(JsonNode node, String field) {
        return arrayElements(node, field).map(each -> each.asString("")).toList();
    }

    private static String stringField(JsonNode node, String field) {
        return node.path(field).asString("");
    }
}
