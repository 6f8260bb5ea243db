package io.davit.cri.pods;

/** The result of running a probe once. */
record ProbeResult(Status status, String output) {

    static final ProbeResult SUCCESS = new ProbeResult(Status.SUCCESS, "");

    enum Status {
        SUCCESS,
        /** A success that deserves an Event. */
        WARNING,
        FAILURE,
        /** The probe could not run, which counts toward neither threshold. */
        UNKNOWN
    }

    static ProbeResult failure(String output) {
        return new ProbeResult(Status.FAILURE, output);
    }
}
