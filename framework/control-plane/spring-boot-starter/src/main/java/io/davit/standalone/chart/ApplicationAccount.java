package io.davit.standalone.chart;

/** The service account of the operators. Its names are fixed, so that a renamed application keeps its Lease and its keys. */
public final class ApplicationAccount {

    public static final String NAMESPACE = "davit-system";
    public static final String NAME = "application";

    private ApplicationAccount() {}
}
