package io.davit.network.dns;

/** The supported DNS query types. */
public enum RecordType {
    A,
    AAAA,
    CNAME,
    SRV,
    PTR,
    TXT,
    NS,
    SOA,
    OTHER;

    boolean matches(DnsRecord record) {
        return switch (record) {
            case DnsRecord.Address address -> this == (address.address().indexOf(':') < 0 ? A : AAAA);
            case DnsRecord.Cname ignored -> this == A || this == AAAA || this == CNAME;
            case DnsRecord.Srv ignored -> this == SRV;
            case DnsRecord.Ptr ignored -> this == PTR;
            case DnsRecord.Txt ignored -> this == TXT;
            case DnsRecord.Ns ignored -> this == NS;
            case DnsRecord.Soa ignored -> this == SOA;
        };
    }
}
