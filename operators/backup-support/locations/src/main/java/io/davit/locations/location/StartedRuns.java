package io.davit.locations.location;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latest runs that a cluster has started, which it can then recognize even if their objects are deleted.
 *
 * @param starts oldest first
 */
record StartedRuns(List<Start> starts) {

    private static final int MAX_STARTS = 200;
    private static final int UID_PREFIX_LENGTH = 8;
    private static final Pattern START = Pattern.compile("([^@ ]+)@([0-9]{1,12})");

    /** @param uidPrefix identifies the run's BackupRun or EtcdSnapshot */
    record Start(String uidPrefix, Instant time) {}

    /** Parses the result of {@link #format}, and ignores anything else. */
    static StartedRuns parse(String text) {
        return new StartedRuns(START.matcher(text)
                .results()
                .map(each -> new Start(each.group(1), Instant.ofEpochSecond(Long.parseLong(each.group(2)))))
                .toList());
    }

    String format() {
        return starts.stream()
                .map(start -> start.uidPrefix() + "@" + start.time().getEpochSecond())
                .collect(Collectors.joining(" "));
    }

    StartedRuns with(String uid, Instant time) {
        return new StartedRuns(Stream.concat(
                        starts.stream().skip(Math.max(0, starts.size() + 1 - MAX_STARTS)),
                        Stream.of(new Start(uid.substring(0, Math.min(uid.length(), UID_PREFIX_LENGTH)), time)))
                .toList());
    }

    boolean contains(String uid) {
        return starts.stream().anyMatch(start -> uid.startsWith(start.uidPrefix()));
    }

    /** Returns the time after which no start is missing. */
    Optional<Instant> completeAfter() {
        return starts.stream().findFirst().map(start -> start.time().plusSeconds(1));
    }
}
