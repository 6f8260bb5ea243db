package io.davit.registry.admission.podsecurity;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** All checks for all versions, in reporting order. */
final class Checks {

    private static final List<Check> ALL_CHECKS = List.of(
                    AppArmor.CHECK,
                    CapabilitiesBaseline.CHECK,
                    HostNamespaces.CHECK,
                    HostPathVolumes.CHECK,
                    HostPorts.CHECK,
                    HostProbesAndLifecycle.CHECK,
                    Privileged.CHECK,
                    ProcMount.BASELINE_CHECK,
                    SeLinux.CHECK,
                    Seccomp.BASELINE_CHECK,
                    Sysctls.CHECK,
                    WindowsHostProcess.CHECK,
                    PrivilegeEscalation.CHECK,
                    CapabilitiesRestricted.CHECK,
                    ProcMount.RESTRICTED_CHECK,
                    VolumeTypes.CHECK,
                    RunAsNonRoot.CHECK,
                    RunAsUser.CHECK,
                    Seccomp.RESTRICTED_CHECK)
            .stream()
            .sorted(Comparator.comparing(Check::level).thenComparing(Check::id))
            .toList();

    /** The latest minor version that changed a check. */
    private static final long LATEST_MINOR_VERSION = ALL_CHECKS.stream()
            .mapToLong(check -> check.rulesByMinorVersion().lastKey())
            .max()
            .orElse(0);

    private static final List<List<PodRule>> BASELINE_RULES_BY_VERSION = rulesByVersion(Level.BASELINE);
    private static final List<List<PodRule>> RESTRICTED_RULES_BY_VERSION = rulesByVersion(Level.RESTRICTED);

    private Checks() {}

    /** Evaluates a pod against a level and version. */
    static AggregateCheckResult evaluate(LevelVersion levelVersion, EvaluatedPod pod) {
        return new AggregateCheckResult(rulesFor(levelVersion).stream()
                .map(rule -> rule.check(pod))
                .filter(Objects::nonNull)
                .toList());
    }

    private static List<PodRule> rulesFor(LevelVersion levelVersion) {
        Version version = levelVersion.version();
        int minor = (int) (version.isLatest() ? LATEST_MINOR_VERSION : Math.min(version.minor(), LATEST_MINOR_VERSION));
        return switch (levelVersion.level()) {
            case PRIVILEGED -> List.of();
            case BASELINE -> BASELINE_RULES_BY_VERSION.get(minor);
            case RESTRICTED -> RESTRICTED_RULES_BY_VERSION.get(minor);
        };
    }

    private static List<List<PodRule>> rulesByVersion(Level level) {
        return LongStream.rangeClosed(0, LATEST_MINOR_VERSION)
                .mapToObj(minor -> computeRules(level, minor))
                .toList();
    }

    private static List<PodRule> computeRules(Level level, long minor) {
        List<Check> applicable = ALL_CHECKS.stream()
                .filter(check -> !check.level().isStricterThan(level) && check.ruleFor(minor) != null)
                .toList();
        Set<String> replaced = applicable.stream().map(Check::overriddenId).collect(Collectors.toSet());
        return applicable.stream()
                .filter(check -> !replaced.contains(check.id()))
                .map(check -> check.ruleFor(minor))
                .filter(Objects::nonNull)
                .toList();
    }
}
