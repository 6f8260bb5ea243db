package io.davit.pki;

import static io.davit.certificate.TestCertificate.ofKubebuilder;
import static io.davit.certificate.TestCertificate.withSubject;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.davit.certificate.TestCertificate;
import io.davit.model.x509.EmptyNameProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Performs handshakes whose expected outcomes are those of Go's {@code crypto/tls}. */
class CaBundleTrustManagerTest {

    private static final int GREETING = 42;
    private static final TestCertificate NAMED_CA = withSubject("CN=ca").ca().selfSigned();
    private static final TestCertificate EMPTY_CA = withSubject("").ca().selfSigned();

    @BeforeAll
    static void registerProvider() {
        EmptyNameProvider.register();
    }

    static Stream<Arguments> accepted() {
        TestCertificate kubebuilder = ofKubebuilder();
        TestCertificate otherEmptyCa = withSubject("").ca().selfSigned();
        TestCertificate emptyIntermediate = withSubject("").ca().issuedBy(NAMED_CA);
        TestCertificate parsableIntermediate =
                withSubject("").ca().onlyFor("ca.example.com").issuedBy(NAMED_CA);
        return Stream.of(
                selfSigned("empty names", kubebuilder),
                selfSigned(
                        "empty names, non-critical SAN",
                        withSubject("").nonCriticalHosts().selfSigned()),
                selfSigned("named, not a CA", withSubject("CN=a").selfSigned()),
                argumentSet("during a rotation", List.of(ofKubebuilder(), kubebuilder), List.of(kubebuilder)),
                issued(
                        "empty subject, non-critical SAN",
                        NAMED_CA,
                        withSubject("").nonCriticalHosts()),
                issued("empty issuer", EMPTY_CA, withSubject("CN=a")),
                issued("empty issuer and subject", EMPTY_CA, withSubject("")),
                argumentSet(
                        "two CAs with empty names",
                        List.of(otherEmptyCa, EMPTY_CA, withSubject("").ca().selfSigned()),
                        List.of(withSubject("").issuedBy(EMPTY_CA), EMPTY_CA)),
                argumentSet(
                        "empty intermediate, out of order",
                        List.of(NAMED_CA),
                        List.of(withSubject("").issuedBy(emptyIntermediate), NAMED_CA, emptyIntermediate)),
                argumentSet(
                        "empty intermediate that the JDK parses",
                        List.of(NAMED_CA),
                        List.of(withSubject("CN=a").issuedBy(parsableIntermediate), parsableIntermediate)));
    }

    static Stream<Arguments> rejected() {
        TestCertificate kubebuilder = ofKubebuilder();
        TestCertificate otherEmptyCa = withSubject("").ca().selfSigned();
        TestCertificate notACa = withSubject("").issuedBy(EMPTY_CA);
        return Stream.of(
                selfSigned("wrong host", withSubject("").onlyFor("example.com").selfSigned()),
                issued("wrong host, issued", EMPTY_CA, withSubject("").onlyFor("example.com")),
                selfSigned("expired", withSubject("").expired().selfSigned()),
                selfSigned("expired, named", withSubject("CN=a").expired().selfSigned()),
                issued("expired, issued", EMPTY_CA, withSubject("").expired()),
                issued("expired CA", withSubject("").ca().expired().selfSigned(), withSubject("")),
                argumentSet("another key", List.of(kubebuilder), List.of(ofKubebuilder())),
                argumentSet(
                        "another key, with the trusted one",
                        List.of(kubebuilder),
                        List.of(ofKubebuilder(), kubebuilder)),
                argumentSet("another key than the CA's", List.of(EMPTY_CA), List.of(ofKubebuilder(), EMPTY_CA)),
                argumentSet(
                        "another CA", List.of(EMPTY_CA), List.of(withSubject("").issuedBy(otherEmptyCa), otherEmptyCa)),
                issued("anchor is not a CA", kubebuilder, withSubject("")),
                argumentSet(
                        "intermediate is not a CA",
                        List.of(EMPTY_CA),
                        List.of(withSubject("").issuedBy(notACa), notACa)));
    }

    private static Arguments selfSigned(String name, TestCertificate certificate) {
        return argumentSet(name, List.of(certificate), List.of(certificate));
    }

    private static Arguments issued(String name, TestCertificate ca, TestCertificate.Builder leaf) {
        return argumentSet(name, List.of(ca), List.of(leaf.issuedBy(ca)));
    }

    @ParameterizedTest
    @MethodSource("accepted")
    void acceptsServer(List<TestCertificate> bundle, List<TestCertificate> chain) throws Exception {
        assertThat(greetServer(bundle, chain)).isEqualTo(GREETING);
    }

    @ParameterizedTest
    @MethodSource("rejected")
    void rejectsServer(List<TestCertificate> bundle, List<TestCertificate> chain) {
        assertThatThrownBy(() -> greetServer(bundle, chain))
                .isInstanceOf(SSLHandshakeException.class)
                .hasCauseInstanceOf(CertificateException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void acceptsOnlyClientsOfAnEmptyCaAndResumesTheirSessions(String protocol) throws Exception {
        TestCertificate serving = withSubject("CN=server").issuedBy(NAMED_CA);
        List<X509Certificate> serverCa = certificates(List.of(NAMED_CA));
        SSLContext jane = ClientTls.trusting(
                serverCa, credential(List.of(withSubject("CN=jane").issuedBy(EMPTY_CA))));
        SSLContext eve = ClientTls.trusting(
                serverCa, credential(List.of(withSubject("CN=jane").issuedBy(ofKubebuilder()))));

        try (SSLServerSocket server =
                listen(ClientTls.trusting(certificates(List.of(EMPTY_CA)), credential(List.of(serving))))) {
            server.setNeedClientAuth(true);
            server.setEnabledProtocols(new String[] {protocol});

            assertThat(greet(server, jane)).isEqualTo(GREETING);
            assertThat(greet(server, jane)).isEqualTo(GREETING);
            assertThatThrownBy(() -> greet(server, eve)).isInstanceOf(IOException.class);
        }
    }

    private static int greetServer(List<TestCertificate> bundle, List<TestCertificate> chain) throws IOException {
        try (SSLServerSocket server = listen(ClientTls.trustingAnybody(credential(chain)))) {
            return greet(server, ClientTls.trusting(certificates(bundle), null));
        }
    }

    private static SSLServerSocket listen(SSLContext tls) throws IOException {
        return (SSLServerSocket)
                tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static int greet(SSLServerSocket server, SSLContext client) throws IOException {
        Thread.ofPlatform().daemon().start(() -> sendGreeting(server));
        try (SSLSocket socket =
                (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", server.getLocalPort())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(30_000);
            return socket.getInputStream().read();
        }
    }

    private static void sendGreeting(SSLServerSocket server) {
        try (SSLSocket socket = (SSLSocket) server.accept()) {
            socket.getOutputStream().write(GREETING);
        } catch (IOException rejection) {
            // The client reports the failure.
        }
    }

    private static Credential credential(List<TestCertificate> chain) {
        return new Credential(chain.getFirst().key(), certificates(chain));
    }

    private static List<X509Certificate> certificates(List<TestCertificate> all) {
        return all.stream().map(TestCertificate::certificate).toList();
    }
}
