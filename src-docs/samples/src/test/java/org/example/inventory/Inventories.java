package org.example.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.davit.operator.Reported;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import java.util.Map;
import java.util.TreeMap;

/** Counts the objects of an API group in a namespace. */
@Operator
@RbacRule(apiGroups = {"batch", "policy"}, resources = "*", verbs = "list")
class Inventories {

    private final ClusterClient client;

    Inventories(ClusterClient client) {
        this.client = client;
    }

    @External(every = "10m", keep = true)
    Inventory.Status count(Inventory inventory) {
        Map<String, Integer> objects = new TreeMap<>();
        for (ApiResource resource : client.discover().resources()) {
            boolean inGroup = resource.group().equals(inventory.getSpec().group());
            if (inGroup && resource.namespaced() && resource.supports("list")) {
                JsonNode list = client.read(resource.path(inventory.getMetadata().getNamespace()), JsonNode.class);
                objects.put(resource.kind(), list.path("items").size());
            }
        }
        return new Inventory.Status(objects);
    }

    @Reported
    Inventory.Status status(Inventory inventory, Inventory.Status count) {
        return count;
    }
}
