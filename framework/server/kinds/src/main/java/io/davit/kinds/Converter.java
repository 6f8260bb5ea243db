package io.davit.kinds;

import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between a served version of a kind and its storage version. Methods may modify and return their argument.
 */
public interface Converter {

    /** The converter for a version that is itself the storage version. */
    Converter IDENTITY = new Converter() {
        @Override
        public ObjectNode toStorageVersion(ObjectNode served) {
            return served;
        }

        @Override
        public ObjectNode toServedVersion(ObjectNode stored) {
            return stored;
        }
    };

    ObjectNode toStorageVersion(ObjectNode served);

    ObjectNode toServedVersion(ObjectNode stored);
}
