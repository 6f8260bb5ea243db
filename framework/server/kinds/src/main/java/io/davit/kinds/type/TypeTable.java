package io.davit.kinds.type;

import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The Go types of all built-in kinds, by definition name and by kind. Fields are loaded lazily. */
public final class TypeTable {

    private static final String META_PREFIX = "io.k8s.apimachinery.pkg.apis.meta.v1.";

    private final TypeReader reader;
    private final Map<GroupVersionKind, StructType> structsByKind = new ConcurrentHashMap<>();

    private TypeTable(TypeReader reader) {
        this.reader = reader;
        for (StructType type : reader.structs().values()) {
            if (type.isKind() && !type.name().startsWith(META_PREFIX)) {
                structsByKind.put(type.kind(), type);
            }
        }
    }

    /** Returns the shared instance. */
    public static TypeTable get() {
        return Holder.TABLE;
    }

    /**
     * Adds the types of a kind that Kubernetes does not publish.
     *
     * @param fields the Go type of each field by path, such as {@code int32} for {@code spec.size}
     */
    public void registerKind(GroupVersionKind kind, Map<String, String> fields) {
        for (StructType type : KindTypeBuilder.declare(kind, fields, reader)) {
            reader.structs().putIfAbsent(type.name(), type);
            if (type.isKind()) {
                structsByKind.putIfAbsent(type.kind(), type);
            }
        }
    }

    /** Looks up the struct of a definition, such as {@code io.k8s.api.core.v1.PodSpec}. */
    public @Nullable StructType findStruct(String definition) {
        return reader.struct(definition);
    }

    /** Returns the struct of a definition that must exist. */
    public StructType requireStruct(String definition) {
        StructType type = reader.struct(definition);
        if (type == null) {
            throw new IllegalArgumentException("unknown struct " + definition);
        }
        return type;
    }

    /** Returns a {@code meta/v1} struct that must exist, such as {@code Status}. */
    public StructType requireMetaStruct(String simpleName) {
        return requireStruct(META_PREFIX + simpleName);
    }

    /**
     * Looks up the struct of a kind. Kinds of {@code meta/v1}, such as {@code DeleteOptions}, are found in every group
     * and version.
     */
    public @Nullable StructType findByKind(GroupVersionKind kind) {
        StructType struct = structsByKind.get(kind);
        if (struct != null) {
            return struct;
        }
        StructType meta = reader.struct(META_PREFIX + kind.kind());
        return meta != null && meta.isKind() ? meta : null;
    }

    /** Returns whether the group version has a built-in kind, other than those of {@code meta/v1}. */
    public boolean hasGroupVersion(GroupVersion groupVersion) {
        return structsByKind.keySet().stream()
                .anyMatch(kind -> kind.groupVersion().equals(groupVersion));
    }

    public Collection<StructType> structs() {
        return reader.structs().values();
    }

    /** Resolves a Go type expression with fully qualified names. */
    public GoType resolveType(String expression) {
        return reader.resolveType(expression);
    }

    private static final class Holder {
        private static final TypeTable TABLE = new TypeTable(TypeReader.open());
    }
}
