package io.davit.registry.admission.podsecurity;

import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The Pod Security policy in a namespace's labels. An invalid label makes enforce use the strictest level and latest
 * version, and makes audit and warn report nothing.
 *
 * @param enforceLevel violations cause rejection
 * @param auditLevel violations cause an audit annotation
 * @param warnLevel violations cause a warning; defaults to at least {@code enforceLevel}
 * @param errors the invalid labels
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/security/pod-security-admission/#pod-security-admission-labels-for-namespaces">Labels
 *     for namespaces</a>
 */
public record NamespacePolicy(
        LevelVersion enforceLevel, LevelVersion auditLevel, LevelVersion warnLevel, List<Cause> errors) {

    /** The prefix of labels and audit annotations such as {@code enforce} and {@code audit-version}. */
    public static final String LABEL_PREFIX = "pod-security.kubernetes.io/";

    private static final String ENFORCE_LABEL = LABEL_PREFIX + "enforce";
    private static final String AUDIT_LABEL = LABEL_PREFIX + "audit";
    private static final String WARN_LABEL = LABEL_PREFIX + "warn";
    private static final String VERSION_SUFFIX = "-version";

    /** The default policy for unlabeled namespaces. */
    public static final NamespacePolicy NONE =
            new NamespacePolicy(LevelVersion.PRIVILEGED, LevelVersion.PRIVILEGED, LevelVersion.PRIVILEGED, List.of());

    public static NamespacePolicy of(Map<String, String> labels) {
        return of(labels, NONE);
    }

    /**
     * @param defaults the defaults for missing labels
     */
    static NamespacePolicy of(Map<String, String> labels, NamespacePolicy defaults) {
        if (labels.keySet().stream().noneMatch(label -> label.startsWith(LABEL_PREFIX))) {
            return defaults;
        }
        FieldErrors errors = new FieldErrors();
        LevelVersion enforce =
                parseLevelVersion(labels, ENFORCE_LABEL, defaults.enforceLevel, Level.RESTRICTED, errors);
        LevelVersion audit = parseLevelVersion(labels, AUDIT_LABEL, defaults.auditLevel, Level.PRIVILEGED, errors);
        LevelVersion warn = parseLevelVersion(labels, WARN_LABEL, defaults.warnLevel, Level.PRIVILEGED, errors);
        String enforced = labels.get(ENFORCE_LABEL);
        if (enforced != null
                && Level.parse(enforced) != null
                && !labels.containsKey(WARN_LABEL)
                && enforce.level().isStricterThan(warn.level())) {
            warn = new LevelVersion(
                    enforce.level(),
                    labels.containsKey(WARN_LABEL + VERSION_SUFFIX) ? warn.version() : enforce.version());
        }
        return new NamespacePolicy(enforce, audit, warn, errors.causes());
    }

    private static LevelVersion parseLevelVersion(
            Map<String, String> labels, String mode, LevelVersion defaults, Level fallback, FieldErrors errors) {
        String level = labels.get(mode);
        Level desired = defaults.level();
        if (level != null) {
            desired = orElse(
                    Level.parse(level),
                    fallback,
                    () -> errors.invalid(labelPath(mode), level, "must be one of privileged, baseline, restricted"));
        }
        String version = labels.get(mode + VERSION_SUFFIX);
        Version since = defaults.version();
        if (version != null) {
            since = orElse(
                    Version.parse(version),
                    Version.LATEST,
                    () -> errors.invalid(labelPath(mode + VERSION_SUFFIX), version, "must be \"latest\" or \"v1.x\""));
        }
        return new LevelVersion(desired, since);
    }

    private static <T> T orElse(@Nullable T parsed, T fallback, Runnable onError) {
        if (parsed != null) {
            return parsed;
        }
        onError.run();
        return fallback;
    }

    private static FieldPath labelPath(String label) {
        return FieldPath.of("metadata", "labels").key(label);
    }

    /** Returns whether all modes allow every pod. */
    public boolean isFullyPrivileged() {
        return errors.isEmpty() && enforceLevel.isPrivileged() && neverWarnsOrAudits();
    }

    /** Returns whether an admitted pod never causes a warning or an audit annotation. */
    public boolean neverWarnsOrAudits() {
        return errors.isEmpty() && auditLevel.isPrivileged() && warnLevel.isPrivileged();
    }

    /** Formats the label errors; empty if there are none. */
    String formatErrors() {
        List<String> messages = errors.stream()
                .map(error -> error.field() + ": " + error.message())
                .toList();
        String all = String.join(", ", messages);
        return messages.size() > 1 ? "[" + all + "]" : all;
    }
}
