package io.davit.hpa.http;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.function.Predicate;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;

/** Resolves a host to its allowed addresses only. */
final class AllowlistDnsResolver extends SystemDefaultDnsResolver {

    private final Predicate<InetAddress> isAllowed;

    AllowlistDnsResolver(Predicate<InetAddress> isAllowed) {
        this.isAllowed = isAllowed;
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        InetAddress[] all;
        try {
            all = super.resolve(host);
        } catch (UnknownHostException e) {
            throw new UnknownHostException("unknown host " + host);
        }
        InetAddress[] allowed = Arrays.stream(all).filter(isAllowed).toArray(InetAddress[]::new);
        if (allowed.length == 0) {
            throw new UnknownHostException(
                    "the address %s of %s is not allowed: an administrator must add it to davit.hpa.allowed-networks"
                            .formatted(all[0].getHostAddress(), host));
        }
        return allowed;
    }
}
