package io.davit.registry.rbac;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Binding;
import io.davit.rbac.RoleAuthorizer;
import io.davit.rbac.RoleRef;
import io.davit.rbac.Rule;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.request.Caller;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prevents privilege escalation: users can only grant or bind permissions that they hold, unless they have the {@code
 * escalate} or {@code bind} verb. It runs after all mutating plugins, so it checks the final object.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping">Privilege
 *     escalation prevention</a>
 */
public final class EscalationPrevention implements AdmissionPlugin {

    private static final String RBAC_API_GROUP = "rbac.authorization.k8s.io";

    /** The metadata fields that the garbage collector must be able to change in any role. */
    private static final List<String> GC_FIELDS = List.of("ownerReferences", "finalizers", "managedFields");

    private static final List<Rule> FULL_AUTHORITY_RULES = List.of(
            new Rule(List.of("*"), List.of("*"), List.of("*"), List.of(), List.of()),
            new Rule(List.of("*"), List.of(), List.of(), List.of(), List.of("*")));

    private final Authorizer authorizer;
    private final StoredRbacAuthorizer rbacAuthorizer;

    public EscalationPrevention(Authorizer authorizer, StoredRbacAuthorizer rbacAuthorizer) {
        this.authorizer = authorizer;
        this.rbacAuthorizer = rbacAuthorizer;
    }

    @Override
    public String name() {
        return "NoEscalation";
    }

    @Override
    public boolean isOptional() {
        return false;
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode object = attributes.object();
        GroupResource resource = attributes.target().groupResource();
        if (object == null
                || !resource.group().equals(RBAC_API_GROUP)
                || RoleAuthorizer.isAdministrator(attributes.caller())
                || changesOnlyGcFields(object, attributes.old())) {
            return;
        }
        if (resource.resource().endsWith("bindings")) {
            checkBinding(attributes, object);
        } else {
            checkRole(attributes, object);
        }
    }

    private void checkRole(Attributes attributes, ObjectNode role) {
        GroupResource resource = attributes.target().groupResource();
        // as for any create, rules cannot match a new role by name
        String name = attributes.operation() == Operation.CREATE ? "" : attributes.name();
        if (isAuthorized(attributes, "escalate", resource.resource(), name)) {
            return;
        }
        confirmNoEscalation(attributes, role, Rule.all(role.path("rules")));
        boolean aggregates = hasAggregationRule(role) || hasAggregationRule(attributes.old());
        if (aggregates && !escalationMessage(attributes, FULL_AUTHORITY_RULES).isEmpty()) {
            throw forbidden(attributes, role, "must have cluster-admin privileges to use the aggregationRule");
        }
    }

    private static boolean hasAggregationRule(@Nullable ObjectNode role) {
        return role != null && role.path("aggregationRule").isObject();
    }

    private void checkBinding(Attributes attributes, ObjectNode binding) {
        RoleRef role = Binding.roleOf(binding);
        if (isAuthorized(attributes, "bind", role.namespace().isEmpty() ? "clusterroles" : "roles", role.name())) {
            return;
        }
        List<Rule> rules = rbacAuthorizer.currentAuthorizer().rules(role);
        if (rules == null) {
            throw ApiException.notFound(attributes.target().groupResource(), role.name());
        }
        confirmNoEscalation(attributes, binding, rules);
    }

    private void confirmNoEscalation(Attributes attributes, ObjectNode object, List<Rule> rules) {
        String rejection = escalationMessage(attributes, rules);
        if (!rejection.isEmpty()) {
            throw forbidden(attributes, object, rejection);
        }
    }

    private String escalationMessage(Attributes attributes, List<Rule> rules) {
        Caller caller = attributes.caller();
        return authorizer.rights(caller, attributes.target().namespace()).refusalToGrant(caller, rules);
    }

    private boolean isAuthorized(Attributes attributes, String verb, String resource, String name) {
        return authorizer
                .decide(
                        attributes.caller(),
                        new Action.OnResource(
                                verb,
                                RBAC_API_GROUP,
                                resource,
                                "",
                                attributes.target().namespace(),
                                name))
                .allowed();
    }

    private static ApiException forbidden(Attributes attributes, ObjectNode object, String reason) {
        return ApiException.forbidden(
                attributes.target().groupResource(), Meta.of(object).name(), reason);
    }

    private static boolean changesOnlyGcFields(ObjectNode object, @Nullable ObjectNode old) {
        return old != null && Json.same(withoutGcFields(object), withoutGcFields(old));
    }

    private static ObjectNode withoutGcFields(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        JsonNode metadata = copy.path("metadata");
        if (metadata instanceof ObjectNode fields) {
            fields.remove(GC_FIELDS);
        }
        return copy;
    }
}
