package io.davit.builtin.batch;

import io.davit.builtin.pods.PodTemplateRules;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.ApiException;
import io.davit.model.name.Names;
import io.davit.model.selector.LabelSelector;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Validates the spec of a Job, or of a CronJob's Job template.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/job/">Jobs</a>
 */
final class JobSpecRules {

    private static final int MAX_MANAGED_BY_LENGTH = 63;
    private static final int MAX_PARALLELISM = 100_000;
    private static final int MAX_FAILED_INDEXES = 100_000;
    private static final int COMPLETIONS_SOFT_LIMIT = 100_000;
    private static final int MAX_PARALLELISM_HIGH_COMPLETIONS = 10_000;
    private static final Pattern MANAGED_BY_PATH_PATTERN = Pattern.compile("[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+");

    private JobSpecRules() {}

    /** Validates the spec of a Job, which must have a selector that matches its template. */
    static void validateSpec(Field spec, FieldValidator fieldValidator) {
        validateSpecWithoutSelector(spec, fieldValidator);
        Field selector = spec.get("selector");
        if (selector.isAbsent()) {
            fieldValidator.required(selector);
        } else {
            fieldValidator.validateLabelSelector(selector);
        }
        Field labels = spec.get("template").get("metadata").get("labels");
        TreeMap<String, String> templateLabels = new TreeMap<>();
        labels.entries()
                .forEach(label -> templateLabels.put(label.key(), label.value().text()));
        try {
            if (!LabelSelector.of(selector.value()).matches(templateLabels)) {
                fieldValidator.invalid(labels, "`selector` does not match template `labels`");
            }
        } catch (ApiException notValid) {
            // The individual errors were reported above.
            return;
        }
    }

    static void validateSpecWithoutSelector(Field spec, FieldValidator fieldValidator) {
        for (String field : List.of(
                "parallelism",
                "completions",
                "activeDeadlineSeconds",
                "backoffLimit",
                "ttlSecondsAfterFinished",
                "backoffLimitPerIndex",
                "maxFailedIndexes")) {
            fieldValidator.validateNonNegative(spec.get(field));
        }
        if (spec.get("maxFailedIndexes").isPresent()
                && spec.get("backoffLimitPerIndex").isAbsent()) {
            fieldValidator.required(spec.get("backoffLimitPerIndex"), "when maxFailedIndexes is specified");
        }
        validateManagedBy(spec.get("managedBy"), fieldValidator);
        validateCompletionMode(spec, fieldValidator);
        JobPolicyRules.validatePodFailurePolicy(spec, fieldValidator);
        if (spec.get("successPolicy").isPresent()) {
            if (spec.get("completionMode").textEquals("Indexed")) {
                JobPolicyRules.validateSuccessPolicy(spec, fieldValidator);
            } else {
                fieldValidator
                        .errors()
                        .invalid(
                                spec.get("successPolicy").path(),
                                GoStructFormat.format(
                                        "SuccessPolicy",
                                        spec.get("successPolicy").value()),
                                "requires indexed completion mode");
            }
        }
        validatePodReplacementPolicy(spec, fieldValidator);
        PodTemplateRules.validateTemplate(spec.get("template"), fieldValidator.errors());
        validateRestartPolicy(spec, fieldValidator);
    }

    private static void validateManagedBy(Field managedBy, FieldValidator fieldValidator) {
        if (managedBy.isAbsent()) {
            return;
        }
        String text = managedBy.text();
        int slash = text.indexOf('/');
        if (text.isEmpty()) {
            fieldValidator.required(managedBy);
        } else if (slash <= 0 || slash == text.length() - 1) {
            fieldValidator.invalid(managedBy, "must be a domain-prefixed path (such as \"acme.io/foo\")");
        } else {
            String host = text.substring(0, slash);
            String path = text.substring(slash + 1);
            Names.dns1123Subdomain(host)
                    .forEach(problem -> fieldValidator.errors().invalid(managedBy.path(), host, problem));
            if (!MANAGED_BY_PATH_PATTERN.matcher(path).matches()) {
                fieldValidator
                        .errors()
                        .invalid(
                                managedBy.path(),
                                path,
                                "Invalid path (regex used for validation is '" + MANAGED_BY_PATH_PATTERN.pattern()
                                        + "')");
            }
        }
        fieldValidator.validateMaxLength(managedBy, MAX_MANAGED_BY_LENGTH);
    }

