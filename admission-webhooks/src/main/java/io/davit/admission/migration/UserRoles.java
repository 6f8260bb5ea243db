package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.List;
import java.util.stream.Stream;

/** Finds the roles that are bound to the user of a request. As in Kyverno, a RoleBinding in any namespace counts. */
final class UserRoles {

    private static final String SUBJECT_MATCHES_USER_EXPR =
            "binding.?subjects.orValue([]).exists(subject, subject.kind == 'Group'"
                    + " ? subject.name in request.userInfo.?groups.orValue([])"
                    + " : request.userInfo.username == (subject.kind == 'User' ? subject.name : 'system:serviceaccount:'"
                    + " + subject.?namespace.orValue(binding.metadata.?namespace.orValue('')) + ':' + subject.name))";

    private UserRoles() {}

    /** Returns {@code roles}, whose elements have the form {@code NAMESPACE:NAME}, or {@code clusterRoles}. */
    static CelValue declareVariable(String name, PolicyDraft draft, KindResolver kinds) {
        boolean namespaced = name.equals("roles");
        String bindings =
                Cel.concat((namespaced ? Stream.of("rolebindings") : Stream.of("rolebindings", "clusterrolebindings"))
                        .map(each -> new ObjectLookup(
                                        draft,
                                        kinds.lookupResource("rbac.authorization.k8s.io/v1", each),
                                        CelValue.constant(""))
                                .list()
                                .cel())
                        .toList());
        String roles = Cel.call(
                bindings,
                "map",
                "binding",
                Cel.all(
                        Cel.in("binding.roleRef.kind", List.of(namespaced ? "Role" : "ClusterRole")),
                        SUBJECT_MATCHES_USER_EXPR),
                (namespaced ? "binding.metadata.namespace + ':' + " : "") + "binding.roleRef.name");
        return CelValue.of(draft.variables().declare(name, roles), JsonShape.listOf(JsonShape.of(Kind.STRING)));
    }
}
