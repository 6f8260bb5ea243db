package io.davit.webhook.review;

import io.davit.operator.Admission;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the constraints and the checks of a webhook for one object, and collects what they report.
 *
 * <p>Existing violations become warnings only in an update of the metadata. A check throws at its first violation,
 * behind which a change of the spec could hide a new one.
 */
final class Validation {
    private static final Logger LOG = LoggerFactory.getLogger(Validation.class);

    private final List<String> violations = new ArrayList<>();
    private final Set<String> violationsOfUser = new HashSet<>();
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, String> auditAnnotations = new LinkedHashMap<>();

    /** Starts with the violations that were found before any check has run. */
    Validation(List<String> violations) {
        this.violations.addAll(violations);
    }

    /** @param admissions creates the argument for each check */
    void runChecks(AdmissionWebhook webhook, HasMetadata object, Supplier<Admission<HasMetadata>> admissions)
            throws Exception {
        boolean isMalformed = !violations.isEmpty();
        boolean mandatory = webhook.settings().mandatory();
        for (BeanMethod check : webhook.checks()) {
            Admission<HasMetadata> admission = admissions.get();
            boolean isRepeated = !check.step().isForAdmissionOnly();
            try {
                check.check(object, admission);
            } catch (Stalled e) {
                violations.add(String.valueOf(e.getMessage()));
                if (admission.dependsOnUser()) {
                    violationsOfUser.add(violations.getLast());
                }
            } catch (Waiting e) {
                // A method that has to wait does not make the object invalid, unless this is its only call.
                if (mandatory && !isRepeated) {
                    violations.add(String.valueOf(e.getMessage()));
                } else {
                    admission.warn(String.valueOf(e.getMessage()));
                }
            } catch (RuntimeException e) {
                // A check may rely on the constraints and the defaults.
                if (isMalformed) {
                    continue;
                }
                if (!mandatory || !isRepeated) {
                    throw e;
                }
                // Failing would reject the write, although the next reconciliation runs this check again.
                LOG.error("The check {} of the webhook {} failed", check.step().name(), webhook.name(), e);
            }
            warnings.addAll(admission.warnings());
            auditAnnotations.putAll(admission.auditAnnotations());
        }
    }

    /** Turns the violations that the stored object has as well into warnings. */
    void ratchet(Validation stored) {
        for (String violation : stored.violations) {
            if (!violationsOfUser.contains(violation) && violations.remove(violation)) {
                // The API server drops a warning with a line break.
                warnings.add("existing violation: " + violation.lines().collect(Collectors.joining(" ")));
            }
        }
    }

    List<String> violations() {
        return violations;
    }

    List<String> warnings() {
        return warnings;
    }

    Map<String, String> auditAnnotations() {
        return auditAnnotations;
    }
}
