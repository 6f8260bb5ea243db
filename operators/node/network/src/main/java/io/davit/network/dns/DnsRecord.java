package io.davit.network.dns;

/** A DNS resource record. Names end with a dot. */
public sealed interface DnsRecord {

    String name();

    /** A or AAAA. */
    record Address(String name, String address) implements DnsRecord {}

    /** CNAME. */
    record Alias(String name, String target) implements DnsRecord {}

    /** SRV, always of priority 0. */
    record Location(String name, int weight, int port, String target) implements DnsRecord {}

    /** PTR. */
    record Pointer(String name, String target) implements DnsRecord {}

    /** TXT. */
    record Text(String name, String text) implements DnsRecord {}

    /** NS. */
    record Server(String name, String target) implements DnsRecord {}

    /** SOA. */
    record Zone(String name, String server, String mailbox) implements DnsRecord {}
}
