package io.davit.storage.memory;

import io.davit.storage.Entry;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The retained versions of one key, oldest first. Immutable, so that readers need no lock. */
final class KeyVersions {

    static final KeyVersions NONE = new KeyVersions();

    private final Version[] versions;

    private KeyVersions(Version... versions) {
        this.versions = versions;
    }

    /** @param entry null when the key was deleted at this revision */
    record Version(long revision, @Nullable Entry entry) {}

    KeyVersions withVersion(long revision, @Nullable Entry entry) {
        Version[] more = Arrays.copyOf(versions, versions.length + 1);
        more[versions.length] = new Version(revision, entry);
        return new KeyVersions(more);
    }

    @Nullable
    Entry latestEntry() {
        return versions.length == 0 ? null : versions[versions.length - 1].entry();
    }

    Optional<Entry> entryAt(long revision) {
        int index = indexAt(revision);
        return index < 0 ? Optional.empty() : Optional.ofNullable(versions[index].entry());
    }

    /** Returns a copy without the versions that only revisions up to and including this one need. */
    KeyVersions compactedTo(long revision) {
        int index = indexAt(revision);
        if (index < 0) {
            return this;
        }
        int from = versions[index].entry() == null ? index + 1 : index;
        return from == 0 ? this : new KeyVersions(Arrays.copyOfRange(versions, from, versions.length));
    }

    boolean isEmpty() {
        return versions.length == 0;
    }

    private int indexAt(long revision) {
        int index = versions.length - 1;
        while (index >= 0 && versions[index].revision() > revision) {
            index--;
        }
        return index;
    }
}
