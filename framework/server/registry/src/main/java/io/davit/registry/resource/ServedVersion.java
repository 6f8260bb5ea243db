package io.davit.registry.resource;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Strategy;
import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import io.davit.registry.cache.CachedObject;
import io.davit.registry.cache.ServedObjects;
import java.util.List;
import java.util.Map;

/**
 * One version in which the objects of a resource are served.
 *
 * @param fields reads what field selectors may name, beyond the name and the namespace
 */
public record ServedVersion(
        StoredResource stored, ResourceDefinition definition, VersionCodec codec, SelectableFields fields) {

    public ServedVersion(StoredResource stored, ResourceDefinition definition, VersionCodec codec) {
        this(stored, definition, codec, new SelectableFields(definition.selectableFields()));
    }

    public GroupResource groupResource() {
        return definition.groupResource();
    }

    public Strategy strategy() {
        return codec.strategy();
    }

    /** This version as it is served now, for whoever goes on for a while: a definition may have changed since. */
    public ServedVersion current() {
        return stored.current(this);
    }

    public byte[] bytes(CachedObject object) {
        return codec.view().bytes(object);
    }

    /** The bytes of several objects, in their order; what must be converted is converted together. */
    public ServedObjects bytes(List<CachedObject> objects) {
        return codec.view().all(objects);
    }

    /** Whether {@link #bytes} has answered the stored bytes of this object, and so will again. */
    public boolean showsAsStored(CachedObject object) {
        return object.isShownAsStored(codec.view());
    }

    /** The values of an object that field selectors may name, by their labels. */
    public Map<String, String> selectable(CachedObject object) {
        return codec.view().rendersStored()
                ? object.read(fields)
                : fields.apply(Json.parseObject(current().bytes(object)));
    }

    /** Whether it may take a while to get the bytes of objects, since somebody else converts them. */
    public boolean waits() {
        return codec.view().waits();
    }
}
