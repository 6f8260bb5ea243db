package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.NearestName;
import io.davit.backup.content.ObjectPath;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The part of a run that {@code --namespace} and {@code --object} select. Closing it leaves the run open.
 *
 * @param namespaces empty for all
 * @param objects empty for all
 */
record FilteredRunReader(RunReader delegate, List<String> namespaces, List<String> objects) implements RunReader {

    /** @param names the values of {@code --object} that select the entry */
    private record EntryScope(String namespace, List<String> names) {

        static EntryScope of(Entry entry) {
            return ObjectPath.parse(entry.path()).map(EntryScope::ofObject).orElseGet(() -> ofData(entry.path()));
        }

        static EntryScope ofObject(ObjectPath path) {
            return new EntryScope(
                    path.resource().equals("namespaces")
                            ? path.name()
                            : Objects.requireNonNullElse(path.namespace(), ""),
                    List.of(path.toString()));
        }

        static EntryScope ofData(String path) {
            String[] parts = path.split("/", -1);
            if (parts.length < 4) {
                return new EntryScope("", List.of());
            }
            String name = "/" + parts[1] + "/" + parts[2];
            return new EntryScope(
                    parts[1],
                    parts[0].equals(DataPath.VOLUMES_KIND)
                            ? List.of(parts[0] + name, "persistentvolumeclaims" + name)
                            : List.of(parts[0] + name));
        }
    }

    /** Throws an exception if a namespace or an object selects nothing. */
    void requireEveryFilterMatches() {
        if (namespaces.isEmpty() && objects.isEmpty()) {
            return;
        }
        Set<String> missingNamespaces = new LinkedHashSet<>(namespaces);
        Set<String> missingObjects = new LinkedHashSet<>(objects);
        try (Stream<Entry> entries = delegate.entries()) {
            entries.map(EntryScope::of).filter(this::isInNamespaces).forEach(owner -> {
                missingNamespaces.remove(owner.namespace());
                owner.names().forEach(missingObjects::remove);
            });
        }
        String run = run().id().name();
        if (!missingNamespaces.isEmpty()) {
            throw new CommandException("run %s has nothing in namespace %s%s"
                    .formatted(
                            run,
                            String.join(", ", missingNamespaces),
                            suggest(missingNamespaces, scope -> Stream.of(scope.namespace()))));
        }
        if (!missingObjects.isEmpty()) {
            throw new CommandException(
                    "run %s has no %s%s: use the plural resource with its group, as in deployments.apps/shop/web%s"
                            .formatted(
                                    run,
                                    String.join(", ", missingObjects),
                                    namespaces.isEmpty() ? "" : " in namespace " + String.join(", ", namespaces),
                                    suggest(missingObjects, scope -> scope.names().stream())));
        }
    }

    private String suggest(Set<String> missing, Function<EntryScope, Stream<String>> names) {
        try (Stream<Entry> entries = delegate.entries()) {
            return NearestName.suggest(
                    missing.iterator().next(),
                    entries.map(EntryScope::of)
                            .flatMap(names)
                            .filter(name -> !name.isEmpty() && !missing.contains(name))
                            .distinct()
                            .toList());
        }
    }

    private boolean isInNamespaces(EntryScope owner) {
        return namespaces.isEmpty() || namespaces.contains(owner.namespace());
    }

    @Override
    public Stream<Entry> entries() {
        return delegate.entries().filter(entry -> {
            EntryScope owner = EntryScope.of(entry);
            return isInNamespaces(owner)
                    && (objects.isEmpty() || owner.names().stream().anyMatch(objects::contains));
        });
    }

    @Override
    public Run run() {
        return delegate.run();
    }

    @Override
    public byte[] read(Entry entry) {
        return delegate.read(entry);
    }

    @Override
    public VolumeReader open(StoredVolume volume) {
        return delegate.open(volume);
    }

    @Override
    public InputStream open(Entry entry) {
        return delegate.open(entry);
    }

    @Override
    public void close() {
        // The caller closes the run.
    }
}
