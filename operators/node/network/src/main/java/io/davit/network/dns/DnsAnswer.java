package io.davit.network.dns;

import java.util.List;

/**
 * What the cluster's DNS says.
 *
 * @param additional what the client will ask next
 */
public record DnsAnswer(Outcome outcome, List<DnsRecord> records, List<DnsRecord> additional) {

    /** Whether there is such a name. */
    public enum Outcome {
        /** There is; it may have no records of the type that was asked for. */
        KNOWN,
        /** There is none: NXDOMAIN. */
        UNKNOWN,
        /** It is no name of the cluster. */
        ELSEWHERE
    }

    static final DnsAnswer UNKNOWN = new DnsAnswer(Outcome.UNKNOWN, List.of(), List.of());
    static final DnsAnswer ELSEWHERE = new DnsAnswer(Outcome.ELSEWHERE, List.of(), List.of());
    static final DnsAnswer EMPTY = new DnsAnswer(Outcome.KNOWN, List.of(), List.of());
}
