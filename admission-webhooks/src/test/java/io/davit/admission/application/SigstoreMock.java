package io.davit.admission.application;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import com.google.common.primitives.Shorts;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.davit.admission.signature.KeySigner;
import io.davit.model.json.Json;
import io.davit.pki.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cms.jcajce.JcaSimpleSignerInfoGeneratorBuilder;
import org.bouncycastle.operator.bc.BcDigestCalculatorProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.tsp.TSPAlgorithms;
import org.bouncycastle.tsp.TimeStampRequest;
import org.bouncycastle.tsp.TimeStampResponseGenerator;
import org.bouncycastle.tsp.TimeStampTokenGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** As much of Fulcio, Rekor and a timestamp authority as {@code cosign sign} needs, with a new trust root. */
public final class SigstoreMock implements AutoCloseable {

    static final String ISSUER = "https://issuer.example.com";
    static final String SUBJECT = "ci@example.com";

    private static final X500Name CA_NAME = new X500Name("CN=fulcio");

    private final KeyPair keyPair;
    private final byte[] keyId;
    private final X509Certificate rootCertificate;
    private final X509Certificate tsaCertificate;
    private final HttpServer server;
    private volatile boolean replaying;
    private volatile boolean hashesEnvelopes;
    private volatile String lastEntry = "";
    private volatile Duration logDelay = Duration.ZERO;

