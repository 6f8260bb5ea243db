package io.davit.network.dns;

import java.util.List;

/**
 * A response of the cluster DNS.
 *
 * @param additionalRecords the records of the additional section
 */
public record DnsResponse(Outcome outcome, List<DnsRecord> records, List<DnsRecord> additionalRecords) {

    /** Whether the name exists. */
    public enum Outcome {
        /** The name exists, but may have no records of the requested type. */
        KNOWN,
        /** The name does not exist: NXDOMAIN. */
        UNKNOWN,
        /** The name is outside the cluster domain. */
        OUT_OF_ZONE
    }

    static final DnsResponse NXDOMAIN = new DnsResponse(Outcome.UNKNOWN, List.of(), List.of());
    static final DnsResponse OUT_OF_ZONE = new DnsResponse(Outcome.OUT_OF_ZONE, List.of(), List.of());
    static final DnsResponse EMPTY = new DnsResponse(Outcome.KNOWN, List.of(), List.of());
}
