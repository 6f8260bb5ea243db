package io.davit.operator.runtime.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Clock;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCertificateFactoryTest {

    private static final Vertx VERTX = Vertx.vertx();
    private static final BouncyCastleProvider PROVIDER = new BouncyCastleProvider();
    private static final String EC_PARAMETERS =
            "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";

    enum Encoding {
        PKCS8,
        TRADITIONAL,
        AFTER_PARAMETERS,
        AFTER_CERTIFICATE
    }

    @AfterAll
    static void stop() {
        VERTX.close().toCompletionStage().toCompletableFuture().join();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            RSA,     2048, SHA256withRSA,   PKCS8
            RSA,     2048, SHA256withRSA,   TRADITIONAL
            EC,      256,  SHA256withECDSA, PKCS8
            EC,      384,  SHA256withECDSA, TRADITIONAL
            EC,      256,  SHA256withECDSA, AFTER_PARAMETERS
            Ed25519, 255,  Ed25519,         PKCS8
            Ed25519, 255,  Ed25519,         AFTER_CERTIFICATE
            """)
    void presentsTheKeysThatKubectlAccepts(String algorithm, int bits, String signature, Encoding encoding)
            throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm, PROVIDER);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        String certificate = selfSigned(pair, signature);
        String key = switch (encoding) {
            case PKCS8 -> toPem(new JcaPKCS8Generator(pair.getPrivate(), null).generate());
            case TRADITIONAL -> toPem(pair.getPrivate());
            case AFTER_PARAMETERS -> EC_PARAMETERS + toPem(pair.getPrivate());
            case AFTER_CERTIFICATE -> certificate + toPem(pair.getPrivate());
        };

        try (KubernetesClient client = connect(startServerThatRequires(certificate), certificate, key)) {
            assertThat(client.raw("/version")).isEqualTo("Bearer token");
        }
    }

    @Test
    void rejectsAnEncryptedKey() throws Exception {
        String certificate =
                selfSigned(KeyPairGenerator.getInstance("Ed25519", PROVIDER).generateKeyPair(), "Ed25519");
        String key = "-----BEGIN ENCRYPTED PRIVATE KEY-----\nMAA=\n-----END ENCRYPTED PRIVATE KEY-----\n";

        assertThatThrownBy(() -> connect(1, certificate, key))
                .hasMessage("the client certificate cannot be used: the private key is encrypted");
    }

    private static KubernetesClient connect(int port, String certificate, String key) {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + port)
                .withTrustCerts(true)
                .withOauthToken("token")
                .withRequestRetryBackoffLimit(0)
                .withClientCertData(certificate)
                .withClientKeyData(Base64.getEncoder().encodeToString(key.getBytes(UTF_8)))
                .build();
        return Connections.clientBuilder(config, new KubernetesJson()).build();
    }

    /** Returns the port of a server that responds with the request's {@code Authorization} header. */
    private static int startServerThatRequires(String certificate) {
        Credential serving = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC())
                .serving();
        HttpServer server = VERTX.createHttpServer(new HttpServerOptions()
                        .setSsl(true)
                        .setClientAuth(ClientAuth.REQUIRED)
                        .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(certificate)))
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .setCertValue(Buffer.buffer(serving.certificatePem()))
                                .setKeyValue(Buffer.buffer(serving.keyPem()))))
                .requestHandler(request -> request.response()
                        .end(String.join(",", request.headers().getAll("Authorization"))))
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        return server.actualPort();
    }

    private static String selfSigned(KeyPair pair, String signature) throws Exception {
        X500Name name = new X500Name("CN=shop");
        Instant now = Instant.now();
        return toPem(new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(now.minusSeconds(60)),
                        Date.from(now.plusSeconds(3600)),
                        name,
                        pair.getPublic())
                .build(new JcaContentSignerBuilder(signature)
                        .setProvider(PROVIDER)
                        .build(pair.getPrivate())));
    }

    private static String toPem(Object object) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        }
        return text.toString();
    }
}
