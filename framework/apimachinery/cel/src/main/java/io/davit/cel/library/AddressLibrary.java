package io.davit.cel.library;

import com.google.re2j.Pattern;
import dev.cel.common.types.CelType;
import io.davit.cel.value.Failure;
import io.davit.cel.value.Opaque;
import io.davit.model.error.Quoted;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.model.name.IpFault;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The CEL functions for IP addresses and CIDRs.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#kubernetes-ip-address-library">Kubernetes IP
 *     address library</a>
 */
final class AddressLibrary {

    private static final Pattern PREFIX_LENGTH_PATTERN = Pattern.compile("0|[1-9][0-9]{0,2}");

    private record IpValue(Ip ip) implements Opaque {
        @Override
        public String typeName() {
            return "net.IP";
        }

        @Override
        public long size() {
            return ip.bytes().length;
        }

        @Override
        public String text() {
            return ip.toString();
        }
    }

    /** A CIDR as written, including any host bits. */
    private record CidrValue(Cidr cidr) implements Opaque {
        @Override
        public String typeName() {
            return "net.CIDR";
        }

        /** Returns the size of the prefix in bytes. */
        @Override
        public long size() {
            return (cidr.length() + 7) / 8;
        }

        @Override
        public String text() {
            return cidr.address() + "/" + cidr.length();
        }
    }

    private AddressLibrary() {}

    static List<Function> functions() {
        return List.of(
                Function.named("ip")
                        .global("string_to_ip", Types.IP, List.of(Types.STRING), a -> parseIp((String) a[0]))
                        .member(
                                "cidr_ip",
                                Types.IP,
                                List.of(Types.CIDR),
                                a -> new IpValue(cidrArgument(a).address()))
                        .build(),
                Function.named("isIP")
                        .global(
                                "is_ip",
                                Types.BOOL,
                                List.of(Types.STRING),
                                a -> parseIp((String) a[0]) instanceof IpValue)
                        .build(),
                Function.named("ip.isCanonical")
                        .global(
                                "ip_is_canonical",
                                Types.BOOL,
                                List.of(Types.STRING),
                                a -> parseIp((String) a[0]) instanceof IpValue address
                                        ? (Object) address.text().equals(a[0])
                                        : parseIp((String) a[0]))
                        .build(),
                Function.named("family")
                        .member(
                                "ip_family",
                                Types.INT,
                                List.of(Types.IP),
                                a -> ipArgument(a).isV4() ? 4L : 6L)
                        .build(),
                predicateFunction("isUnspecified", "ip_is_unspecified", Ip::isUnspecified),
                predicateFunction("isLoopback", "ip_is_loopback", Ip::isLoopback),
                predicateFunction("isLinkLocalMulticast", "ip_is_link_local_multicast", Ip::isLinkLocalMulticast),
                predicateFunction("isLinkLocalUnicast", "ip_is_link_local_unicast", Ip::isLinkLocalUnicast),
                predicateFunction("isGlobalUnicast", "ip_is_global_unicast", AddressLibrary::isGlobalUnicast),
                Function.named("string")
                        .global(
                                "ip_to_string",
                                Types.STRING,
                                List.of(Types.IP),
                                a -> ipArgument(a).toString())
                        .global("cidr_to_string", Types.STRING, List.of(Types.CIDR), a -> ((CidrValue) a[0]).text())
                        .build(),
                Function.named("cidr")
                        .global("string_to_cidr", Types.CIDR, List.of(Types.STRING), a -> parseCidr((String) a[0]))
                        .build(),
                Function.named("isCIDR")
                        .global(
                                "is_cidr",
                                Types.BOOL,
                                List.of(Types.STRING),
                                a -> parseCidr((String) a[0]) instanceof CidrValue)
                        .build(),
                Function.named("containsIP")
                        .member(
                                "cidr_contains_ip_string",
                                Types.BOOL,
                                List.of(Types.CIDR, Types.STRING),
                                a -> containsIp(a, parseIp((String) a[1])))
                        .member(
                                "cidr_contains_ip_ip",
                                Types.BOOL,
                                List.of(Types.CIDR, Types.IP),
                                a -> containsIp(a, a[1]))
                        .build(),
                Function.named("containsCIDR")
                        .member(
                                "cidr_contains_cidr_string",
                                Types.BOOL,
                                List.of(Types.CIDR, Types.STRING),
                                a -> containsCidr(a, parseCidr((String) a[1])))
                        .member(
                                "cidr_contains_cidr",
                                Types.BOOL,
                                List.of(Types.CIDR, Types.CIDR),
                                a -> containsCidr(a, a[1]))
                        .build(),
                Function.named("prefixLength")
                        .member("cidr_prefix_length", Types.INT, List.of(Types.CIDR), a ->
                                (long) cidrArgument(a).length())
                        .build(),
                Function.named("masked")
                        .member(
                                "cidr_masked",
                                Types.CIDR,
                                List.of(Types.CIDR),
                                a -> new CidrValue(new Cidr(
                                        cidrArgument(a).network(),
                                        cidrArgument(a).length())))
                        .build());
    }

