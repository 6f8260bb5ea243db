package io.davit.registry.write;

import io.davit.model.GroupVersion;
import io.davit.model.error.ApiException;
import io.davit.patch.fields.FieldSet;
import io.davit.patch.managed.Versions;
import io.davit.patch.typed.Type;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The versions of the kind being written. Versions in other groups are excluded even if they serve the same objects, as
 * with Events.
 */
record KindVersions(ResourceTarget target, Catalog catalog) implements Versions {

    /** A removed CRD version is treated like an unknown one: objects are not converted to it. */
    @Override
    public @Nullable Type type(String apiVersion) {
        ServedVersion served = served(apiVersion);
        if (served == null && target.served().definition().custom()) {
            throw ApiException.badRequest("request to convert CR to an unserved version: " + apiVersion);
        }
        return served == null ? null : served.codec().type();
    }

    @Override
    public ObjectNode convert(ObjectNode object, String from, String to) {
        ServedVersion source = served(from);
        ServedVersion destination = served(to);
        if (source == null || destination == null) {
            throw ApiException.badRequest("cannot convert between unknown versions: " + from + ", " + to);
        }
        return source.codec().convert(object.deepCopy(), destination.codec());
    }

    @Override
    public FieldSet reset(String apiVersion) {
        boolean own = apiVersion.equals(target.served().definition().kind().apiVersion());
        return own || !target.served().definition().custom() ? ResetFields.of(target) : new FieldSet();
    }

    private @Nullable ServedVersion served(String apiVersion) {
        ServedVersion own = target.served();
        if (apiVersion.equals(own.definition().kind().apiVersion())) {
            return own;
        }
        int slash = apiVersion.indexOf('/');
        if (apiVersion.indexOf('/', slash + 1) > 0 && slash >= 0) {
            throw ApiException.badRequest("unexpected GroupVersion string: " + apiVersion);
        }
        String group = slash < 0 ? "" : apiVersion.substring(0, slash);
        if (!group.equals(own.groupResource().group())) {
            return null;
        }
        String version = apiVersion.substring(slash + 1);
        return catalog.find(
                new GroupVersion(group, version).resource(own.groupResource().resource()));
    }
}
