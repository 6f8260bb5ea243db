package io.davit.cel.check;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import io.davit.cel.value.Patches;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves the object types of one expression lazily, as it selects fields, so that the rest of a schema is never
 * visited.
 */
// confined to one check in one thread
@SuppressWarnings("Immutable")
final class ObjectTypes implements CelTypeProvider {

    /** The type of an unknown field of a JSON patch operation. */
    private static final CelType UNKNOWN_FIELD_TYPE = OpaqueType.create("");

    private final boolean supportsPatches;
    private final Map<String, DeclaredType> typesByName = new HashMap<>();
    private final Set<String> usedFieldNames = new HashSet<>();

    /**
     * @param supportsPatches whether to provide the patch types
     */
    ObjectTypes(boolean supportsPatches) {
        this.supportsPatches = supportsPatches;
    }

    /** Registers the object types that the type is or contains. */
    void registerType(DeclaredType type) {
        if (type.isObject()) {
            typesByName.put(type.celType().name(), type);
            return;
        }
        DeclaredType element = type.element();
        if (element != null) {
            registerType(element);
        }
    }

    /** Registers a field name that the expression uses. An apply configuration has any field that is requested. */
    void registerFieldName(String field) {
        usedFieldNames.add(field);
    }

    @Override
    public ImmutableCollection<CelType> types() {
        return ImmutableList.of();
    }

    @Override
    public Optional<CelType> findType(String name) {
        DeclaredType type = typesByName.get(name);
        if (type != null) {
            return Optional.of(StructType.create(name, fieldNames(type), field -> fieldType(type, field)));
        }
        if (supportsPatches && name.equals(Patches.OPERATION)) {
            return Optional.of(StructType.create(
                    name,
                    ImmutableSet.copyOf(usedFieldNames),
                    field -> Optional.of(
                            switch (field) {
                                case "op", "path", "from" -> SimpleType.STRING;
                                case "value" -> SimpleType.DYN;
                                default -> UNKNOWN_FIELD_TYPE;
                            })));
        }
        if (supportsPatches && (name.equals(Patches.OBJECT) || name.startsWith(Patches.OBJECT + "."))) {
            return Optional.of(StructType.create(
                    name, ImmutableSet.copyOf(usedFieldNames), unused -> Optional.of(SimpleType.DYN)));
        }
        return Optional.empty();
    }

    private static ImmutableSet<String> fieldNames(DeclaredType type) {
        ImmutableSet.Builder<String> all = ImmutableSet.builder();
        for (String name : type.fields().keySet()) {
            all.add(name);
            // a reserved word may follow a dot unescaped
            if (name.startsWith("__") && name.endsWith("__") && name.length() > 4) {
                all.add(name.substring(2, name.length() - 2));
            }
        }
        return all.build();
    }

    private Optional<CelType> fieldType(DeclaredType type, String name) {
        DeclaredType field = type.field(name);
        if (field == null) {
            return Optional.empty();
        }
        registerType(field);
        return Optional.of(field.celType());
    }
}
