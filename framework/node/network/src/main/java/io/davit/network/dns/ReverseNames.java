package io.davit.network.dns;

import io.davit.model.name.Ip;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses reverse DNS names such as {@code 7.0.0.10.in-addr.arpa.} */
final class ReverseNames {

    private static final String IPV4_SUFFIX = ".in-addr.arpa.";
    private static final String IPV6_SUFFIX = ".ip6.arpa.";

    private ReverseNames() {}

    static boolean isReverseName(String name) {
        return name.endsWith(IPV4_SUFFIX) || name.endsWith(IPV6_SUFFIX);
    }

    /** Returns the address, or null if the name does not denote a single address. */
    static @Nullable Ip parse(String name) {
        boolean isIpv4 = name.endsWith(IPV4_SUFFIX);
        List<String> labels = Arrays.asList(
                        name.substring(0, name.length() - (isIpv4 ? IPV4_SUFFIX : IPV6_SUFFIX).length())
                                .split("\\."))
                .reversed();
        return isIpv4
                ? labels.size() == 4 ? Ip.strict(String.join(".", labels)) : null
                : labels.size() == 32 ? Ip.strict(joinIpv6Nibbles(labels)) : null;
    }

    private static String joinIpv6Nibbles(List<String> digits) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < digits.size(); i++) {
            text.append(i > 0 && i % 4 == 0 ? ":" : "").append(digits.get(i));
        }
        return text.toString();
    }
}
