package io.davit.test.corpus;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares a response with a recorded one. An object is compared without its generated metadata and managed fields,
 * and a Status by its reason, message and causes. Kubernetes lists causes in random order, so a message with several
 * causes is compared regardless of the order of its characters.
 */
final class ResponseComparison {

    /** Kubernetes returns this for some client errors, for which any 4xx code is accepted too. */
    private static final int INTERNAL_SERVER_ERROR = 500;

    private static final List<String> VOLATILE_FIELDS =
            List.of("uid", "resourceVersion", "creationTimestamp", "managedFields");

    private ResponseComparison() {}

    /** Returns a description of each difference. */
    static List<String> findDifferences(JsonNode response, ApiResponse reply) {
        List<String> differences = new ArrayList<>();
        if (response.path("code").asInt() == INTERNAL_SERVER_ERROR) {
            boolean clientsError = reply.statusCode() >= 400 && reply.statusCode() < 500;
            return clientsError ? differences : List.of("recorded an error of the server, now " + reply);
        }
        compare("code", response.path("code").asString(), String.valueOf(reply.statusCode()), differences);
        List<String> warnings = new ArrayList<>();
        response.path("warnings").forEach(each -> warnings.add(each.asString()));
        compare("warnings", warnings, reply.warnings(), differences);
        if (response.has("object")) {
            compareTrees("object", response.path("object"), withoutVolatileFields(reply.body()), differences);
        } else if (response.has("status")) {
            compareStatus(response.path("status"), reply.body(), differences);
        } else {
            compare("body", response.path("raw").asString(), reply.body().asString(), differences);
        }
        return differences;
    }

    private static void compareStatus(JsonNode recorded, JsonNode body, List<String> differences) {
        compare("reason", recorded.path("reason"), body.path("reason"), differences);
        String expectedMessage = recorded.path("message").asString();
        String actualMessage = body.path("message").asString("");
        boolean many = recorded.path("causes").size() > 1;
        if (!(many
                ? sortCharacters(expectedMessage).equals(sortCharacters(actualMessage))
                : expectedMessage.equals(actualMessage))) {
            differences.add("message\n      recorded " + expectedMessage + "\n      now      " + actualMessage);
        }
        compare(
                "causes",
                formatCauses(recorded.path("causes")),
                formatCauses(body.path("details").path("causes")),
                differences);
    }

    private static String sortCharacters(String text) {
        char[] all = text.toCharArray();
        Arrays.sort(all);
        return new String(all);
    }

    private static List<String> formatCauses(JsonNode causes) {
        List<String> all = new ArrayList<>();
        causes.forEach(each -> all.add("%s %s: %s"
                .formatted(
                        each.path("reason").asString(""),
                        each.path("field").asString(""),
                        each.path("message").asString(""))));
        all.sort(null);
        return all;
    }

    private static JsonNode withoutVolatileFields(JsonNode body) {
        JsonNode copy = body.deepCopy();
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(VOLATILE_FIELDS);
        }
        return copy;
    }

    private static void compare(String description, Object recorded, Object actual, List<String> differences) {
        if (!recorded.equals(actual)) {
            differences.add(description + "\n      recorded " + recorded + "\n      now      " + actual);
        }
    }

    private static void compareTrees(String path, JsonNode recorded, JsonNode actual, List<String> differences) {
        if (recorded.isObject() && actual.isObject()) {
            Set<String> names = new TreeSet<>(recorded.propertyNames());
            names.addAll(actual.propertyNames());
            names.forEach(name -> compareTrees(path + "." + name, recorded.path(name), actual.path(name), differences));
        } else if (recorded.isArray() && actual.isArray() && recorded.size() == actual.size()) {
            for (int i = 0; i < recorded.size(); i++) {
                compareTrees(path + "[" + i + "]", recorded.path(i), actual.path(i), differences);
            }
        } else if (!Json.parse("[" + format(recorded) + "]").equals(Json.parse("[" + format(actual) + "]"))) {
            differences.add(path + "\n      recorded " + format(recorded) + "\n      now      " + format(actual));
        }
    }

    /** Distinguishes a missing value from null. */
    private static String format(JsonNode value) {
        return value.isMissingNode() ? "\"(missing)\"" : value.toString();
    }
}
