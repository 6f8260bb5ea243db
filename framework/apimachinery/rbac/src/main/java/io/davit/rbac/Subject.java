package io.davit.rbac;

import io.davit.model.json.Json;
import tools.jackson.databind.JsonNode;

/** Who gets a role by a binding. */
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

        /** As whom it makes requests. */
        String user() {
            return "system:serviceaccount:" + namespace + ":" + name;
        }

        @Override
        public String toString() {
            return "ServiceAccount " + Json.quote(name + "/" + namespace);
        }
    }

    /** @param home the binding's namespace, in which a service account is when nothing else is said */
    static Subject of(JsonNode subject, String home) {
        String name = subject.path("name").asString("");
        return switch (subject.path("kind").asString("")) {
            case "Group" -> new Group(name);
            case "ServiceAccount" -> {
                String namespace = subject.path("namespace").asString("");
                yield new ServiceAccount(namespace.isEmpty() ? home : namespace, name);
            }
            default -> new Person(name);
        };
    }
}
