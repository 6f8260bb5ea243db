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
            case DnsRecord.Alias ignored -> this == A || this == AAAA || this == CNAME;
            case DnsRecord.Location ignored -> this == SRV;
            case DnsRecord.Pointer ignored -> this == PTR;
            case DnsRecord.Text ignored -> this == TXT;
            case DnsRecord.Server ignored -> this == NS;
            case DnsRecord.Zone ignored -> this == SOA;
        };
    }
}
