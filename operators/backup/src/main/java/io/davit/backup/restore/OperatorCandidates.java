package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.WorkloadResources;
import io.davit.repository.run.RunReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the workloads of a run that may be a database's operator, by the roles of their ServiceAccounts. */
final class OperatorCandidates {

    private static final String RBAC_GROUP = "rbac.authorization.k8s.io";

    /** The rules of each role, by {@code namespace/name}. The namespace of a ClusterRole is empty. */
    private final Map<String, JsonNode> rulesByRole = new HashMap<>();

    private final Map<String, Set<String>> rolesByAccount = new HashMap<>();
    private final Map<ObjectPath, String> accountsByWorkload = new LinkedHashMap<>();

    private OperatorCandidates() {}

    static OperatorCandidates of(RunReader run) {
        OperatorCandidates candidates = new OperatorCandidates();
        RunContents.forEachObject(
                run,
                path -> path.group().equals(RBAC_GROUP) || WorkloadResources.isServer(path.resource()),
                candidates::add);
        return candidates;
    }

    private void add(ObjectPath path, JsonNode object) {
        String namespace = Objects.toString(path.namespace(), "");
        if (object.has("roleRef")) {
            String role = (object.at("/roleRef/kind").asText().equals("Role") ? namespace : "") + "/"
                    + object.at("/roleRef/name").asText();
            object.path("subjects")
                    .forEach(subject -> rolesByAccount
                            .computeIfAbsent(
                                    subject.path("namespace").asText(namespace) + "/"
                                            + subject.path("name").asText(),
                                    _ -> new HashSet<>())
                            .add(role));
        } else if (path.group().equals(RBAC_GROUP)) {
            rulesByRole.put(namespace + "/" + path.name(), object.path("rules"));
        } else if (!WorkloadResources.hasBuiltInOwner(object) && !Databases.isInfrastructure(path, object)) {
            accountsByWorkload.put(path, accountOf(path, object));
        }
    }

    /** Returns the workloads with a role that names the API group of one of these objects, and covers its resource. */
    List<String> withAccessTo(List<ObjectPath> owners) {
        return matching(account -> rolesByAccount.getOrDefault(account, Set.of()).stream()
                .flatMap(role -> Stream.ofNullable(rulesByRole.get(role)))
                .flatMap(JsonNode::valueStream)
                .anyMatch(rule -> owners.stream()
                        .anyMatch(owner -> lists(rule, "apiGroups", owner.group())
                                && (lists(rule, "resources", owner.plural()) || lists(rule, "resources", "*")))));
    }

    /** Returns the workloads that may use the API at all. A run of namespaces lacks the ClusterRoleBindings. */
    List<String> withAnyAccess() {
        return matching(account -> rolesByAccount.containsKey(account) || !account.endsWith("/default"));
    }

    boolean hasRole(ObjectPath path, JsonNode workload) {
        return rolesByAccount.containsKey(accountOf(path, workload));
    }

    private List<String> matching(Predicate<String> account) {
        return accountsByWorkload.entrySet().stream()
                .filter(each -> account.test(each.getValue()))
                .map(each -> each.getKey().toString())
                .toList();
    }

    private static String accountOf(ObjectPath path, JsonNode workload) {
        return path.namespace() + "/"
                + workload.path("spec").findPath("serviceAccountName").asText("default");
    }

    private static boolean lists(JsonNode rule, String field, String value) {
        return rule.path(field).valueStream().anyMatch(each -> each.asText().equals(value));
    }
}
