package io.davit.kinds.openapi;

/** The OpenAPI version for which a schema is written. */
enum OpenApiVersion {
    V2("#/definitions/"),
    V3("#/components/schemas/");

    private final String referencePrefix;

    OpenApiVersion(String referencePrefix) {
        this.referencePrefix = referencePrefix;
    }

    /** Returns the {@code $ref} value of a definition. */
    String toRef(String definition) {
        return referencePrefix + definition;
    }
}
