package io.davit.network.dns;

/** A DNS resource record. Names end with a dot. */
public sealed interface DnsRecord {

    String name();

    /** A or AAAA. */
    record Address(String name, String address) implements DnsRecord {}

    /** CNAME. */
    record Cname(String name, String target) implements DnsRecord {}

    /** SRV, always of priority 0. */
    record Srv(String name, int weight, int port, String target) implements DnsRecord {}

    /** PTR. */
    record Ptr(String name, String target) implements DnsRecord {}

    /** TXT. */
    record Txt(String name, String text) implements DnsRecord {}

    /** NS. */
    record Ns(String name, String target) implements DnsRecord {}

    /** SOA. */
    record Soa(String name, String primaryNameServer, String mailbox) implements DnsRecord {}
}
