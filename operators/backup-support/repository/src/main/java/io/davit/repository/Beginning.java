package io.davit.repository;

import io.davit.repository.blobstore.Place;
import io.davit.repository.blobstore.Place.Stored;
import io.davit.repository.chunk.Cutter;
import io.davit.repository.crypto.Documents;
import io.davit.repository.crypto.Secrets;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.gc.Condemned;
import io.davit.repository.index.Contents;
import io.davit.repository.pack.Blocks;
import io.davit.repository.pack.KnownChunks;
import io.davit.repository.pack.PackId;
import io.davit.repository.pack.PackUsage;
import io.davit.repository.pack.Packer;
import io.davit.repository.run.Catalog;
import io.davit.repository.run.Inspection;
import io.davit.repository.run.Manifest;
import io.davit.repository.run.Mark;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Slot;
import io.davit.repository.run.SlotNames;
import io.davit.repository.run.Writer;
import io.davit.repository.transfer.HeapShare;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Begins a run: finds out what is known already, in the order that {@code Collection} relies on. */
final class Beginning {

    /**
     * The size limit of the deduplication index, at about 64 bytes per chunk. Chunks beyond the limit are stored again.
     */
    private static final int MOST_KNOWN = HeapShare.items(6, 64, 4_000_000);

    private final Place place;
    private final Secrets secrets;
    private final Documents documents;
    private final Catalog catalog;
    private final SlotNames names;
    private final InstantSource clock;

    Beginning(
            Place place, Secrets secrets, Documents documents, Catalog catalog, SlotNames names, InstantSource clock) {
        this.place = place;
        this.secrets = secrets;
        this.documents = documents;
        this.catalog = catalog;
        this.names = names;
        this.clock = clock;
    }

    RunWriter begin(RunId id, Optional<Origin> origin) {
        Optional<RunId> qualified = origin.map(each -> id.qualified(each.cluster()));
        qualified.ifPresent(each -> fence(each, null, origin));
        return tryToBegin(id, origin)
                .or(() -> qualified.flatMap(each -> tryToBegin(each, origin)))
                .orElseThrow(() -> exists(id));
    }

    /** Returns empty if another cluster has written, or is writing, a run with this ID. */
    private Optional<RunWriter> tryToBegin(RunId id, Optional<Origin> origin) {
        long writer = ThreadLocalRandom.current().nextLong();
        Slot slot = names.of(id, writer);
        Mark mark = Mark.leave(place, slot, pseudonym(origin), clock);
        try {
            if (!fence(id, slot, origin)) {
                Mark.remove(place, slot);
                return Optional.empty();
            }
            KnownChunks known = new KnownChunks();
            Map<PackId, PackUsage> packs = find(id, known);
            Packer packer = new Packer(place, secrets, writer, known, packs);
            return Optional.of(
                    new Writer(place, documents, clock, id, origin, slot, mark, new Cutter(secrets), packer));
        } catch (RuntimeException e) {
            Mark.remove(place, slot);
            throw e;
        }
    }

    private String pseudonym(Optional<Origin> origin) {
        return origin.map(each -> secrets.pseudonym("cluster " + each.cluster(), Long.BYTES))
                .orElse("");
    }

    /**
     * Prevents this cluster's earlier writers of the run, which may only be slow, from committing it.
     *
     * @return false if another cluster uses the ID
     */
    private boolean fence(RunId id, @Nullable Slot own, Optional<Origin> origin) {
        boolean free = true;
        for (Stored mark : place.list(Slot.MARKS + names.of(id))) {
            Slot other = Slot.of(mark.name());
            if (other.equals(own)) {
                continue;
            }
            if (Mark.isOfAnotherCluster(place, other, pseudonym(origin))) {
                free = false;
            } else if (place.create(other.manifest(), Slot.GIVEN_UP)) {
                Mark.remove(place, other);
            }
        }
        if (catalog.slots(names.of(id)).isEmpty()) {
            return free;
        }
        boolean foreign = origin.isPresent()
                && catalog.list(names.of(id)).readable().stream()
                        .flatMap(run -> run.cluster().stream())
                        .anyMatch(cluster -> !cluster.equals(origin.get().cluster()));
        if (!foreign) {
            throw exists(id);
        }
        return false;
    }

    private static RepositoryException exists(RunId id) {
        return new RepositoryException(
                Reason.Exists, "run " + id + " already exists in the location; choose another name");
    }

    /**
     * Indexes the chunks of the newest run in each of the owner's series. Deduplicating against other owners would
     * reveal their contents.
     */
    private Map<PackId, PackUsage> find(RunId id, KnownChunks known) {
        Map<String, Long> good = goodPacks();
        Map<PackId, PackUsage> packs = new HashMap<>();
        Set<String> series = new HashSet<>();
        for (Run run : catalog.list(names.ofOwner(id.series())).runs()) {
            if (known.size() < MOST_KNOWN && series.add(run.id().series())) {
                learn(run.id(), good, known, packs);
            }
        }
        return packs;
    }

    /** Returns the sizes of the packs that new runs may reuse. Must be called before any manifest is read. */
    private Map<String, Long> goodPacks() {
        Set<String> condemned = new HashSet<>();
        for (Condemned each : Condemned.all(place, documents).values()) {
            if (each.isUnknown()) {
                return Map.of();
            }
            condemned.addAll(each.packs());
        }
        Map<String, Long> good = Inspection.sizes(place);
        good.keySet().removeAll(condemned);
        place.list(Blocks.DAMAGED).forEach(file -> good.remove(Blocks.damagedPack(file.name())));
        return good;
    }

    /** Indexes the chunks of one run. A corrupt run is skipped, so that it does not prevent a new one. */
    private void learn(RunId run, Map<String, Long> good, KnownChunks known, Map<PackId, PackUsage> packs) {
        try {
            for (Slot slot : catalog.slots(names.of(run))) {
                Manifest manifest = catalog.manifest(slot);
                Map<PackId, PackUsage> fit = new HashMap<>(manifest.packs());
                fit.entrySet()
                        .removeIf(each -> !each.getValue().isWellUsed()
                                || !Objects.equals(
                                        good.get(each.getKey().file()),
                                        each.getValue().stored()));
                packs.putAll(fit);
                new Contents(new Blocks(place, secrets), manifest.list()).visit((hash, location) -> {
                    if (fit.containsKey(location.pack()) && known.size() < MOST_KNOWN) {
                        known.add(hash, location);
                    }
                });
            }
        } catch (RepositoryException e) {
            if (e.reason() != Reason.Damaged && e.reason() != Reason.Missing) {
                throw e;
            }
        }
    }
}
