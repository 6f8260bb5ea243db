package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * Identifies the PVCs of a member, so that one which was created again is noticed.
 *
 * @param uidsByName digests of both, to keep the {@link Roster} small
 */
public record Storage(Map<String, String> uidsByName) {
    public static final Storage UNKNOWN = new Storage(Map.of());

    static Storage of(Collection<? extends HasMetadata> claims) {
        Map<String, String> uids = new TreeMap<>();
        claims.forEach(claim -> uids.put(
                digest(Resources.name(claim)), digest(claim.getMetadata().getUid())));
        return new Storage(uids);
    }

    /** Returns whether one of these PVCs has taken the place of an earlier one. */
    boolean replaces(Storage earlier) {
        return uidsByName.entrySet().stream()
                .anyMatch(each -> !earlier.uidsByName
                        .getOrDefault(each.getKey(), each.getValue())
                        .equals(each.getValue()));
    }

    /** Keeps the PVCs that are not known now, because they may be about to be created again. */
    Storage updatedWith(Storage current) {
        Map<String, String> merged = new TreeMap<>(uidsByName);
        merged.putAll(current.uidsByName);
        return new Storage(merged);
    }

    private static String digest(String text) {
        return HexFormat.of().toHexDigits(text.hashCode());
    }
}
