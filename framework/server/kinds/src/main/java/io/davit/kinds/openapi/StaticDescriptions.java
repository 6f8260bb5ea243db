package io.davit.kinds.openapi;

import io.davit.kinds.type.GoType;

/** OpenAPI descriptions that the published client models lack. */
final class StaticDescriptions {

    static final String API_CONVENTIONS_URL =
            "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md";

    static final String API_VERSION_DESCRIPTION =
            "APIVersion defines the versioned schema of this representation of an object."
                    + " Servers should convert recognized schemas to the latest internal value, and may reject unrecognized"
                    + " values. More info: " + API_CONVENTIONS_URL + "#resources";
    static final String KIND_DESCRIPTION =
            "Kind is a string value representing the REST resource this object represents. Servers may"
                    + " infer this from the endpoint the client submits requests to. Cannot be updated. In CamelCase. More info: "
                    + API_CONVENTIONS_URL + "#types-kinds";
    static final String LIST_METADATA_DESCRIPTION =
            "Standard list metadata. More info: " + API_CONVENTIONS_URL + "#types-kinds";
    static final String PATCH_DESCRIPTION =
            "Patch is provided to give a concrete name and type to the Kubernetes PATCH request body.";
    static final String PRETTY_DESCRIPTION =
            "If 'true', then the output is pretty printed. Defaults to 'false' unless the user-agent indicates a"
                    + " browser or command-line HTTP tool (curl and wget).";
    static final String NAMESPACE_DESCRIPTION = "object name and auth scope, such as for teams and projects";
    static final String PATH_DESCRIPTION = "path to the resource";

    private StaticDescriptions() {}

    static String descriptionOf(GoType.CustomEncoding encoding) {
        return switch (encoding) {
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
