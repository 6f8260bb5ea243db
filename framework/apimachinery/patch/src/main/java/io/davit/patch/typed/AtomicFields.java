package io.davit.patch.typed;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the atomic maps and lists, which have a single owner and which an apply replaces entirely. */
final class AtomicFields {

    private final List<String> paths = new ArrayList<>();

    private AtomicFields() {}

    static List<String> find(ObjectNode object, Type type) {
        AtomicFields atomics = new AtomicFields();
        atomics.visit("", object, type);
        return atomics.paths;
    }

    private void visit(String path, JsonNode value, Type type) {
        switch (value) {
            case ObjectNode map
            when type.mergeMode(map) == MergeMode.MAP -> {
                if (type.isAtomicMap()) {
                    paths.add(path);
                }
                for (Map.Entry<String, JsonNode> member : map.properties()) {
                    Type field = type.declaresField(member.getKey()) ? type.fieldType(member.getKey()) : null;
                    if (field != null) {
                        visit(path + "." + member.getKey(), member.getValue(), field);
                    }
                }
            }
            case ArrayNode list
            when type.mergeMode(list) == MergeMode.LIST -> {
                if (type.isAtomicList()) {
                    paths.add(path);
                }
                for (int i = 0; i < list.size(); i++) {
                    visit(path + "[" + i + "]", list.get(i), type.itemType());
                }
            }
            default -> {}
        }
    }
}
