package io.davit.network.ingress;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.networking.v1.IngressServiceBackend;
import java.util.List;

/** The result of routing a request. */
public sealed interface IngressRoute {

    /**
     * A Service backend.
     *
     * @param rule the matching rule, such as {@code shop.example/cart (Prefix)}
     * @param path the path that the Service receives
     */
    record ToService(Key ingress, String rule, IngressServiceBackend backend, String path) implements IngressRoute {

        public Key service() {
            return new Key(ingress.namespace(), backend.getName());
        }

        @Override
        public String toString() {
            return "Ingress %s, %s, sends it to Service %s".formatted(ingress, rule, service());
        }
    }

    /** A resource backend, which only the Ingress controller can interpret. */
    record ResourceBackend(Key ingress, String rule, String resource) implements IngressRoute {

        @Override
        public String toString() {
            return "Ingress %s, %s, sends it to %s".formatted(ingress, rule, resource);
        }
    }

    /** An Ingress with access controls that Davit's controller cannot enforce. */
    record Blocked(Key ingress, List<String> annotations) implements IngressRoute {

        @Override
        public String toString() {
            return "Ingress %s is not served, because Davit's Ingress controller cannot enforce %s"
                    .formatted(ingress, String.join(", ", annotations));
        }
    }

    /** A plain HTTP request for an Ingress that allows only HTTPS. */
    record HttpsRedirect(Key ingress) implements IngressRoute {

        @Override
        public String toString() {
            return "Ingress %s redirects HTTP to HTTPS".formatted(ingress);
        }
    }

    /** No backend: the controller responds itself, usually with 404. */
    record NoMatch(String because) implements IngressRoute {

        @Override
        public String toString() {
            return because;
        }
    }
}
