package io.davit.network;

/**
 * One step in the trace of a connection.
 *
 * @param name such as {@code DNS} or {@code Ingress policy}
 */
public record Step(String name, Result result, String because) {

    /** The name resolution step. */
    public static final String DNS = "DNS";

    /** The outcome of a step. */
    public enum Result {
        PASSES("passes"),
        /** The outcome cannot be determined from the cluster's objects. */
        UNSURE("unclear"),
        /** The connection is rejected, and the client gets an error. */
        ENDS("ends here"),
        /** The connection is dropped, and the client times out. */
        DROPS("ends here");

        private final String text;

        Result(String text) {
            this.text = text;
        }

        /** Returns whether the connection fails at this step. */
        public boolean isFailure() {
            return this == ENDS || this == DROPS;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
