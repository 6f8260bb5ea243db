package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnerReferenceMapperTest {

    private static final ObjectPath DEPENDENT_PATH = new ObjectPath("", "v1", "configmaps", "shop", "any");

    private static ArrayNode ownerReferences(Iterable<String> uids) {
        ArrayNode references = ObjectJson.newObject().arrayNode();
        uids.forEach(uid ->
                references.addObject().put("kind", "Any").put("name", "n" + uid).put("uid", uid));
        return references;
    }

    private static List<String> uids(JsonNode references) {
        List<String> uids = new ArrayList<>();
        references.forEach(each -> uids.add(each.path("uid").asText()));
        return uids;
    }

    /** Objects are restored in any order, so that owners may come after those that they own, in circles as well. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void remapsExactlyTheRestoredOwners(long seed) {
        Random random = new Random(seed);
        int objects = 1 + random.nextInt(60);
        Set<String> inRun = new HashSet<>();
        for (int i = 0; i < objects; i++) {
            inRun.add("old" + i);
        }
        Set<String> alive = Set.of("elsewhere0");
        OwnerReferenceMapper owners = new OwnerReferenceMapper(
                inRun.stream().collect(Collectors.toMap(uid -> uid, uid -> DEPENDENT_PATH.withName("n" + uid))),
                path -> path,
                (reference, of) -> alive.contains(reference.path("uid").asText()));
        Map<String, List<String>> graph = new HashMap<>();
        for (String uid : inRun) {
            List<String> of = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                String owner =
                        random.nextInt(4) == 0 ? "elsewhere" + random.nextInt(2) : "old" + random.nextInt(objects);
                if (!of.contains(owner)) {
                    of.add(owner);
                }
            }
            graph.put(uid, of);
        }

        Map<String, ArrayNode> created = new HashMap<>();
        graph.forEach((uid, of) -> {
            created.put(uid, owners.restorableReferences(ownerReferences(of), DEPENDENT_PATH));
            owners.mapUid(uid, uid.replace("old", "new"));
        });

        graph.forEach((uid, of) -> {
            ArrayNode all = OwnerReferenceMapper.merge(
                    Objects.requireNonNull(created.get(uid)),
                    owners.restorableReferences(ownerReferences(of), DEPENDENT_PATH));
            List<String> desired = of.stream()
                    .filter(owner -> inRun.contains(owner) || alive.contains(owner))
                    .map(owner -> owner.replace("old", "new"))
                    .toList();
            assertThat(uids(all)).containsExactlyInAnyOrderElementsOf(desired);
        });
    }

    @Test
    void preservesOtherOwnerReferenceFields() {
        OwnerReferenceMapper owners = new OwnerReferenceMapper(
                Map.of("a", DEPENDENT_PATH.withName("na")), path -> path, (reference, of) -> false);
        owners.mapUid("a", "b");
        ArrayNode reference = ownerReferences(List.of("a"));
        ((com.fasterxml.jackson.databind.node.ObjectNode) reference.get(0)).put("controller", true);

        JsonNode mapped = owners.restorableReferences(reference, DEPENDENT_PATH).get(0);

        assertThat(mapped.path("controller").asBoolean()).isTrue();
        assertThat(mapped.path("name").asText()).isEqualTo("na");
        assertThat(owners.replaceUids("k:{\"uid\":\"a\"}", reference)).isEqualTo("k:{\"uid\":\"b\"}");
    }
}
