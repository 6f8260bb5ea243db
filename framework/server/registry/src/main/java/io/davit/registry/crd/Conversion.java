package io.davit.registry.crd;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts custom resources between the versions of a CRD.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/">Versions
 *     of custom resources</a>
 */
interface Conversion {

    /** The {@code None} strategy: only the apiVersion changes. */
    Conversion API_VERSION_ONLY = new Conversion() {
        @Override
        public List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion) {
            objects.forEach(object -> object.put("apiVersion", apiVersion));
            return objects;
        }

        @Override
        public boolean mayBlock() {
            return false;
        }
    };

    /** Leaves objects in their current version. */
    Conversion IDENTITY = new Conversion() {
        @Override
        public List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion) {
            return objects;
        }

        @Override
        public boolean mayBlock() {
            return false;
        }
    };

    /** Converts objects that are in other versions, preserving their order. May modify the arguments. */
    List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion);

    /** Returns whether conversion may block on a webhook. */
    boolean mayBlock();
}
