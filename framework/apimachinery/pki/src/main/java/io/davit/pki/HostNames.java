package io.davit.pki;

import io.davit.model.name.Ip;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * The subject alternative names of a serving certificate.
 *
 * @param names lowercase DNS names
 * @param addresses IP addresses in the JDK's canonical form
 * @see <a href="https://kubernetes.io/docs/setup/best-practices/certificates/">PKI certificates and requirements</a>
 */
public record HostNames(Set<String> names, Set<String> addresses) {

    private static final int SAN_TYPE_DNS_NAME = 2;
    private static final int SAN_TYPE_IP_ADDRESS = 7;

    public HostNames {
        names = Set.copyOf(names);
        addresses = Set.copyOf(addresses);
    }

    /**
     * Separates DNS names from IP addresses. Invalid hosts such as {@code my_pc} are omitted, because no client could
     * verify them.
     */
    public static HostNames of(Collection<String> hosts) {
        Set<String> names = new LinkedHashSet<>();
        Set<String> addresses = new LinkedHashSet<>();
        for (String host : hosts) {
            // A certificate has neither the brackets nor the zone of an IPv6 address.
            Ip ip = Ip.lenient(host.replaceAll("^\\[|%.*|]$", ""));
            if (ip != null) {
                addresses.add(ip.toInetAddress().getHostAddress());
            } else {
                String name = host.toLowerCase(Locale.ROOT);
                if (isDnsName(name)) {
                    names.add(name);
                }
            }
        }
        return new HostNames(names, addresses);
    }

    /** Returns the subject alternative names of a certificate; empty if they cannot be parsed. */
    static HostNames of(X509Certificate certificate) {
        Set<String> hosts = new LinkedHashSet<>();
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names != null) {
                names.stream()
                        .filter(name -> name.getFirst().equals(SAN_TYPE_DNS_NAME)
                                || name.getFirst().equals(SAN_TYPE_IP_ADDRESS))
                        .forEach(name -> hosts.add((String) name.get(1)));
            }
        } catch (CertificateParsingException unreadable) {
            return new HostNames(Set.of(), Set.of());
        }
        return of(hosts);
    }

    /** Returns this machine's loopback names and host name. */
    public static HostNames ofThisMachine() {
        return of(List.of("localhost", "127.0.0.1", "::1", localHostName()));
    }

    /**
     * Returns the names of this machine, and those that pods use for the API server: {@code kubernetes.default.svc} and
     * its cluster IP.
     */
    public static HostNames ofApiServer(String serviceAddress) {
        return ofThisMachine()
                .and(of(List.of(
                        "kubernetes",
                        "kubernetes.default",
                        "kubernetes.default.svc",
                        "kubernetes.default.svc.cluster.local",
                        serviceAddress)));
    }

    /** Returns the union with other host names. */
    public HostNames and(HostNames other) {
        return new HostNames(union(names, other.names), union(addresses, other.addresses));
    }

    boolean containsAll(HostNames desired) {
        return names.containsAll(desired.names) && addresses.containsAll(desired.addresses);
    }

    private static Set<String> union(Set<String> left, Set<String> right) {
        Set<String> all = new TreeSet<>(left);
        all.addAll(right);
        return all;
    }

    private static String localHostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    private static boolean isDnsName(String name) {
        if (name.isEmpty() || name.length() > 253) {
            return false;
        }
        for (String label : name.split("\\.", -1)) {
            boolean validLabel = !label.isEmpty()
                    && label.length() <= 63
                    && label.chars().allMatch(c -> c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-')
                    && !label.startsWith("-")
                    && !label.endsWith("-");
            if (!validLabel) {
                return false;
            }
        }
        return true;
    }
}
