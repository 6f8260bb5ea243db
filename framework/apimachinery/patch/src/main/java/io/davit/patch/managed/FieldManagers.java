package io.davit.patch.managed;

import io.davit.model.json.Json;
import io.davit.patch.fields.FieldSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** All field managers of an object. Immutable. */
final class FieldManagers {

    static final FieldManagers EMPTY = new FieldManagers(new TreeMap<>());

    private final TreeMap<Manager.Id, Manager> managersById;

    private FieldManagers(TreeMap<Manager.Id, Manager> managersById) {
        this.managersById = managersById;
    }

    /** Parses {@code managedFields}; returns null if any entry is malformed. */
    static @Nullable FieldManagers parse(JsonNode entries) {
        TreeMap<Manager.Id, Manager> all = new TreeMap<>();
        for (JsonNode entry : entries) {
            Manager manager = Manager.parse(entry);
            if (manager == null) {
                return null;
            }
            all.put(manager.id(), manager);
        }
        return new FieldManagers(all);
    }

    /** Serializes the managers as {@code managedFields}. */
    ArrayNode toJson() {
        List<Manager> managers = new ArrayList<>(managersById.values());
        managers.sort(Manager.ENTRY_ORDER);
        ArrayNode list = Json.array();
        managers.forEach(manager -> list.add(manager.toJson()));
        return list;
    }

    boolean isEmpty() {
        return managersById.isEmpty();
    }

    Collection<Manager> managers() {
        return managersById.values();
    }

    @Nullable
    Manager get(Manager.Id id) {
        return managersById.get(id);
    }

    /** Returns a copy with the manager added, replacing one with the same identity. */
    FieldManagers with(Manager manager) {
        TreeMap<Manager.Id, Manager> next = new TreeMap<>(managersById);
        next.put(manager.id(), manager);
        return new FieldManagers(next);
    }

    FieldManagers without(Manager.Id id) {
        TreeMap<Manager.Id, Manager> next = new TreeMap<>(managersById);
        next.remove(id);
        return new FieldManagers(next);
    }

    /** Changes the fields of every manager, and removes managers that have none left. */
    FieldManagers mapFields(Function<Manager, @Nullable FieldSet> change) {
        TreeMap<Manager.Id, Manager> next = new TreeMap<>();
        for (Manager manager : managersById.values()) {
            FieldSet fields = change.apply(manager);
            if (fields != null && !fields.isEmpty()) {
                next.put(manager.id(), manager.withFields(fields));
            }
        }
        return new FieldManagers(next);
    }

    /** Changes the fields of one manager, and removes it if none remain. */
    FieldManagers mapFieldsOf(Manager.Id id, Function<FieldSet, FieldSet> change) {
        Manager manager = managersById.get(id);
        if (manager == null) {
            return this;
        }
        FieldSet fields = change.apply(manager.fields());
        return fields.isEmpty() ? without(id) : with(manager.withFields(fields));
    }
}
