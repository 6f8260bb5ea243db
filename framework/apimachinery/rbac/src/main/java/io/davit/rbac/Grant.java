package io.davit.rbac;

/** The grant of a role to one subject by one binding. */
final class Grant {

    private final Binding binding;
    private final Subject subject;
    private final Decision allowDecision = new Decision.Allow(this);

    Grant(Binding binding, Subject subject) {
        this.binding = binding;
        this.subject = subject;
    }

    Binding binding() {
        return binding;
    }

    /** Returns an allow decision with this grant as the reason. */
    Decision decision() {
        return allowDecision;
    }

    @Override
    public String toString() {
        return "RBAC: allowed by " + binding + " to " + subject;
    }
}
