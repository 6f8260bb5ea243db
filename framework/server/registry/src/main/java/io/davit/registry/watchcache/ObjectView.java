package io.davit.registry.watchcache;

import java.util.List;

/** Renders the objects of a resource in one served version. A schema change creates a new view. */
public interface ObjectView {

    /** Serves the stored bytes unchanged. */
    ObjectView AS_STORED = new ObjectView() {
        @Override
        public byte[] render(CachedObject object) {
            return object.json();
        }

        @Override
        public boolean servesStoredBytes() {
            return true;
        }
    };

    byte[] render(CachedObject object);

    /** Returns whether this view always serves the stored bytes. */
    default boolean servesStoredBytes() {
        return false;
    }

    /** Renders an object. The result is cached for the most recently used view. */
    default byte[] renderCached(CachedObject object) {
        return object.isServedAsStored(this) ? object.json() : object.renderWith(this);
    }

    /** Renders several objects, preserving their order. */
    default ServedObjects renderAll(List<CachedObject> objects) {
        ServedObjects all = new ServedObjects(objects);
        for (int i = 0; i < objects.size(); i++) {
            CachedObject object = objects.get(i);
            if (!object.isServedAsStored(this)) {
                byte[] json = renderCached(object);
                if (!object.isServedAsStored(this)) {
                    all.replace(i, json);
                }
            }
        }
        return all;
    }

    /** Returns whether rendering may block on a conversion webhook. */
    default boolean mayBlock() {
        return false;
    }
}
