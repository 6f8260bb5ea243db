package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.core.CollectionFactory;

/**
 * Copies the result of a method, so that one method cannot change it for the others. It copies model objects, JSON trees
 * and collections, also inside records. Anything else is shared, because its class may not survive a copy.
 */
public record ValueCopy(ApiClient api) {
    public Object of(Object value) {
        return switch (value) {
            case HasMetadata object
            when object.getMetadata() instanceof ObservedMeta
                    || Unreadable.findMarker(object).isPresent() -> DeepCopy.copy(api, object);
            case KubernetesResource model -> ofModel(model);
            case JsonNode tree -> tree.deepCopy();
            case Optional<?> optional -> optional.map(this::of);
            case List<?> items -> ofItems(items, new ArrayList<>());
            case Set<?> items -> ofItems(items, new LinkedHashSet<>());
            case Map<?, ?> entries -> ofEntries(entries);
            case Record record -> ofRecord(record);
            default -> value;
        };
    }

    private @Nullable Object ofNullable(@Nullable Object value) {
        return value == null ? null : of(value);
    }

    private Object ofModel(KubernetesResource model) {
        Object copy;
        try {
            copy = api.copy(model, model.getClass());
        } catch (IllegalArgumentException asymmetric) {
            return model;
        }
        // An object that a method has built must not pass for one from the cluster.
        if (copy instanceof HasMetadata object && object.getMetadata() instanceof ObservedMeta meta) {
            object.setMetadata(new ObjectMetaBuilder(meta).build());
        }
        return copy;
    }

    private Object ofItems(Collection<?> items, Collection<@Nullable Object> empty) {
        Collection<@Nullable Object> copy = items instanceof SortedSet<?> || items instanceof EnumSet<?>
                ? CollectionFactory.createApproximateCollection(items, 0)
                : empty;
        items.forEach(each -> copy.add(ofNullable(each)));
        return canStandIn(copy, items) ? copy : items;
    }

    private Object ofEntries(Map<?, ?> entries) {
        Map<Object, @Nullable Object> copy = CollectionFactory.createApproximateMap(entries, entries.size());
        entries.forEach((key, each) -> copy.put(key, ofNullable(each)));
        return canStandIn(copy, entries) ? copy : entries;
    }

    /** No parameter has the class of a collection such as {@code List.of()}, so its interface is enough. */
    private static boolean canStandIn(Object copy, Object original) {
        Class<?> type = original.getClass();
        return type.isInstance(copy)
                || (type.getPackageName().equals("java.util") && !Modifier.isPublic(type.getModifiers()));
    }

    /** A record whose components are all shared is shared too. */
    @SuppressWarnings("ReferenceEquality")
    private Object ofRecord(Record record) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        DirectFieldAccessor fields = new DirectFieldAccessor(record);
        Class<?>[] types = new Class<?>[components.length];
        @Nullable Object[] copies = new Object[components.length];
        boolean shared = true;
        for (int i = 0; i < components.length; i++) {
            Object original = fields.getPropertyValue(components[i].getName());
            types[i] = components[i].getType();
            copies[i] = ofNullable(original);
            shared &= copies[i] == original;
        }
        try {
            return shared
                    ? record
                    : BeanUtils.instantiateClass(record.getClass().getDeclaredConstructor(types), copies);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every record has a canonical constructor", e);
        }
    }
}
