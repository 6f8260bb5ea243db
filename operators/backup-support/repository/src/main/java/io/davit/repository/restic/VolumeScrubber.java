package io.davit.repository.restic;

import io.davit.repository.error.RepositoryException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads a share of a restic repository each day. A file's hash determines its day, and missed days are made up. */
final class VolumeScrubber {

    private VolumeScrubber() {}

    static List<RepositoryException> scrub(
            ResticRepository repository, List<StoredVolume> volumes, int days, Instant since, Instant now) {
        long today = epochDay(now);
        Set<String> markers = repository.list(ResticRepository.SCRUBBED_PREFIX).keySet();
        long done = ResticRepository.markerNumbers(markers, ResticRepository.SCRUBBED_PREFIX)
                .filter(day -> day <= today)
                .max()
                .orElse(epochDay(since));
        if (done >= today) {
            return List.of();
        }
        Map<Integer, Set<String>> shares = volumes.stream()
                .flatMap(volume -> repository.readInventory(volume.inventory()).stream())
                .flatMap(inventory -> inventory.fileSizes().keySet().stream())
                .collect(Collectors.groupingBy(
                        file -> Math.floorMod(ResticRepository.parseId(file).first(), days), Collectors.toSet()));
        VolumeCheck check = new VolumeCheck(repository);
        List<RepositoryException> problems = new ArrayList<>();
        for (long day = Math.max(done, today - days) + 1; day <= today; day++) {
            problems.addAll(check.verifyFiles(shares.getOrDefault(Math.floorMod(day, days), Set.of())));
            repository.createMarker(ResticRepository.SCRUBBED_PREFIX + day);
            markers.forEach(repository::deleteMarker);
            markers = Set.of(ResticRepository.SCRUBBED_PREFIX + day);
        }
        return problems;
    }

    private static long epochDay(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC).toEpochDay();
    }
}
