package io.davit.repository.blobstore;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;

/** Finds the version of each object that was current at a time in the past. Thread-safe. */
final class S3Versions {

    /** @param isDeleteMarker whether the object was deleted at that time, instead of written */
    record Version(String key, String id, Instant time, long size, boolean isDeleteMarker) {}

    /** The version ID of what was written while versioning was off or suspended. */
    static final String NULL_ID = "null";

    private final S3Client client;
    private final String bucket;
    private final Instant time;

    /** The past does not change, so a listing also serves the reads that follow. */
    private final Map<String, Version> listed = new ConcurrentHashMap<>();

    private volatile boolean isVersity;

    S3Versions(S3Client client, String bucket, Instant time) {
        this.client = client;
        this.bucket = bucket;
        this.time = time;
    }

    /** Returns the objects that existed, by key. */
    SortedMap<String, Version> list(String prefix) {
        SortedMap<String, Version> current = currentAt(
                time,
                client.listObjectVersionsPaginator(list -> list.bucket(bucket).prefix(prefix)).stream()
                        .flatMap(this::versionsOf));
        listed.putAll(current);
        return current;
    }

    Optional<Version> find(String key) {
        return Optional.ofNullable(listed.get(key))
                .or(() -> Optional.ofNullable(list(key).get(key)));
    }

    /** @param versions those of each key newest first, as S3 lists them, with delete markers anywhere */
    static SortedMap<String, Version> currentAt(Instant time, Stream<Version> versions) {
        SortedMap<String, Version> current = new TreeMap<>();
        versions.filter(version -> !version.time().isAfter(time))
                .forEachOrdered(version -> current.merge(version.key(), version, S3Versions::later));
        current.values().removeIf(Version::isDeleteMarker);
        return current;
    }

    /** Amazon's times are whole seconds. A file that was written and deleted within one is shown, because a spare file is harmless. */
    private static Version later(Version first, Version second) {
        int order = second.time().compareTo(first.time());
        return order > 0 || (order == 0 && first.isDeleteMarker()) ? second : first;
    }

    private Stream<Version> versionsOf(ListObjectVersionsResponse page) {
        List<Version> versions = Stream.concat(
                        page.versions().stream()
                                .map(each -> new Version(
                                        each.key(), each.versionId(), each.lastModified(), each.size(), false)),
                        page.deleteMarkers().stream()
                                .map(each -> new Version(each.key(), each.versionId(), each.lastModified(), 0, true)))
                .toList();
        if (versions.stream().anyMatch(each -> Versity.creationTime(each.id()).isPresent())) {
            isVersity = true;
        }
        return isVersity ? versions.stream().map(S3Versions::withTimeFromId) : versions.stream();
    }

    /** A version whose ID has no time is from before versioning was enabled. */
    private static Version withTimeFromId(Version version) {
        Instant created = Versity.creationTime(version.id()).orElse(Instant.EPOCH);
        return new Version(version.key(), version.id(), created, version.size(), version.isDeleteMarker());
    }
}
