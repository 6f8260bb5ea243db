package io.davit.registry.resource;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Strategy;
import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.ServedObjects;
import java.util.List;
import java.util.Map;

/**
 * One served version of a resource.
 *
 * @param fields extracts the selectable fields other than name and namespace
 */
public record ServedVersion(
        StoredResource storage, ResourceDefinition definition, VersionCodec codec, SelectableFields fields) {

    public ServedVersion(StoredResource storage, ResourceDefinition definition, VersionCodec codec) {
        this(storage, definition, codec, new SelectableFields(definition.selectableFields()));
    }

    public GroupResource groupResource() {
        return definition.groupResource();
    }

    public Strategy strategy() {
        return codec.strategy();
    }

    /** Returns the current instance of this version, for long-running requests during which the CRD may change. */
    public ServedVersion current() {
        return storage.latestInstanceOf(this);
    }

    public byte[] render(CachedObject object) {
        return codec.view().renderCached(object);
    }

    /** Renders several objects in order, converting them in one batch if necessary. */
    public ServedObjects render(List<CachedObject> objects) {
        return codec.view().renderAll(objects);
    }

    /** Returns whether {@link #render} is known to return this object's stored bytes. */
    public boolean isServedAsStored(CachedObject object) {
        return object.isServedAsStored(codec.view());
    }

    /** Returns an object's selectable fields, by field label. */
    public Map<String, String> selectableFields(CachedObject object) {
        return codec.view().servesStoredBytes()
                ? object.readMemoized(fields)
                : fields.apply(Json.parseObject(current().render(object)));
    }

    /** Returns whether rendering may block on a conversion webhook. */
    public boolean mayBlock() {
        return codec.view().mayBlock();
    }
}
