package io.davit.builtin.rules;

import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Validates IP addresses and CIDRs. The validation methods return Kubernetes' error messages, or an empty list for a
 * valid value.
 */
public final class IpValidation {

    private IpValidation() {}

    /** Returns {@code IPv4} or {@code IPv6}. */
    public static String familyName(Ip address) {
        return address.isV6() ? "IPv6" : "IPv4";
    }

    /** Validates an IP address, rejecting leading zeros and IPv4-mapped IPv6 addresses. */
    public static List<String> validateAddress(String text) {
        Ip address = Ip.lenient(text);
        if (address == null) {
            return List.of(Ip.INVALID);
        }
        if (Ip.strict(text) != null) {
            return List.of();
        }
        return List.of(
                isIpv4Mapped(text, address) ? "must not be an IPv4-mapped IPv6 address" : "must not have leading 0s");
    }

    /** Validates an IP address that must be in canonical form, such as one that is used as a name. */
    public static List<String> validateCanonicalAddress(String text) {
        Ip address = Ip.strict(text);
        if (address == null) {
            return List.of(Ip.INVALID);
        }
        String canonical = address.toString();
        return canonical.equals(text) ? List.of() : List.of("must be in canonical form (\"" + canonical + "\")");
    }

    /** Validates a CIDR, rejecting leading zeros, IPv4-mapped IPv6 addresses, and host bits. */
    public static List<String> validateCidr(String text) {
        Cidr block = Cidr.lenient(text);
        if (block == null) {
            return List.of(Cidr.INVALID);
        }
        List<String> problems = new ArrayList<>();
        if (isIpv4Mapped(text, block.address())) {
            problems.add("must not have an IPv4-mapped IPv6 address");
        } else if (Cidr.strict(text) == null) {
            problems.add("must not have leading 0s in IP or prefix length");
        }
        if (!block.isNetwork()) {
            problems.add("must not have bits set beyond the prefix length");
        }
        return problems;
    }

    /** Validates the address of a network interface with its prefix length, such as {@code 192.0.2.5/24}. */
    public static List<String> validateInterfaceAddress(String text) {
        Cidr cidr = Cidr.strict(text);
        if (cidr == null) {
            return List.of("must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)");
        }
        String canonical = cidr.address() + "/" + cidr.length();
        return canonical.equals(text) ? List.of() : List.of("must be in canonical form (\"" + canonical + "\")");
    }

    /** Like {@link #validateCidr}, and requires the canonical form. */
    public static List<String> validateCanonicalCidr(String text) {
        List<String> problems = new ArrayList<>(validateCidr(text));
        Cidr block = Cidr.lenient(text);
        if (problems.isEmpty() && block != null && !block.toString().equals(text)) {
            problems.add("must be in canonical form (\"" + block + "\")");
        }
        return problems;
    }

    /** Rejects the addresses that endpoints must not have: unspecified, loopback and link-local. */
    public static List<String> validateEndpointIp(String text) {
        Ip address = Ip.lenient(text);
        if (address == null) {
            return List.of("must be a valid IP address");
        }
        List<String> problems = new ArrayList<>();
        if (address.isUnspecified()) {
            problems.add("may not be unspecified (" + text + ")");
        }
        if (address.isLoopback()) {
            problems.add("may not be in the loopback range (127.0.0.0/8, ::1/128)");
        }
        if (address.isLinkLocalUnicast()) {
            problems.add("may not be in the link-local range (169.254.0.0/16, fe80::/10)");
        }
        if (address.isLinkLocalMulticast()) {
            problems.add("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
        }
        return problems;
    }

    /** Returns whether the addresses or CIDRs include both IP families. */
    public static boolean isDualStack(Collection<String> addresses) {
        Set<Boolean> families = new HashSet<>();
        for (String text : addresses) {
            Ip address = Ip.lenient(text.split("/", 2)[0]);
            if (address != null) {
                families.add(address.isV6());
            }
        }
        return families.size() == 2;
    }

    /** Returns whether both CIDRs are valid and of the same IP family. */
    public static boolean isSameFamily(String block, String other) {
        Cidr one = Cidr.lenient(block);
        Cidr two = Cidr.lenient(other);
        return one != null
                && two != null
                && one.address().isV6() == two.address().isV6();
    }

    /** Returns whether {@code other} is a strict subset of {@code block}. */
    public static boolean strictlyContains(Cidr block, Cidr other) {
        return other.length() > block.length() && block.contains(other.address());
    }

    /** Returns a warning for an address that is valid but not canonical; otherwise an empty list. */
    public static List<String> addressWarnings(String path, String text) {
        Ip address = Ip.lenient(text);
        if (address == null || address.toString().equals(text)) {
            return List.of();
        }
        return address.isV6()
                ? List.of(path + ": IPv6 address \"" + text + "\" should be in RFC 5952 canonical format (\"" + address
                        + "\")")
                : List.of(path + ": non-standard IP address \"" + text
                        + "\" will be considered invalid in a future Kubernetes release: use \"" + address + "\"");
    }

    /** Like {@link #addressWarnings}, for a CIDR. */
    public static List<String> cidrWarnings(String path, String text) {
        Cidr block = Cidr.lenient(text);
        if (block == null || block.toString().equals(text)) {
            return List.of();
        }
        if (!validateCidr(text).isEmpty()) {
            return List.of(path + ": non-standard CIDR value \"" + text
                    + "\" will be considered invalid in a future Kubernetes release: use \"" + block + "\"");
        }
        return List.of(
                path + ": IPv6 CIDR value \"" + text + "\" should be in RFC 5952 canonical format (\"" + block + "\")");
    }

    private static boolean isIpv4Mapped(String text, Ip address) {
        return address.isV4() && text.indexOf(':') >= 0;
    }
}
