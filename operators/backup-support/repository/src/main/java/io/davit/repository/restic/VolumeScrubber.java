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
            ResticRepository repository, List<StoredVolume> volumes, int periodDays, Instant since, Instant now) {
        long today = epochDay(now);
        Set<String> markers =
                repository.list(ResticRepository.SCRUBBED_MARKER_PREFIX).keySet();
        long lastScrubbedDay = ResticRepository.parseMarkerSuffixes(markers, ResticRepository.SCRUBBED_MARKER_PREFIX)
                .filter(day -> day <= today)
                .max()
                .orElse(epochDay(since));
        if (lastScrubbedDay >= today) {
            return List.of();
        }
        Map<Integer, Set<String>> shares = volumes.stream()
                .flatMap(volume -> repository.readInventory(volume.inventory()).stream())
                .flatMap(inventory -> inventory.fileSizes().keySet().stream())
                .collect(Collectors.groupingBy(
                        file -> Math.floorMod(ResticRepository.parseId(file).word0(), periodDays), Collectors.toSet()));
        VolumeIntegrityChecker check = new VolumeIntegrityChecker(repository);
        List<RepositoryException> problems = new ArrayList<>();
        for (long day = Math.max(lastScrubbedDay, today - periodDays) + 1; day <= today; day++) {
            problems.addAll(check.verifyFiles(shares.getOrDefault(Math.floorMod(day, periodDays), Set.of())));
            repository.createMarker(ResticRepository.SCRUBBED_MARKER_PREFIX + day);
            markers.forEach(repository::deleteMarker);
            markers = Set.of(ResticRepository.SCRUBBED_MARKER_PREFIX + day);
        }
        return problems;
    }

    private static long epochDay(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC).toEpochDay();
    }
}
