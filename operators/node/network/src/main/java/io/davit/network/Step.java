package io.davit.network;

/**
 * One thing that decides about a connection.
 *
 * @param name such as {@code DNS} or {@code Ingress policy}
 */
public record Step(String name, Result result, String because) {

    /** The step in which a name becomes an address. */
    public static final String DNS = "DNS";

    /** What becomes of the connection there. */
    public enum Result {
        PASSES("passes"),
        /** The cluster's objects alone do not tell. */
        UNSURE("unclear"),
        /** The client is told so. */
        ENDS("ends here"),
        /** The client waits in vain. */
        DROPS("ends here");

        private final String text;

        Result(String text) {
            this.text = text;
        }

        /** Whether it goes no further. */
        public boolean isEnd() {
            return this == ENDS || this == DROPS;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
