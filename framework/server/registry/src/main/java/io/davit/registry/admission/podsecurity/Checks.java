package io.davit.registry.admission.podsecurity;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** All checks for all versions, in reporting order. */
final class Checks {

    private static final List<Check> ALL = List.of(
                    AppArmor.CHECK,
                    AddedCapabilities.CHECK,
                    HostNamespaces.CHECK,
                    HostPathVolumes.CHECK,
                    HostPorts.CHECK,
                    ProbedHosts.CHECK,
                    Privileged.CHECK,
                    ProcMount.BASELINE,
                    SeLinux.CHECK,
                    Seccomp.BASELINE,
                    Sysctls.CHECK,
                    WindowsHostProcess.CHECK,
                    PrivilegeEscalation.CHECK,
                    DroppedCapabilities.CHECK,
                    ProcMount.RESTRICTED,
                    VolumeTypes.CHECK,
                    RunAsNonRoot.CHECK,
                    RunAsUser.CHECK,
                    Seccomp.RESTRICTED)
            .stream()
            .sorted(Comparator.comparing(Check::level).thenComparing(Check::id))
            .toList();

    /** The latest minor version that changed a check. */
    private static final long LATEST_MINOR =
            ALL.stream().mapToLong(check -> check.rules().lastKey()).max().orElse(0);

    private static final List<List<PodRule>> BASELINE = rulesByVersion(Level.BASELINE);
    private static final List<List<PodRule>> RESTRICTED = rulesByVersion(Level.RESTRICTED);

    private Checks() {}

    /** Evaluates a pod against a level and version. */
    static AggregateCheckResult evaluate(LevelVersion levelVersion, EvaluatedPod pod) {
        return new AggregateCheckResult(rules(levelVersion).stream()
                .map(rule -> rule.check(pod))
                .filter(Objects::nonNull)
                .toList());
    }

    private static List<PodRule> rules(LevelVersion levelVersion) {
        Version version = levelVersion.version();
        int minor = (int) (version.isLatest() ? LATEST_MINOR : Math.min(version.minor(), LATEST_MINOR));
        return switch (levelVersion.level()) {
            case PRIVILEGED -> List.of();
            case BASELINE -> BASELINE.get(minor);
            case RESTRICTED -> RESTRICTED.get(minor);
        };
    }

    private static List<List<PodRule>> rulesByVersion(Level level) {
        return LongStream.rangeClosed(0, LATEST_MINOR)
                .mapToObj(minor -> rules(level, minor))
                .toList();
    }

    private static List<PodRule> rules(Level level, long minor) {
        List<Check> due = ALL.stream()
                .filter(check -> !check.level().isStricterThan(level) && check.ruleFor(minor) != null)
                .toList();
        Set<String> replaced = due.stream().map(Check::overriddenId).collect(Collectors.toSet());
        return due.stream()
                .filter(check -> !replaced.contains(check.id()))
                .map(check -> check.ruleFor(minor))
                .filter(Objects::nonNull)
                .toList();
    }
}