    private static Function predicateFunction(String name, String id, Predicate<Ip> predicate) {
        List<CelType> parameters = List.of(Types.IP);
        return Function.named(name)
                .member(id, Types.BOOL, parameters, a -> predicate.test(ipArgument(a)))
                .build();
    }

    private static Ip ipArgument(Object[] arguments) {
        return ((IpValue) arguments[0]).ip();
    }

    private static Cidr cidrArgument(Object[] arguments) {
        return ((CidrValue) arguments[0]).cidr();
    }

    private static boolean isGlobalUnicast(Ip ip) {
        byte[] bytes = ip.bytes();
        boolean broadcast = ip.isV4() && bytes[0] == -1 && bytes[1] == -1 && bytes[2] == -1 && bytes[3] == -1;
        return !broadcast && !ip.isUnspecified() && !ip.isLoopback() && !ip.isMulticast() && !ip.isLinkLocalUnicast();
    }

    private static Object containsIp(Object[] arguments, Object other) {
        return other instanceof IpValue address
                ? (Object) cidrArgument(arguments).contains(address.ip())
                : invalidArgument(other);
    }

    private static Object containsCidr(Object[] arguments, Object other) {
        return other instanceof CidrValue block
                ? (Object) (cidrArgument(arguments).length() <= block.cidr().length()
                        && cidrArgument(arguments).contains(block.cidr().address()))
                : invalidArgument(other);
    }

    /** For an invalid address, Kubernetes reports a type error rather than a parse error. */
    private static Object invalidArgument(Object other) {
        return other instanceof Failure ? Failure.NO_SUCH_OVERLOAD : other;
    }

    private static Object parseIp(String text) {
        int zone = text.indexOf('%');
        if (zone >= 0
                && text.indexOf(':') >= 0
                && zone + 1 < text.length()
                && Ip.lenient(text.substring(0, zone)) != null) {
            return new Failure("IP address " + Quoted.of(text) + " with zone value is not allowed");
        }
        Ip ip = Ip.lenient(text);
        if (ip != null && ip.isV4() && text.indexOf(':') >= 0) {
            return new Failure("IPv4-mapped IPv6 address " + Quoted.of(text) + " is not allowed");
        }
        Ip strict = Ip.strict(text);
        return strict != null
                ? new IpValue(strict)
                : new Failure("IP Address " + Quoted.of(text) + " parse error during conversion from string: ParseAddr("
                        + Quoted.of(text) + "): " + IpFault.of(text));
    }

    private static Object parseCidr(String text) {
        String error = cidrError(text);
        if (error != null) {
            String prefix = "network address parse error during conversion from string: ";
            return new Failure(error.startsWith("IPv4-mapped") ? prefix + error : prefix + prefix + error);
        }
        Cidr cidr = Cidr.strict(text);
        return cidr == null
                ? new Failure("network address parse error during conversion from string")
                : new CidrValue(cidr);
    }

    private static @Nullable String cidrError(String text) {
        String prefix = "netip.ParsePrefix(" + Quoted.of(text) + "): ";
        int slash = text.lastIndexOf('/');
        if (slash < 0) {
            return prefix + "no '/'";
        }
        String address = text.substring(0, slash);
        Ip ip = Ip.strict(address);
        if (ip == null) {
            Ip lenient = Ip.lenient(address);
            if (lenient != null && lenient.isV4() && address.indexOf(':') >= 0) {
                return "IPv4-mapped IPv6 address " + Quoted.of(text) + " is not allowed";
            }
            return prefix + "ParseAddr(" + Quoted.of(address) + "): " + IpFault.of(address);
        }
        String bits = text.substring(slash + 1);
        if (!PREFIX_LENGTH_PATTERN.matches(bits)) {
            boolean number = !bits.isEmpty() && bits.chars().allMatch(c -> c >= '0' && c <= '9');
            return prefix
                    + (number && bits.length() > 3 && !bits.startsWith("0")
                            ? "prefix length out of range"
                            : "bad bits after slash: " + Quoted.of(bits));
        }
        return Integer.parseInt(bits) > ip.bytes().length * 8 ? prefix + "prefix length out of range" : null;
    }
}
