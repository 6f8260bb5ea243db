package io.davit.policy;

import io.davit.cel.Declarations;
import io.davit.cel.Type;
import java.util.Map;

/** The CEL types of the variables in policy expressions: users, admission requests and namespaces. */
public final class PolicyTypes {

    private static final Type STRING_LIST_TYPE = Type.list(Type.STRING);
    private static final Type STRING_MAP_TYPE = Type.map(Type.STRING, Type.STRING);

    private static final Type GVK_TYPE = Type.object(
            "kubernetes.GroupVersionKind", Map.of("group", Type.STRING, "version", Type.STRING, "kind", Type.STRING));

    private static final Type GVR_TYPE = Type.object(
            "kubernetes.GroupVersionResource",
            Map.of("group", Type.STRING, "version", Type.STRING, "resource", Type.STRING));

    /** The user who made a request. */
    public static final Type USER_INFO_TYPE = Type.object(
            "kubernetes.UserInfo",
            Map.of(
                    "username",
                    Type.STRING,
                    "uid",
                    Type.STRING,
                    "groups",
                    STRING_LIST_TYPE,
                    "extra",
                    Type.map(Type.STRING, STRING_LIST_TYPE)));

    /**
     * The type of {@code request}: an AdmissionRequest without its UID, and without its objects, which are separate
     * variables.
     */
    static final Type ADMISSION_REQUEST_TYPE = Type.object(
            "kubernetes.AdmissionRequest",
            Map.ofEntries(
                    Map.entry("kind", GVK_TYPE),
                    Map.entry("resource", GVR_TYPE),
                    Map.entry("subResource", Type.STRING),
                    Map.entry("requestKind", GVK_TYPE),
                    Map.entry("requestResource", GVR_TYPE),
                    Map.entry("requestSubResource", Type.STRING),
                    Map.entry("name", Type.STRING),
                    Map.entry("namespace", Type.STRING),
                    Map.entry("operation", Type.STRING),
                    Map.entry("userInfo", USER_INFO_TYPE),
                    Map.entry("dryRun", Type.BOOL),
                    Map.entry("options", Type.DYN)));

    private static final Type NAMESPACE_CONDITION_TYPE = Type.object(
            "kubernetes.NamespaceCondition",
            Map.of(
                    "status",
                    Type.STRING,
                    "type",
                    Type.STRING,
                    "lastTransitionTime",
                    Type.TIMESTAMP,
                    "message",
                    Type.STRING,
                    "reason",
                    Type.STRING));

    private static final Type NAMESPACE_METADATA_TYPE = Type.object(
            "kubernetes.NamespaceMetadata",
            Map.ofEntries(
                    Map.entry("name", Type.STRING),
                    Map.entry("generateName", Type.STRING),
                    Map.entry("namespace", Type.STRING),
                    Map.entry("labels", STRING_MAP_TYPE),
                    Map.entry("annotations", STRING_MAP_TYPE),
                    Map.entry("UID", Type.STRING),
                    Map.entry("creationTimestamp", Type.TIMESTAMP),
                    Map.entry("deletionGracePeriodSeconds", Type.INT),
                    Map.entry("deletionTimestamp", Type.TIMESTAMP),
                    Map.entry("generation", Type.INT),
                    Map.entry("resourceVersion", Type.STRING),
                    Map.entry("finalizers", STRING_LIST_TYPE)));

    /** The type of {@code namespaceObject}: a Namespace with a subset of its metadata. */
    static final Type NAMESPACE_TYPE = Type.object(
            "kubernetes.Namespace",
            Map.of(
                    "metadata",
                    NAMESPACE_METADATA_TYPE,
                    "spec",
                    Type.object("kubernetes.NamespaceSpec", Map.of("finalizers", STRING_LIST_TYPE)),
                    "status",
                    Type.object(
                            "kubernetes.NamespaceStatus",
                            Map.of("conditions", Type.list(NAMESPACE_CONDITION_TYPE), "phase", Type.STRING))));

    private PolicyTypes() {}

    /** Returns the declarations with {@code variables} set to the given types. */
    static Declarations withVariables(Declarations declarations, Map<String, Type> variables) {
        return declarations.with("variables", Type.object("kubernetes.variables", variables));
    }

    /** A variable that is not a scalar or a container of scalars has a dynamic type. */
    static Type variableType(Type type) {
        return switch (type.kind()) {
            case BOOL, BYTES, DOUBLE, DURATION, INT, NULL, STRING, TIMESTAMP, UINT -> type;
            case LIST -> Type.list(elementType(type));
            case MAP -> Type.map(type.key() == null ? Type.DYN : variableType(type.key()), elementType(type));
            case DYN, INT_OR_STRING, DATE, OBJECT, OPTIONAL, OPAQUE, HIDDEN -> Type.DYN;
        };
    }

    private static Type elementType(Type type) {
        Type element = type.element();
        return element == null ? Type.DYN : variableType(element);
    }
}
