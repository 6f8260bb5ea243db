package io.davit.kinds.type;

/**
 * The Go type of a field. It determines the accepted JSON, the error for an invalid value, and the protobuf encoding.
 */
public sealed interface GoType
        permits GoType.Basic,
                GoType.Bytes,
                GoType.ListOf,
                GoType.MapOf,
                GoType.Pointer,
                GoType.Custom,
                GoType.Any,
                StructType {

    /** Returns the type's name in error messages, such as {@code []v1.Container}. */
    String displayName();

    /** The types of JSON numbers, strings and booleans. */
    enum Primitive {
        BOOL,
        STRING,
        INT32,
        INT64,
        FLOAT64
    }

    /** The types with a custom JSON encoding. */
    enum CustomEncoding {
        TIME,
        MICRO_TIME,
        QUANTITY,
        INT_OR_STRING,
        /** Any object, preserved unchanged. */
        RAW_EXTENSION,
        FIELDS_V1,
        /** Any JSON value, preserved unchanged. */
        JSON,
        SCHEMA_OR_ARRAY,
        SCHEMA_OR_BOOL,
        SCHEMA_OR_STRINGS
    }

    record Basic(Primitive primitive, String displayName) implements GoType {}

    /** A byte slice, which is Base64-encoded in JSON. */
    record Bytes(String displayName) implements GoType {}

    record ListOf(GoType element, String displayName) implements GoType {

        /**
         * Returns whether protobuf wraps the list in a message, as it does for named string lists such as {@code
         * ExtraValue}.
         */
        public boolean isWrappedInMessage() {
            return element instanceof Basic && !displayName.startsWith("[]");
        }
    }

    record MapOf(GoType key, GoType value, String displayName) implements GoType {}

    record Pointer(GoType target) implements GoType {

        @Override
        public String displayName() {
            return "*" + target.displayName();
        }
    }

    record Custom(CustomEncoding encoding, String name, String displayName) implements GoType {}

    record Any() implements GoType {

        @Override
        public String displayName() {
            return "interface {}";
        }
    }
}
