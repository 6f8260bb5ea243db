package io.davit.admission.verdict;

/** The action taken on a policy violation, as in {@code validationActions}. */
public enum Action {
    Deny,
    Warn,
    Audit
}
