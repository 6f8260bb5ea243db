package io.davit.app.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ServerAddressesTest {

    @Test
    void includesAlternativeNamesInCertificateHosts() {
        ServerAddresses serverAddresses = ServerAddresses.of("0.0.0.0", "192.0.2.8")
                .withAlternativeNames(List.of("api.example.com", "192.0.2.9"));
        assertThat(serverAddresses.subjectAltNames().names()).contains("api.example.com");
        assertThat(serverAddresses.subjectAltNames().addresses()).contains("192.0.2.8", "192.0.2.9");
        assertThatThrownBy(() -> ServerAddresses.LOOPBACK.withAlternativeNames(List.of("not a name")))
                .hasMessage("--tls-san must be a host name or an IP address, not \"not a name\"");
    }

    @Test
    void doesNotAdvertiseALoopbackAddress() {
        assertThat(ServerAddresses.of("127.0.0.1", null)).isEqualTo(ServerAddresses.LOOPBACK);
        assertThat(ServerAddresses.of("::1", null).advertiseAddress()).isEmpty();
    }

    @Test
    void defaultsAdvertiseAddressToBindAddress() {
        assertThat(ServerAddresses.of("192.0.2.7", null).advertiseAddress()).isEqualTo("192.0.2.7");
        assertThat(ServerAddresses.of("0.0.0.0", "192.0.2.8")).isEqualTo(new ServerAddresses("0.0.0.0", "192.0.2.8"));
        assertThat(ServerAddresses.of("0.0.0.0", "192.0.2.8").subjectAltNames().addresses())
                .contains("192.0.2.8");
        assertThat(ServerAddresses.of("0.0.0.0", null).advertiseAddress())
                .isNotEqualTo("0.0.0.0")
                .doesNotStartWith("127.");
    }

    @Test
    void reportsAnInvalidAddress() {
        assertThatThrownBy(() -> ServerAddresses.of("localhost", null))
                .hasMessage("--bind-address must be an IP address, not \"localhost\"; use 0.0.0.0 for all interfaces");
        assertThatThrownBy(() -> ServerAddresses.of("0.0.0.0", "127.0.0.1"))
                .hasMessage("--advertise-address must be an address that other machines can use, not 127.0.0.1");
    }
}