    public SigstoreMock() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        keyPair = generator.generateKeyPair();
        keyId = sha256(keyPair.getPublic().getEncoded());
        rootCertificate = issue(certificateBuilder(CA_NAME, keyPair.getPublic().getEncoded(), Duration.ofDays(1))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
        tsaCertificate = issue(certificateBuilder(
                        new X500Name("CN=tsa"), keyPair.getPublic().getEncoded(), Duration.ofDays(1))
                .addExtension(Extension.extendedKeyUsage, true, new ExtendedKeyUsage(KeyPurposeId.id_kp_timeStamping)));
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::serve);
        server.start();
    }

    /** Makes the log record later entries as if their signatures were made after a delay. */
    void setLogDelay(Duration delay) {
        logDelay = delay;
    }

    /** Makes the log respond with its last entry, which is about another signature. */
    void setReplayLastEntry(boolean replay) {
        replaying = replay;
    }

    /** Makes Rekor v2 log an envelope as a {@code hashedrekord}, as it does for cosign 3.1. */
    void setHashesEnvelopes(boolean hashes) {
        hashesEnvelopes = hashes;
    }

    /** Returns the flags of {@code cosign sign}. */
    List<String> cosignFlags(int rekorVersion, Path directory) throws IOException {
        String token = Stream.of("{\"alg\":\"RS256\"}", "{\"sub\":\"ci\"}", "unsigned")
                .map(part -> Base64.getUrlEncoder().withoutPadding().encodeToString(bytes(part)))
                .collect(Collectors.joining("."));
        if (rekorVersion == 2) {
            String service = """
                    [{"url": "%s", "majorApiVersion": %d, "operator": "test", "validFor": {"start": "2020-01-01T00:00:00Z"}}]""";
            Path config = Files.writeString(directory.resolve("signing-config.json"), """
                    {"mediaType": "application/vnd.dev.sigstore.signingconfig.v0.2+json", "caUrls": %1$s, "oidcUrls": %1$s,
                     "tsaUrls": %1$s, "tsaConfig": {"selector": "ANY"}, "rekorTlogUrls": %2$s, "rekorTlogConfig": {"selector": "ANY"}}
                    """.formatted(
                            service.formatted(url(), 1), service.formatted(url(), 2)));
            return List.of("--signing-config=" + config, "--identity-token=" + token);
        }
        return List.of(
                "--use-signing-config=false",
                "--fulcio-url=" + url(),
                "--rekor-url=" + url(),
                "--oidc-issuer=" + url(),
                "--identity-token=" + token,
                "--insecure-skip-verify");
    }

    public String trustedRoot() throws GeneralSecurityException {
        String log =
                """
                {"baseUrl": "%s", "hashAlgorithm": "SHA2_256", "logId": {"keyId": "%s"}, "publicKey":
                 {"rawBytes": "%s", "keyDetails": "PKIX_ECDSA_P256_SHA_256", "validFor": {"start": "2020-01-01T00:00:00Z"}}}
                """.formatted(url(), base64(keyId), base64(keyPair.getPublic().getEncoded()));
        return """
                {"mediaType": "application/vnd.dev.sigstore.trustedroot+json;version=0.1", "tlogs": [%s], "ctlogs": [%s],
                 "certificateAuthorities": [%s], "timestampAuthorities": [%s]}
                """.formatted(
                log, log, certificateAuthority(rootCertificate), certificateAuthority(tsaCertificate, rootCertificate));
    }

    private ObjectNode certificateAuthority(X509Certificate... chain) throws GeneralSecurityException {
        ObjectNode authority = Json.object().put("uri", url());
        authority.putObject("validFor").put("start", "2020-01-01T00:00:00Z");
        for (X509Certificate each : chain) {
            authority.withArray("/certChain/certificates").addObject().put("rawBytes", base64(each.getEncoded()));
        }
        return authority;
    }

    private String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] request = exchange.getRequestBody().readAllBytes();
            String path = exchange.getRequestURI().getPath();
            byte[] response = path.startsWith("/api/")
                    ? bytes(respond(path, Json.parseObject(request)))
                    : createTimestampResponse(request);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(path.equals("/api/v2/signingCert") ? 200 : 201, response.length);
            exchange.getResponseBody().write(response);
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private String respond(String path, JsonNode request) throws Exception {
        return switch (path) {
            case "/api/v1/signingCert" ->
                issueSigningCertificate(
                                new String(request.at("/publicKey/content").binaryValue(), StandardCharsets.UTF_8))
                        + Pem.certificates(List.of(rootCertificate));
            case "/api/v2/signingCert" ->
                """
                    {"signedCertificateEmbeddedSct": {"chain": {"certificates": [%s]}}}""".formatted(Json.quote(issueSigningCertificate(
                        request.at("/publicKeyRequest/publicKey/content").asString())));
            default -> {
                if (!replaying) {
                    lastEntry = path.startsWith("/api/v1/")
                            ? createLogEntry(request)
                            : createLogEntryV2(request.path("dsseRequestV002"));
                }
                yield lastEntry;
            }
        };
    }

    private byte[] createTimestampResponse(byte[] request) throws Exception {
        TimeStampTokenGenerator tokens = new TimeStampTokenGenerator(
                new JcaSimpleSignerInfoGeneratorBuilder()
                        .build("SHA256withECDSA", keyPair.getPrivate(), tsaCertificate),
                new BcDigestCalculatorProvider().get(new AlgorithmIdentifier(TSPAlgorithms.SHA256)),
                new ASN1ObjectIdentifier("1.2.3"));
        return new TimeStampResponseGenerator(tokens, TSPAlgorithms.ALLOWED)
                .generate(
                        new TimeStampRequest(request),
                        BigInteger.ONE,
                        Date.from(Instant.now().plus(logDelay)))
                .getEncoded();
    }

    /** Issues a certificate with an embedded SCT, as in RFC 6962, section 3.2. */
    private String issueSigningCertificate(String pem) throws Exception {
        X509v3CertificateBuilder leaf = certificateBuilder(
                        new X500Name(""),
                        KeySigner.parse(pem).orElseThrow().key().getEncoded(),
                        Duration.ofMinutes(10))
                .addExtension(
                        Extension.subjectAlternativeName,
                        true,
                        new GeneralNames(new GeneralName(GeneralName.rfc822Name, SUBJECT)))
                .addExtension(new ASN1ObjectIdentifier("1.3.6.1.4.1.57264.1.8"), false, new DERUTF8String(ISSUER));
        byte[] time = Longs.toByteArray(System.currentTimeMillis());
        byte[] signature = sign(Bytes.concat(
                new byte[2],
                time,
                new byte[] {0, 1},
                keyId,
                new byte[1],
                lengthPrefixed(issue(leaf).getTBSCertificate()),
                new byte[2]));
        byte[] sct = Bytes.concat(new byte[1], keyId, time, new byte[] {0, 0, 4, 3}, lengthPrefixed(signature));
        leaf.addExtension(
                new ASN1ObjectIdentifier("1.3.6.1.4.1.11129.2.4.2"),
                false,
                new DEROctetString(lengthPrefixed(lengthPrefixed(sct))));
        return Pem.certificates(List.of(issue(leaf)));
    }

    private String createLogEntry(JsonNode request) throws GeneralSecurityException {
        byte[] body = bytes(canonicalBody(request));
        byte[] hash = sha256(Bytes.concat(new byte[1], body));
        ObjectNode entry = Json.object()
                .put("body", base64(body))
                .put("integratedTime", Instant.now().plus(logDelay).getEpochSecond())
                .put("logID", hex(keyId))
                .put("logIndex", 0);
        String signedEntryTimestamp = base64(sign(Json.bytes(entry)));
        entry.putObject("verification")
                .put("signedEntryTimestamp", signedEntryTimestamp)
                .putObject("inclusionProof")
                .put("logIndex", 0)
                .put("treeSize", 1)
                .put("rootHash", hex(hash))
                .put("checkpoint", signCheckpoint(hash))
                .putArray("hashes");
        return Json.text(Json.object().set(hex(hash), entry));
    }

    private static byte[] canonicalBodyV2(JsonNode request, boolean isHashed) {
        if (isHashed) {
            byte[] payload = request.at("/envelope/payload").binaryValue();
            byte[] signed =
                    Bytes.concat(bytes("DSSEv1 28 application/vnd.in-toto+json " + payload.length + " "), payload);
            return bytes("""
                    {"apiVersion":"0.0.2","kind":"hashedrekord","spec":{"hashedRekordV002":{"data":{"algorithm":"SHA2_256","digest":"%s"},\
                    "signature":{"content":%s,"verifier":%s}}}}""".formatted(
                    base64(sha256(signed)), request.at("/envelope/signatures/0/sig"), request.at("/verifiers/0")));
        }
        return bytes("""
                {"apiVersion":"0.0.2","kind":"dsse","spec":{"dsseV002":{"payloadHash":{"algorithm":"SHA2_256","digest":"%s"},\
                "signatures":[{"content":%s,"verifier":%s}]}}}""".formatted(
                        base64(sha256(request.at("/envelope/payload").binaryValue())),
                        request.at("/envelope/signatures/0/sig"),
                        request.at("/verifiers/0")));
    }

    private String createLogEntryV2(JsonNode request) throws GeneralSecurityException {
        byte[] body = canonicalBodyV2(request, hashesEnvelopes);
        byte[] hash = sha256(Bytes.concat(new byte[1], body));
        return """
                {"logId": {"keyId": "%s"}, "kindVersion": {"kind": %s, "version": "0.0.2"}, "canonicalizedBody": "%s",
                 "inclusionProof": {"treeSize": 1, "rootHash": "%s", "checkpoint": {"envelope": %s}}}
                """.formatted(
                        base64(keyId),
                        Json.parseObject(body).path("kind"),
                        base64(body),
                        base64(hash),
                        Json.text(StringNode.valueOf(signCheckpoint(hash))));
    }

    /** Each entry is a tree of its own. */
    private String signCheckpoint(byte[] hash) throws GeneralSecurityException {
        String note = "127.0.0.1 - 1\n1\n" + base64(hash) + "\n";
        return note + "\n— 127.0.0.1 " + base64(Bytes.concat(Arrays.copyOf(keyId, 4), sign(bytes(note)))) + "\n";
    }

    private static String canonicalBody(JsonNode request) {
        JsonNode proposed = request.at("/spec/proposedContent");
        if (proposed.isMissingNode()) {
            return "{\"apiVersion\":\"0.0.1\",\"kind\":\"hashedrekord\",\"spec\":" + request.get("spec") + "}";
        }
        String text = proposed.path("envelope").asString();
        JsonNode envelope = Json.parse(text);
        return """
                {"apiVersion":"0.0.1","kind":"dsse","spec":{"envelopeHash":{"algorithm":"sha256","value":"%s"},\
                "payloadHash":{"algorithm":"sha256","value":"%s"},"signatures":[{"signature":%s,"verifier":%s}]}}""".formatted(
                        hex(sha256(bytes(text))),
                        hex(sha256(envelope.path("payload").binaryValue())),
                        envelope.at("/signatures/0/sig"),
                        proposed.at("/verifiers/0"));
    }

    private static X509v3CertificateBuilder certificateBuilder(X500Name subject, byte[] key, Duration lifetime) {
        Instant now = Instant.now();
        return new X509v3CertificateBuilder(
                CA_NAME,
                BigInteger.valueOf(now.toEpochMilli()),
                Date.from(now),
                Date.from(now.plus(lifetime)),
                subject,
                SubjectPublicKeyInfo.getInstance(key));
    }

    private X509Certificate issue(X509v3CertificateBuilder certificate) throws Exception {
        return new JcaX509CertificateConverter()
                .getCertificate(
                        certificate.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keyPair.getPrivate())));
    }

    private byte[] sign(byte[] message) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keyPair.getPrivate());
        signature.update(message);
        return signature.sign();
    }

    private static byte[] lengthPrefixed(byte[] value) {
        return Bytes.concat(Shorts.toByteArray((short) value.length), value);
    }

    private static byte[] sha256(byte[] value) {
        return Hashing.sha256().hashBytes(value).asBytes();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String base64(byte[] value) {
        return Base64.getEncoder().encodeToString(value);
    }

    private static String hex(byte[] value) {
        return HexFormat.of().formatHex(value);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
