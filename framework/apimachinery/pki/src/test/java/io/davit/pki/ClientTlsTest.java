package io.davit.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

class ClientTlsTest {

    private final Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    private final Keyring otherKeyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());

    @Test
    void trustsServerSignedByConfiguredCa() throws Exception {
        assertThat(readGreeting(ClientTls.trusting(List.of(keyring.authority()), null)))
                .isEqualTo("hello");
    }

    @Test
    void trustsServerSignedByAnyConfiguredCa() throws Exception {
        List<X509Certificate> both = List.of(otherKeyring.authority(), keyring.authority());
        assertThat(readGreeting(ClientTls.trusting(both, keyring.administrator())))
                .isEqualTo("hello");
    }

    @Test
    void rejectsServerSignedByUntrustedCa() {
        assertThatThrownBy(() -> readGreeting(ClientTls.trusting(List.of(otherKeyring.authority()), null)))
                .isInstanceOf(SSLException.class);
        assertThatThrownBy(() -> readGreeting(ClientTls.trusting(List.of(), null)))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void skipsVerificationWhenInsecure() throws Exception {
        assertThat(readGreeting(ClientTls.trustingAnybody(null))).isEqualTo("hello");
    }

    @Test
    void trustsACaPinnedByHash() throws Exception {
        assertThat(readGreeting(ClientTls.trustingAuthority(PinnedAuthority.hash(keyring.authority()))))
                .isEqualTo("hello");
        assertThatThrownBy(
                        () -> readGreeting(ClientTls.trustingAuthority(PinnedAuthority.hash(otherKeyring.authority()))))
                .isInstanceOf(SSLException.class)
                .hasMessageContaining("does not match the pinned hash");
    }

    /** Any client with a certificate could otherwise impersonate a server. */
    @Test
    void rejectsAClientCertificateAsServerCertificate() {
        assertThatThrownBy(() -> readGreeting(
                        ClientTls.trustingAuthority(PinnedAuthority.hash(keyring.authority())),
                        keyring.administrator()))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void roundTripsPem() throws Exception {
        Credential user = keyring.administrator();
        Credential read = Credential.fromPem(
                user.certificatePem().getBytes(StandardCharsets.US_ASCII),
                user.keyPem().getBytes(StandardCharsets.US_ASCII));

        assertThat(read).isEqualTo(user);
    }

    /** Connects to a TLS server with this client, and returns the server's greeting. */
    private String readGreeting(SSLContext client) throws Exception {
        return readGreeting(client, keyring.serving());
    }

    private String readGreeting(SSLContext client, Credential credential) throws Exception {
        try (SSLServerSocket server = (SSLServerSocket) serverContext(credential)
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> greeted = CompletableFuture.runAsync(() -> sendGreeting(server));
            try (SSLSocket socket = (SSLSocket)
                    client.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), server.getLocalPort())) {
                String greeting = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
                greeted.get(10, TimeUnit.SECONDS);
                return greeting;
            }
        }
    }

    private static void sendGreeting(SSLServerSocket server) {
        try (SSLSocket socket = (SSLSocket) server.accept()) {
            socket.getOutputStream().write("hello".getBytes(StandardCharsets.US_ASCII));
        } catch (IOException rejection) {
            // The client reports the failure.
        }
    }

    /** Includes the CA in the chain, as the API server does. */
    private SSLContext serverContext(Credential credential) throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        Certificate[] chain = {credential.certificate(), keyring.authority()};
        store.setKeyEntry("server", credential.key(), new char[0], chain);
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        return tls;
    }
}
