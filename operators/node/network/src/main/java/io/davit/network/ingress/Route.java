package io.davit.network.ingress;

import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.networking.v1.IngressServiceBackend;

/** Where a request goes. */
public sealed interface Route {

    /**
     * To a Service.
     *
     * @param rule what sends it there, such as {@code shop.example/cart (Prefix)}
     * @param path as the Service gets it
     */
    record ToService(Key ingress, String rule, IngressServiceBackend backend, String path) implements Route {

        public Key service() {
            return new Key(ingress.namespace(), backend.getName());
        }

        @Override
        public String toString() {
            return "Ingress %s, %s, sends it to Service %s".formatted(ingress, rule, service());
        }
    }

    /** To an object that only the Ingress controller knows. */
    record ToResource(Key ingress, String rule, String resource) implements Route {

        @Override
        public String toString() {
            return "Ingress %s, %s, sends it to %s".formatted(ingress, rule, resource);
        }
    }

    /** The controller answers itself, usually with 404. */
    record Nowhere(String because) implements Route {

        @Override
        public String toString() {
            return because;
        }
    }
}
