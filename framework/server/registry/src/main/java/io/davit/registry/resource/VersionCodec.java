package io.davit.registry.resource;

import io.davit.kinds.Strategy;
import io.davit.model.json.Json;
import io.davit.patch.typed.Type;
import io.davit.registry.watchcache.ObjectView;
import io.davit.schema.Schema;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decodes, converts and validates the objects of one served version. Built-in kinds and custom resources have different
 * implementations.
 *
 * <p>An object has three forms: the <em>served</em> version of the request, the <em>working</em> form used for
 * defaulting, admission and validation, and the <em>stored</em> version. For most kinds they are the same. Conversions
 * may modify and return their argument.
 */
public interface VersionCodec extends TreeCodec {

    /**
     * Decodes a body in the served version: checks types, normalizes values, and drops and reports unknown fields.
     *
     * @throws io.davit.model.error.ApiException a bad request, if the body is not a valid object of the kind
     */
    Decoded decode(Body body);

    /** Decodes the result of a server-side apply, in which nulls come from the client. */
    default Decoded decodeApplied(ObjectNode tree) {
        return decode(tree);
    }

    /** Returns an empty object of the served version. */
    ObjectNode emptyObject();

    @Override
    default ObjectNode inApiFieldOrder(ObjectNode served) {
        return withSortedKeys(served);
    }

    private static ObjectNode withSortedKeys(ObjectNode object) {
        ObjectNode result = Json.object();
        object.propertyNames().stream().sorted().forEach(name -> result.set(name, withSortedKeys(object.path(name))));
        return result;
    }

    private static JsonNode withSortedKeys(JsonNode node) {
        if (node instanceof ObjectNode object) {
            return withSortedKeys(object);
        }
        if (node instanceof ArrayNode array) {
            ArrayNode result = Json.array();
            array.forEach(each -> result.add(withSortedKeys(each)));
            return result;
        }
        return node;
    }

    ObjectNode servedToWorking(ObjectNode served);

    ObjectNode workingToServed(ObjectNode working);

    /** Returns a new tree for the response to a write or dry run, usually the object's served form. */
    default ObjectNode toResponse(ObjectNode working, byte[] stored) {
        return workingToServed(working.deepCopy());
    }

    /**
     * Returns whether {@link #toResponse} is known to equal the stored form. This is cheaper than comparing them, and false
     * if unknown.
     */
    default boolean isResponseSameAsStored(ObjectNode working) {
        return false;
    }

    ObjectNode storedToWorking(ObjectNode stored);

    ObjectNode workingToStored(ObjectNode working);

    /** Converts an object to another served version of the same resource, without defaulting. */
    default ObjectNode convert(ObjectNode served, VersionCodec other) {
        return other.workingToServed(other.storedToWorking(workingToStored(servedToWorking(served))));
    }

    /** Returns the view that renders stored objects in the served version. */
    ObjectView view();

    Strategy strategy();

    /** The schema for strategic merge patches; null where they are not supported. */
    @Nullable
    Schema patchSchema();

    /** Returns the type information for field management. */
    Type type();

    /** Returns the field paths of the scale subresource, or null if there is none. */
    default @Nullable ScalePaths scalePaths() {
        return null;
    }
}
