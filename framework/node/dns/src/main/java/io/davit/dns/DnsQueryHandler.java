package io.davit.dns;

import io.davit.network.dns.ClusterDnsZone;
import io.davit.network.dns.DnsRecord;
import io.davit.network.dns.DnsResponse;
import io.davit.network.dns.RecordType;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * Responds to DNS queries for cluster names. Other names are forwarded, or get REFUSED if there is no upstream server.
 */
final class DnsQueryHandler {

    /** The TTL in seconds, as in kubeadm's CoreDNS configuration. */
    private static final long TTL_SECONDS = 30;

    private static final int UDP_PAYLOAD_SIZE = 1232;
    private static final String ZONE_NAME = ClusterDnsZone.CLUSTER_DOMAIN + ".";

    private final ClusterDnsZone dnsZone;

    private final UpstreamServers upstream;

    DnsQueryHandler(ClusterDnsZone zone) {
        this(zone, UpstreamServers.NONE);
    }

    DnsQueryHandler(ClusterDnsZone dnsZone, UpstreamServers upstream) {
        this.upstream = upstream;
        this.dnsZone = dnsZone;
    }

    /** Returns the response, or empty if the message is not a query. */
    Optional<Message> handle(Message query, boolean ready) {
        Header header = query.getHeader();
        if (header.getFlag(Flags.QR)) {
            return Optional.empty();
        }
        Message response = new Message(header.getID());
        response.getHeader().setFlag(Flags.QR);
        response.getHeader().setOpcode(header.getOpcode());
        if (header.getFlag(Flags.RD)) {
            response.getHeader().setFlag(Flags.RD);
        }
        if (hasUpstream()) {
            response.getHeader().setFlag(Flags.RA);
        }
        Record request = query.getQuestion();
        if (request != null) {
            response.addRecord(request, Section.QUESTION);
        }
        response.getHeader().setRcode(resolveAndGetRcode(header, request, ready, response));
        if (query.getOPT() != null) {
            response.addRecord(new OPTRecord(UDP_PAYLOAD_SIZE, 0, 0), Section.ADDITIONAL);
        }
        return Optional.of(response);
    }

    private int resolveAndGetRcode(Header header, @Nullable Record request, boolean ready, Message response) {
        if (header.getOpcode() != Opcode.QUERY) {
            return Rcode.NOTIMP;
        }
        if (request == null) {
            return Rcode.FORMERR;
        }
        if (!ready) {
            return Rcode.SERVFAIL;
        }
        if (request.getDClass() != DClass.IN) {
            return Rcode.REFUSED;
        }
        DnsResponse result = dnsZone.resolve(request.getName().toString(), toRecordType(request.getType()));
        if (result.outcome() == DnsResponse.Outcome.OUT_OF_ZONE) {
            return hasUpstream() ? forward(request, response) : Rcode.REFUSED;
        }
        response.getHeader().setFlag(Flags.AA);
        result.records().forEach(each -> response.addRecord(toRecord(each), Section.ANSWER));
        result.additionalRecords().forEach(each -> response.addRecord(toRecord(each), Section.ADDITIONAL));
        if (hasUpstream()
                && request.getType() != Type.CNAME
                && !result.records().isEmpty()
                && result.records().getLast() instanceof DnsRecord.Cname alias
                && !alias.target().endsWith(ZONE_NAME)) {
            // C library resolvers do not follow a CNAME themselves.
            return forward(Record.newRecord(toName(alias.target()), request.getType(), DClass.IN), response);
        }
        if (result.records().isEmpty()) {
            // The SOA record gives the negative caching TTL.
            soaRecords().forEach(each -> response.addRecord(toRecord(each), Section.AUTHORITY));
        }
        return result.outcome() == DnsResponse.Outcome.KNOWN ? Rcode.NOERROR : Rcode.NXDOMAIN;
    }

    /** Returns whether a response may block on an upstream server. */
    boolean hasUpstream() {
        return !upstream.servers().isEmpty();
    }

    private int forward(Record request, Message response) {
        Message message = upstream.forward(request).orElse(null);
        if (message == null) {
            return Rcode.SERVFAIL;
        }
        for (int section : List.of(Section.ANSWER, Section.AUTHORITY)) {
            message.getSection(section).forEach(each -> response.addRecord(each, section));
        }
        return message.getRcode();
    }

    private List<DnsRecord> soaRecords() {
        return dnsZone.resolve(ZONE_NAME, RecordType.SOA).records();
    }

    private static RecordType toRecordType(int type) {
        return switch (type) {
            case Type.A -> RecordType.A;
            case Type.AAAA -> RecordType.AAAA;
            case Type.CNAME -> RecordType.CNAME;
            case Type.SRV -> RecordType.SRV;
            case Type.PTR -> RecordType.PTR;
            case Type.TXT -> RecordType.TXT;
            case Type.NS -> RecordType.NS;
            case Type.SOA -> RecordType.SOA;
            default -> RecordType.OTHER;
        };
    }

    private static Record toRecord(DnsRecord record) {
        Name name = toName(record.name());
        return switch (record) {
            case DnsRecord.Address found -> {
                InetAddress address = InetAddress.ofLiteral(found.address());
                yield address instanceof Inet4Address
                        ? new ARecord(name, DClass.IN, TTL_SECONDS, address)
                        : new AAAARecord(name, DClass.IN, TTL_SECONDS, address);
            }
            case DnsRecord.Cname alias -> new CNAMERecord(name, DClass.IN, TTL_SECONDS, toName(alias.target()));
            case DnsRecord.Srv at ->
                new SRVRecord(name, DClass.IN, TTL_SECONDS, 0, at.weight(), at.port(), toName(at.target()));
            case DnsRecord.Ptr pointer -> new PTRRecord(name, DClass.IN, TTL_SECONDS, toName(pointer.target()));
            case DnsRecord.Txt text -> new TXTRecord(name, DClass.IN, TTL_SECONDS, text.text());
            case DnsRecord.Ns server -> new NSRecord(name, DClass.IN, TTL_SECONDS, toName(server.target()));
            case DnsRecord.Soa zone ->
                new SOARecord(
                        name,
                        DClass.IN,
                        TTL_SECONDS,
                        toName(zone.primaryNameServer()),
                        toName(zone.mailbox()),
                        1,
                        7200,
                        1800,
                        86_400,
                        TTL_SECONDS);
        };
    }

    private static Name toName(String text) {
        try {
            return Name.fromString(text);
        } catch (TextParseException e) {
            throw new IllegalArgumentException("the API server accepted an invalid DNS name: " + text, e);
        }
    }
}
