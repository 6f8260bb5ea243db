package io.davit.registry.cache;

import java.util.List;

/**
 * How objects of one resource look through one of its versions. A new view is made when a schema changes.
 */
public interface ObjectView {

    /** The storage version as it stands. */
    ObjectView AS_STORED = new ObjectView() {
        @Override
        public byte[] render(CachedObject object) {
            return object.json();
        }

        @Override
        public boolean rendersStored() {
            return true;
        }
    };

    byte[] render(CachedObject object);

    /** Whether it always answers the bytes as stored. */
    default boolean rendersStored() {
        return false;
    }

    /** The bytes of an object, rendered at most once for the view last used. */
    default byte[] bytes(CachedObject object) {
        return object.isShownAsStored(this) ? object.json() : object.servedBy(this);
    }

    /** The bytes of several objects, in their order. */
    default ServedObjects all(List<CachedObject> objects) {
        ServedObjects all = new ServedObjects(objects);
        for (int i = 0; i < objects.size(); i++) {
            CachedObject object = objects.get(i);
            if (!object.isShownAsStored(this)) {
                byte[] json = bytes(object);
                if (!object.isShownAsStored(this)) {
                    all.replace(i, json);
                }
            }
        }
        return all;
    }

    /** Whether somebody else may be asked to render, so that the caller may have to wait. */
    default boolean waits() {
        return false;
    }
}
