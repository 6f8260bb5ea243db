package io.davit.kinds.openapi;

import io.davit.kinds.type.GoType;

/** OpenAPI descriptions that the published client models lack. */
final class StaticDescriptions {

    static final String CONVENTIONS =
            "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md";

    static final String API_VERSION = "APIVersion defines the versioned schema of this representation of an object."
            + " Servers should convert recognized schemas to the latest internal value, and may reject unrecognized"
            + " values. More info: " + CONVENTIONS + "#resources";
    static final String KIND =
            "Kind is a string value representing the REST resource this object represents. Servers may"
                    + " infer this from the endpoint the client submits requests to. Cannot be updated. In CamelCase. More info: "
                    + CONVENTIONS + "#types-kinds";
    static final String LIST_METADATA = "Standard list metadata. More info: " + CONVENTIONS + "#types-kinds";
    static final String PATCH =
            "Patch is provided to give a concrete name and type to the Kubernetes PATCH request body.";
    static final String PRETTY =
            "If 'true', then the output is pretty printed. Defaults to 'false' unless the user-agent indicates a"
                    + " browser or command-line HTTP tool (curl and wget).";
    static final String NAMESPACE = "object name and auth scope, such as for teams and projects";
    static final String PATH = "path to the resource";

    private StaticDescriptions() {}

    static String descriptionOf(GoType.CustomEncoding form) {
        return switch (form) {
            case TIME -> "An RFC 3339 timestamp with second precision.";
            case MICRO_TIME -> "An RFC 3339 timestamp with microsecond precision.";
            case QUANTITY ->
                "A quantity: a decimal number with an optional suffix (m, k, M, G, T, P, E, or Ki, Mi, Gi, Ti, Pi, Ei) or"
                        + " exponent. It is returned in canonical form, with the largest suffix that needs no fractional digits.";
            case INT_OR_STRING -> "An integer or a string.";
            case RAW_EXTENSION -> "Any object.";
            case FIELDS_V1 ->
                "A set of fields. f:<name> is a field; k:<keys>, v:<value> and i:<index> identify a list element"
                        + " by its keys, value or index; and a dot is the enclosing field or element itself.";
            case JSON -> "Any JSON value.";
            case SCHEMA_OR_ARRAY -> "A schema, or a list of schemas.";
            case SCHEMA_OR_BOOL -> "A schema or a boolean.";
            case SCHEMA_OR_STRINGS -> "A schema, or a list of strings.";
        };
    }
}
