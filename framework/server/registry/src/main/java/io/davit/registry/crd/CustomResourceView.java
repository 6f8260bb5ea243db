package io.davit.registry.crd;

import io.davit.model.json.Json;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.ObjectView;
import io.davit.registry.watchcache.RenderCache;
import io.davit.registry.watchcache.ServedObjects;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders stored custom resources in one served version. Objects that were stored with an older schema or in another
 * version are pruned, defaulted and converted on first read. Other objects are only marked as needing no change.
 */
final class CustomResourceView implements ObjectView {

    /** How many objects are parsed and converted at a time. */
    private static final int BATCH_SIZE = 100;

    private final VersionConverter converter;
    private final String apiVersion;
    private final RenderCache renderCache;

    CustomResourceView(VersionConverter converter, String apiVersion, RenderCache renderCache) {
        this.converter = converter;
        this.apiVersion = apiVersion;
        this.renderCache = renderCache;
    }

    @Override
    public byte[] render(CachedObject object) {
        return renderCached(object);
    }

    @Override
    public byte[] renderCached(CachedObject object) {
        return object.isServedAsStored(this)
                ? object.json()
                : renderAll(List.of(object)).getFirst();
    }

    @Override
    public ServedObjects renderAll(List<CachedObject> objects) {
        ServedObjects all = new ServedObjects(objects);
        List<Integer> missing = new ArrayList<>();
        for (int i = 0; i < objects.size(); i++) {
            CachedObject object = objects.get(i);
            if (!object.isServedAsStored(this)) {
                byte[] cached = renderCache.get(object, this);
                if (cached == null) {
                    missing.add(i);
                } else {
                    all.replace(i, cached);
                }
            }
        }
        // A conversion webhook is called once for a list.
        int step = mayBlock() ? missing.size() : BATCH_SIZE;
        for (int from = 0; from < missing.size(); from += step) {
            convert(objects, missing.subList(from, Math.min(from + step, missing.size())), all);
        }
        return all;
    }

    private void convert(List<CachedObject> objects, List<Integer> indexes, ServedObjects into) {
        List<ObjectNode> trees =
                indexes.stream().map(index -> objects.get(index).tree()).toList();
        List<ObjectNode> converted = converter.fromStored(trees, apiVersion);
        for (int i = 0; i < indexes.size(); i++) {
            CachedObject object = objects.get(indexes.get(i));
            byte[] rendered = Json.bytes(converted.get(i));
            if (Arrays.equals(rendered, object.json())) {
                object.markServedAsStored(this);
            } else {
                renderCache.put(object, this, rendered);
                into.replace(indexes.get(i), rendered);
            }
        }
    }

    @Override
    public boolean mayBlock() {
        return converter.conversion().mayBlock();
    }
}
