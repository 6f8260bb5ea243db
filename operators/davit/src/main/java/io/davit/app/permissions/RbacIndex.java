package io.davit.app.permissions;

import io.davit.rbac.Binding;
import io.davit.rbac.RoleRef;
import io.davit.rbac.Rule;
import io.davit.rbac.Subject;
import io.davit.rbac.usage.HeldRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An index of roles and bindings that resolves the rules granted to a service account. */
final class RbacIndex {

    private final Map<RoleRef, List<RuleWithLocation>> roles = new HashMap<>();
    private final List<Binding> bindings = new ArrayList<>();

    private record RuleWithLocation(Rule rule, String location) {}

    /**
     * Adds a role or a binding; other objects are ignored.
     *
     * @param locator returns the source location of the rule at an index
     */
    void add(ObjectNode object, IntFunction<String> locator) {
        String kind = object.path("kind").asString("");
        JsonNode metadata = object.path("metadata");
        switch (kind) {
            case "Role", "ClusterRole" -> {
                String namespace =
                        kind.equals("Role") ? metadata.path("namespace").asString("") : "";
                List<RuleWithLocation> rules = new ArrayList<>();
                for (Rule rule : Rule.all(object.path("rules"))) {
                    rules.add(new RuleWithLocation(rule, locator.apply(rules.size())));
                }
                roles.put(new RoleRef(namespace, metadata.path("name").asString("")), rules);
            }
            case "RoleBinding", "ClusterRoleBinding" -> bindings.add(Binding.of(object));
            default -> {
                // charts also contain non-RBAC objects
            }
        }
    }

    /** Returns a service account's rules. Rules granted only through a group have no source. */
    List<HeldRule> rulesFor(ServiceAccount account) {
        List<HeldRule> held = new ArrayList<>();
        for (Binding binding : bindings) {
            boolean bindsAccount = binding.subjects().stream().anyMatch(account::matches);
            if (bindsAccount || binding.subjects().stream().anyMatch(account::isMemberOf)) {
                roles.getOrDefault(binding.role(), List.of())
                        .forEach(each -> held.add(
                                new HeldRule(each.rule(), binding.namespace(), bindsAccount ? each.location() : "")));
            }
        }
        return held;
    }

    /** Returns the service accounts that are bound directly, as {@code NAMESPACE/NAME}. */
    Set<String> serviceAccounts() {
        return bindings.stream()
                .flatMap(binding -> binding.subjects().stream())
                .filter(Subject.ServiceAccount.class::isInstance)
                .map(Subject.ServiceAccount.class::cast)
                .map(each -> each.namespace() + "/" + each.name())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
