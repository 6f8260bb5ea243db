package io.davit.cel;

import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructTypeReference;
import io.davit.cel.library.Function;
import io.davit.cel.value.Failure;
import io.davit.cel.value.Opaque;
import io.davit.model.name.Names;
import java.util.List;

/**
 * The CEL functions for authorization checks.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#kubernetes-authorizer-library">Kubernetes
 *     authorizer library</a>
 */
public final class AuthorizerLibrary {

    private static final CelType AUTHORIZER_TYPE = StructTypeReference.create("kubernetes.authorization.Authorizer");
    private static final CelType PATH_CHECK_TYPE = StructTypeReference.create("kubernetes.authorization.PathCheck");
    private static final CelType GROUP_CHECK_TYPE = StructTypeReference.create("kubernetes.authorization.GroupCheck");
    private static final CelType RESOURCE_CHECK_TYPE =
            StructTypeReference.create("kubernetes.authorization.ResourceCheck");
    private static final CelType DECISION_TYPE = StructTypeReference.create("kubernetes.authorization.Decision");

    private record AuthorizerValue(Authorizer authorizer) implements Opaque {
        @Override
        public String typeName() {
            return AUTHORIZER_TYPE.name();
        }
    }

    private record Path(Authorizer authorizer, String path) implements Opaque {
        @Override
        public String typeName() {
            return PATH_CHECK_TYPE.name();
        }
    }

    private record Group(Authorizer authorizer, String group) implements Opaque {
        @Override
        public String typeName() {
            return GROUP_CHECK_TYPE.name();
        }
    }

    /** A check under construction, which has no verb yet. */
    private record Resource(Authorizer authorizer, Authorizer.Resource attributes) implements Opaque {
        @Override
        public String typeName() {
            return RESOURCE_CHECK_TYPE.name();
        }
    }

    private record Decision(Authorizer.Decision decision) implements Opaque {
        @Override
        public String typeName() {
            return DECISION_TYPE.name();
        }
    }

    private AuthorizerLibrary() {}

    /** Returns the value of the {@code authorizer} variable. */
    public static Opaque value(Authorizer authorizer) {
        return new AuthorizerValue(authorizer);
    }

    /** Returns the value of {@code authorizer.requestResource}. */
    public static Opaque value(ResourceCheck check) {
        return new Resource(
                check.authorizer(),
                new Authorizer.Resource(
                        check.group(),
                        check.resource(),
                        check.subresource(),
                        check.namespace(),
                        check.name(),
                        "",
                        "",
                        ""));
    }

    static List<Function> functions() {
        return List.of(
                Function.named("path")
                        .member(
                                "authorizer_path",
                                PATH_CHECK_TYPE,
                                List.of(AUTHORIZER_TYPE, SimpleType.STRING),
                                a -> stringArgument(a).isBlank()
                                        ? new Failure("path must not be empty")
                                        : new Path(((AuthorizerValue) a[0]).authorizer(), stringArgument(a)))
                        .build(),
                Function.named("group")
                        .member(
                                "authorizer_group",
                                GROUP_CHECK_TYPE,
                                List.of(AUTHORIZER_TYPE, SimpleType.STRING),
                                a -> new Group(((AuthorizerValue) a[0]).authorizer(), stringArgument(a)))
                        .build(),
                Function.named("serviceAccount")
                        .member(
                                "authorizer_serviceaccount",
                                AUTHORIZER_TYPE,
                                List.of(AUTHORIZER_TYPE, SimpleType.STRING, SimpleType.STRING),
                                a -> serviceAccountAuthorizer(
                                        ((AuthorizerValue) a[0]).authorizer(), stringArgument(a), (String) a[2]))
                        .build(),
                Function.named("resource")
                        .member(
                                "groupcheck_resource",
                                RESOURCE_CHECK_TYPE,
                                List.of(GROUP_CHECK_TYPE, SimpleType.STRING),
                                a -> stringArgument(a).isBlank()
                                        ? new Failure("resource must not be empty")
                                        : new Resource(
                                                ((Group) a[0]).authorizer(),
                                                new Authorizer.Resource(
                                                        ((Group) a[0]).group(),
                                                        stringArgument(a),
                                                        "",
                                                        "",
                                                        "",
                                                        "",
                                                        "",
                                                        "")))
                        .build(),
                builderFunction("subresource", "resourcecheck_subresource", Authorizer.Resource::withSubresource),
                builderFunction("namespace", "resourcecheck_namespace", Authorizer.Resource::withNamespace),
                builderFunction("name", "resourcecheck_name", Authorizer.Resource::withName),
                builderFunction("fieldSelector", "authorizer_fieldselector", Authorizer.Resource::withFieldSelector),
                builderFunction("labelSelector", "authorizer_labelselector", Authorizer.Resource::withLabelSelector),
                Function.named("check")
                        .member("pathcheck_check", DECISION_TYPE, List.of(PATH_CHECK_TYPE, SimpleType.STRING), a -> {
                            Path path = (Path) a[0];
                            return new Decision(
                                    path.authorizer().authorize(new Authorizer.Path(path.path(), stringArgument(a))));
                        })
                        .member(
                                "resourcecheck_check",
                                DECISION_TYPE,
                                List.of(RESOURCE_CHECK_TYPE, SimpleType.STRING),
                                a -> {
                                    Resource check = (Resource) a[0];
                                    return new Decision(check.authorizer()
                                            .authorize(check.attributes().withVerb(stringArgument(a))));
                                })
                        .build(),
                decisionFunction("errored", "decision_errored", SimpleType.BOOL, decision -> decision.error() != null),
                decisionFunction(
                        "error",
                        "decision_error",
                        SimpleType.STRING,
                        decision -> decision.error() == null ? "" : decision.error()),
                decisionFunction("allowed", "decision_allowed", SimpleType.BOOL, Authorizer.Decision::allowed),
                decisionFunction("reason", "decision_reason", SimpleType.STRING, Authorizer.Decision::reason));
    }

    private static String stringArgument(Object[] arguments) {
        return (String) arguments[1];
    }

    private static Object serviceAccountAuthorizer(Authorizer authorizer, String namespace, String name) {
        if (!Names.dns1123Subdomain(name).isEmpty()) {
            return new Failure("Invalid service account name");
        }
        if (!Names.dns1123Label(namespace).isEmpty()) {
            return new Failure("Invalid service account namespace");
        }
        return new AuthorizerValue(authorizer.forServiceAccount(namespace, name));
    }

    private interface AttributeSetter {
        Authorizer.Resource with(Authorizer.Resource attributes, String value);
    }

    private static Function builderFunction(String name, String id, AttributeSetter setter) {
        return Function.named(name)
                .member(id, RESOURCE_CHECK_TYPE, List.of(RESOURCE_CHECK_TYPE, SimpleType.STRING), a -> {
                    Resource check = (Resource) a[0];
                    return new Resource(check.authorizer(), setter.with(check.attributes(), stringArgument(a)));
                })
                .build();
    }

    private interface DecisionAccessor {
        Object get(Authorizer.Decision decision);
    }

    private static Function decisionFunction(String name, String id, CelType type, DecisionAccessor accessor) {
        return Function.named(name)
                .member(id, type, List.of(DECISION_TYPE), a -> accessor.get(((Decision) a[0]).decision()))
                .build();
    }
}
