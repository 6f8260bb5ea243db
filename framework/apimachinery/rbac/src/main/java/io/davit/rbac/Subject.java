package io.davit.rbac;

import io.davit.model.json.Json;
import tools.jackson.databind.JsonNode;

/** A subject of a binding. */
public sealed interface Subject {

    record Person(String name) implements Subject {

        @Override
        public String toString() {
            return "User " + Json.quote(name);
        }
    }

    record Group(String name) implements Subject {

        @Override
        public String toString() {
            return "Group " + Json.quote(name);
        }
    }

    record ServiceAccount(String namespace, String name) implements Subject {

        /** Returns the subject's user name. */
        String username() {
            return "system:serviceaccount:" + namespace + ":" + name;
        }

        @Override
        public String toString() {
            return "ServiceAccount " + Json.quote(name + "/" + namespace);
        }
    }

    /**
     * @param bindingNamespace the binding's namespace, which is the default for a service account
     */
    static Subject of(JsonNode subject, String bindingNamespace) {
        String name = subject.path("name").asString("");
        return switch (subject.path("kind").asString("")) {
            case "Group" -> new Group(name);
            case "ServiceAccount" -> {
                String namespace = subject.path("namespace").asString("");
                yield new ServiceAccount(namespace.isEmpty() ? bindingNamespace : namespace, name);
            }
            default -> new Person(name);
        };
    }
}
