package io.davit.hpa.kafka;

import com.ongres.scram.client.ScramClient;
import com.ongres.scram.common.ClientFirstMessage;
import com.ongres.scram.common.ServerFirstMessage;
import com.ongres.scram.common.exception.ScramException;
import io.davit.hpa.connection.ConnectionPool;
import io.davit.hpa.connection.TcpConnection;
import io.davit.hpa.kafka.KafkaRequest.Api;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** An authenticated connection to a broker, for one request at a time. */
final class BrokerConnection implements ConnectionPool.Connection {

    /** Kafka's own limit. */
    private static final int MAX_SCRAM_ITERATIONS = 16_384;

    private final TcpConnection transport = new TcpConnection();

    private BrokerConnection() {}

    /**
     * @param timeout the timeout for connecting and for each read
     */
    static BrokerConnection open(BrokerAddress broker, InetAddress address, KafkaSecurity security, Duration timeout)
            throws IOException {
        BrokerConnection connection = new BrokerConnection();
        try {
            connection.transport.connect(address, broker.port(), timeout);
            if (security.tls() != null) {
                connection.transport.startTls(broker.host(), security.tls(), "kafka.tls");
            }
            if (security.saslMechanism() != null) {
                connection.authenticate(security.saslMechanism(), security.username(), security.password());
            }
            return connection;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private void authenticate(String mechanism, String username, String password) throws IOException {
        KafkaResponse.checkErrorCode(
                send(new KafkaRequest(Api.SASL_HANDSHAKE).writeString(mechanism))
                        .readInt16(),
                "SASL " + mechanism);
        if (mechanism.equals("PLAIN")) {
            sendSaslToken("\0" + username + "\0" + password);
            return;
        }
        try {
            authenticateWithScram(mechanism, username, password);
        } catch (ScramException | GeneralSecurityException e) {
            throw new IOException("SASL: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            // The message may quote a part of the password.
            throw new IOException(
                    "SASL: the username, the password or the broker's challenge is not valid for SCRAM", e);
        }
    }

    /**
     * Unlike RFC 5802, Kafka hashes the password without SASLprep. The library allows that only for a password that is
     * already salted, so it joins the exchange once the salt is known.
     */
    private void authenticateWithScram(String mechanism, String username, String password)
            throws IOException, ScramException, GeneralSecurityException {
        String nonce = UUID.randomUUID().toString();
        String challenge = sendSaslToken(new ClientFirstMessage(username, nonce).toString());
        ServerFirstMessage parameters = ServerFirstMessage.parseFrom(challenge, nonce);
        if (parameters.getIterationCount() > MAX_SCRAM_ITERATIONS) {
            throw new IOException("SASL: the broker requires too many iterations");
        }
        int bits = mechanism.equals("SCRAM-SHA-256") ? 256 : 512;
        byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + bits)
                .generateSecret(new PBEKeySpec(
                        password.toCharArray(),
                        Base64.getDecoder().decode(parameters.getSalt()),
                        parameters.getIterationCount(),
                        bits))
                .getEncoded();
        ScramClient scram = ScramClient.builder()
                .advertisedMechanisms(List.of(mechanism))
                .username(username)
                .saltedPassword(salted)
                .nonceSupplier(() -> nonce)
                .build();
        scram.clientFirstMessage();
        scram.serverFirstMessage(challenge);
        scram.serverFinalMessage(sendSaslToken(scram.clientFinalMessage().toString()));
    }

    private String sendSaslToken(String token) throws IOException {
        KafkaResponse response = send(new KafkaRequest(Api.SASL_AUTHENTICATE).writeBytes(token));
        KafkaResponse.checkErrorCode(response.readInt16(), "SASL");
        response.readString(); // error_message
        return response.readBytesAsString();
    }

    KafkaResponse send(KafkaRequest request) throws IOException {
        try {
            transport.socket().getOutputStream().write(request.toFrame());
            return KafkaResponse.read(new DataInputStream(transport.socket().getInputStream()));
        } catch (EOFException e) {
            throw new IOException("the broker closed the connection: check kafka.tls and kafka.sasl", e);
        }
    }

    @Override
    public void close() {
        transport.close();
    }
}