    private static void validateCompletionMode(Field spec, FieldValidator fieldValidator) {
        Field mode = spec.get("completionMode");
        if (mode.isPresent()) {
            fieldValidator.validateOneOf(mode, "NonIndexed", "Indexed");
        }
        if (mode.textEquals("Indexed")) {
            validateIndexedJob(spec, fieldValidator);
        } else if (mode.isAbsent() || mode.textEquals("NonIndexed")) {
            for (String field : List.of("backoffLimitPerIndex", "maxFailedIndexes")) {
                if (spec.get(field).isPresent()) {
                    fieldValidator.invalid(spec.get(field), "requires indexed completion mode");
                }
            }
        }
    }

    private static void validateIndexedJob(Field spec, FieldValidator fieldValidator) {
        Field completions = spec.get("completions");
        Field parallelism = spec.get("parallelism");
        Field failed = spec.get("maxFailedIndexes");
        if (completions.isAbsent()) {
            fieldValidator.required(completions, "when completion mode is Indexed");
        }
        validateMaximum(parallelism, MAX_PARALLELISM, " when completion mode is Indexed", fieldValidator);
        if (completions.isPresent() && failed.isPresent() && failed.longValue() > completions.longValue()) {
            fieldValidator.invalid(failed, "must be less than or equal to completions");
        }
        validateMaximum(failed, MAX_FAILED_INDEXES, "", fieldValidator);
        if (completions.longValue() > COMPLETIONS_SOFT_LIMIT
                && spec.get("backoffLimitPerIndex").isPresent()) {
            String qualifier =
                    " when completions are above " + COMPLETIONS_SOFT_LIMIT + " and used with backoff limit per index";
            if (failed.isAbsent()) {
                fieldValidator.required(
                        failed, "must be specified when completions is above " + COMPLETIONS_SOFT_LIMIT);
            }
            validateMaximum(parallelism, MAX_PARALLELISM_HIGH_COMPLETIONS, qualifier, fieldValidator);
            validateMaximum(failed, MAX_PARALLELISM_HIGH_COMPLETIONS, qualifier, fieldValidator);
        }
    }

    private static void validateMaximum(Field number, int max, String qualifier, FieldValidator fieldValidator) {
        if (number.longValue() > max) {
            fieldValidator.invalid(number, "must be less than or equal to " + max + qualifier);
        }
    }

    private static void validatePodReplacementPolicy(Field spec, FieldValidator fieldValidator) {
        Field policy = spec.get("podReplacementPolicy");
        if (policy.isAbsent()) {
            return;
        }
        if (spec.get("podFailurePolicy").isPresent()) {
            fieldValidator.validateOneOf(policy, "Failed");
        } else {
            fieldValidator.validateOneOf(policy, "Failed", "TerminatingOrFailed");
        }
    }

    private static void validateRestartPolicy(Field spec, FieldValidator fieldValidator) {
        Field policy = spec.get("template").get("spec").get("restartPolicy");
        if (policy.text().isEmpty() || policy.textEquals("Always")) {
            fieldValidator.required(policy, "valid values: \"OnFailure\", \"Never\"");
        } else if (!policy.textEquals("OnFailure") && !policy.textEquals("Never")) {
            fieldValidator.validateOneOf(policy, "OnFailure", "Never");
        } else if (spec.get("podFailurePolicy").isPresent() && !policy.textEquals("Never")) {
            fieldValidator.invalid(policy, "only \"Never\" is supported when podFailurePolicy is specified");
        }
    }
}
