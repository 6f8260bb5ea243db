package io.davit.hpa.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.hpa.decision.Metrics.MissingException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointAllowlistTest {

    private static final EndpointAllowlist ALLOWLIST = new EndpointAllowlist(
            List.of("https://metrics.example.com/tenants/{namespace}", "http://*.{namespace}.svc:*"),
            List.of("192.0.2.0/24"));

    private static Endpoint endpoint(String url) {
        return new Endpoint(Endpoint.parseUrl(url), Map.of(), Endpoint.Tls.DEFAULT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://METRICS.example.com:443/tenants/shop",
                "https://me:secret@metrics.example.com/tenants/shop/a?b=c",
                "http://rabbit.shop.svc:15672/api/queues/%2F/orders"
            })
    void allowsUrlsThatMatchAPattern(String url) {
        assertThatCode(() -> ALLOWLIST.requireAllowed(endpoint(url), "shop")).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://metrics.example.com/tenants/shop",
                "https://metrics.example.com:8443/tenants/shop",
                "https://metrics.example.com/tenants/shopping",
                "https://metrics.example.com/tenants/shop/../bank",
                "https://metrics.example.com/tenants/shop/%2e%2e/bank",
                "https://metrics.example.com/tenants/shop/%252e%252e/bank",
                "https://metrics.example.com@other.example.com/tenants/shop",
                "http://rabbit.bank.svc",
                "http://rabbit.myshop.svc",
                "http://rabbit.shop.svc.example.com"
            })
    void rejectsUrlsThatMatchNoPattern(String url) {
        assertThatThrownBy(() -> ALLOWLIST.requireAllowed(endpoint(url), "shop"))
                .isInstanceOf(MissingException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 192.0.2.1, true",
        "'', 127.0.0.1, false",
        "'', ::1, false",
        "'', ::ffff:127.0.0.1, false",
        "0.0.0.0/0, 127.0.0.1, false",
        "127.0.0.1/32, 127.0.0.1, true",
        "192.0.2.0/25, 192.0.2.200, false"
    })
    void allowsRestrictedAddressesOnlyExplicitly(String network, String address, boolean isAllowed)
            throws UnknownHostException {
        EndpointAllowlist allowlist =
                new EndpointAllowlist(List.of(), network.isEmpty() ? List.of() : List.of(network));

        assertThat(allowlist.allows(InetAddress.getByName(address))).isEqualTo(isAllowed);
    }

    @Test
    void rejectsInvalidAndUnsafeConfigurations() {
        assertThatThrownBy(() -> new EndpointAllowlist(List.of("prometheus:9090"), List.of()))
                .hasMessageContaining("is not a URL pattern");
        assertThatThrownBy(() -> new EndpointAllowlist(List.of(), List.of("192.0.2.1")))
                .hasMessageContaining("must be a valid CIDR");
        assertThatThrownBy(() -> new EndpointAllowlist(List.of("http://*.svc:*"), List.of()))
                .hasMessageStartingWith("allowed-networks is required");
    }
}
