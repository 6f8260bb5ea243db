package io.davit.admission.verdict;

/** What follows when an object breaks a policy, as {@code validationActions} names it. */
public enum Action {
    Deny,
    Warn,
    Audit
}
