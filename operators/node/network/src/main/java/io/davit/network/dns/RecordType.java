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

    boolean wants(DnsRecord record) {
        return switch (record) {
            case DnsRecord.Address address -> this == (address.address().indexOf(':') < 0 ? A : AAAA);
            case DnsRecord.Alias _ -> this == A || this == AAAA || this == CNAME;
            case DnsRecord.Location _ -> this == SRV;
            case DnsRecord.Pointer _ -> this == PTR;
            case DnsRecord.Text _ -> this == TXT;
            case DnsRecord.Server _ -> this == NS;
            case DnsRecord.Zone _ -> this == SOA;
        };
    }
}
