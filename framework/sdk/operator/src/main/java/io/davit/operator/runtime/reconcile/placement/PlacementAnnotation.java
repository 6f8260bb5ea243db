package io.davit.operator.runtime.reconcile.placement;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.apply.TargetOwnershipMetadata;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.util.ConcurrentLruCache;

/**
 * The annotation {@code <operator>/target-placements}: the placement of each {@code @TargetCluster} method by its name,
 * and those that a move has yet to leave. Each entry also has the resource's number of moves, if there were any.
 */
public final class PlacementAnnotation {

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final ObjectReader READER = MAPPER.readerFor(new TypeReference<TreeMap<String, Placement>>() {});

    /** All resources in one target have the same value. */
    private static final int CACHED_VALUES = 128;

    private static final String MOVES_FIELD = "moves";

    /** The annotations that a resource had when they were last valid. */
    private record Recorded(String uid, String value, String ownerId) {}

    private record Content(Map<String, Placement> placements, int moves) {}

    private final Map<Key, Recorded> recordedByResource = new ConcurrentHashMap<>();
    private final String operatorName;
    private final String key;
    private final ConcurrentLruCache<String, Content> parsed = new ConcurrentLruCache<>(CACHED_VALUES, this::parse);

    public PlacementAnnotation(String operatorName) {
        this.operatorName = operatorName;
        this.key = operatorName + TargetOwnershipMetadata.PLACEMENTS_SUFFIX;
    }

    /** @throws Stalled if the value is invalid, because the objects could be anywhere */
    Map<String, Placement> read(HasMetadata resource) {
        return contentOf(resource).placements();
    }

    /** Returns a number that grows whenever a confirmation has been used. */
    int moves(HasMetadata resource) {
        return contentOf(resource).moves();
    }

    private Content contentOf(HasMetadata resource) {
        String value = Annotations.get(resource, key).orElse(null);
        return value == null || TargetOwnershipMetadata.isCopy(operatorName, resource)
                ? new Content(Map.of(), 0)
                : parsed.get(value);
    }

    private Content parse(String value) {
        try {
            Map<String, Placement> placements = READER.readValue(value);
            if (placements == null || placements.containsValue(null)) {
                throw invalid();
            }
            return new Content(
                    Collections.unmodifiableMap(placements),
                    MAPPER.readTree(value).findPath(MOVES_FIELD).asInt());
        } catch (JsonProcessingException e) {
            throw invalid();
        }
    }

    private Stalled invalid() {
        return new Stalled("InvalidPlacement", "the annotation %s is invalid; restore or remove it".formatted(key));
    }

    /** Returns the annotations that record the placements and the resource's owner ID. */
    Map<String, String> format(HasMetadata resource, Map<String, Placement> placements, int moves) {
        ObjectNode json = MAPPER.valueToTree(placements);
        if (moves > 0) {
            json.forEach(entry -> ((ObjectNode) entry).put(MOVES_FIELD, moves));
        }
        return format(json.toString(), TargetOwnershipMetadata.ownerIdOf(operatorName, resource));
    }

    private Map<String, String> format(String value, String ownerId) {
        return new TreeMap<>(Map.of(key, value, operatorName + TargetOwnershipMetadata.OWNER_ID_SUFFIX, ownerId));
    }

    /**
     * Writes the annotations again if {@code kubectl replace} has dropped them. The objects cannot tell where they are
     * while their target is unavailable, and a restored resource has no other proof that they are its own.
     */
    public void restoreIfDropped(CurrentResource resource) {
        HasMetadata current = resource.get();
        if (Annotations.get(current, key).isPresent()) {
            remember(current);
        } else if (recordedByResource.get(Key.of(current)) instanceof Recorded last
                && last.uid().equals(current.getMetadata().getUid())) {
            write(resource, format(last.value(), last.ownerId()));
        }
    }

    private void remember(HasMetadata resource) {
        try {
            if (!read(resource).isEmpty()) {
                String value = Annotations.get(resource, key).orElseThrow();
                String ownerId = TargetOwnershipMetadata.ownerIdOf(operatorName, resource);
                recordedByResource.put(
                        Key.of(resource), new Recorded(resource.getMetadata().getUid(), value, ownerId));
            }
        } catch (Stalled invalid) {
            // The reconciliation reports it, and its removal brings the last valid value back.
        }
    }

    public void forget(Key resource) {
        recordedByResource.remove(resource);
    }

    /** Adds the annotations to exactly this version of the resource. */
    public void write(CurrentResource resource, Map<String, String> annotations) {
        resource.patchMetadata(resource.get(), MAPPER.valueToTree(Map.of("annotations", annotations)));
        remember(resource.get());
    }
}
