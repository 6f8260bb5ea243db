package io.davit.hpa.kafka;

import com.ongres.scram.client.ScramClient;
import com.ongres.scram.common.exception.ScramException;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.kafka.KafkaRequest.Api;
import io.davit.pki.PkiException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An authenticated connection to a broker, for one request at a time. */
final class BrokerConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerConnection.class);

    /** Kafka's own limit. */
    private static final int MAX_SCRAM_ITERATIONS = 16_384;

    private final Socket tcpSocket = new Socket(Proxy.NO_PROXY);
    private Socket socket = tcpSocket;

    private BrokerConnection() {}

    /**
     * @param timeout the timeout for connecting and for each read
     */
    static BrokerConnection open(BrokerAddress broker, InetAddress address, KafkaSecurity security, Duration timeout)
            throws IOException {
        BrokerConnection connection = new BrokerConnection();
        try {
            connection.tcpSocket.connect(new InetSocketAddress(address, broker.port()), (int) timeout.toMillis());
            connection.tcpSocket.setSoTimeout((int) timeout.toMillis());
            connection.tcpSocket.setTcpNoDelay(true);
            if (security.tls() != null) {
                connection.startTls(broker, security.tls());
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

    private void startTls(BrokerAddress broker, Endpoint.Tls tls) throws IOException {
        try {
            SSLSocket encrypted = (SSLSocket) tls.createSslContext()
                    .getSocketFactory()
                    .createSocket(tcpSocket, broker.host(), broker.port(), true);
            SSLParameters parameters = encrypted.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            encrypted.setSSLParameters(parameters);
            encrypted.startHandshake();
            socket = encrypted;
        } catch (GeneralSecurityException | PkiException e) {
            throw new IOException("invalid ca.crt, tls.crt or tls.key: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException("TLS failed (check kafka.tls and ca.crt): " + e.getMessage(), e);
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
            ScramClient scram = ScramClient.builder()
                    .advertisedMechanisms(List.of(mechanism))
                    .username(username)
                    .password(password.toCharArray())
                    .build();
            String challenge = sendSaslToken(scram.clientFirstMessage().toString());
            if (scram.serverFirstMessage(challenge).getIterationCount() > MAX_SCRAM_ITERATIONS) {
                throw new IOException("SASL: the broker requires too many iterations");
            }
            scram.serverFinalMessage(sendSaslToken(scram.clientFinalMessage().toString()));
        } catch (ScramException e) {
            throw new IOException("SASL: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            // The message may quote a part of the password.
            throw new IOException(
                    "SASL: the username, the password or the broker's challenge is not valid for SCRAM", e);
        }
    }

    private String sendSaslToken(String token) throws IOException {
        KafkaResponse response = send(new KafkaRequest(Api.SASL_AUTHENTICATE).writeBytes(token));
        KafkaResponse.checkErrorCode(response.readInt16(), "SASL");
        response.readString(); // error_message
        return response.readBytesAsString();
    }

    KafkaResponse send(KafkaRequest request) throws IOException {
        try {
            socket.getOutputStream().write(request.toFrame());
            return KafkaResponse.read(new DataInputStream(socket.getInputStream()));
        } catch (EOFException e) {
            throw new IOException("the broker closed the connection: check kafka.tls and kafka.sasl", e);
        }
    }

    /** Closes the transport, because a TLS shutdown could wait for the broker. */
    @Override
    public void close() {
        try {
            tcpSocket.close();
        } catch (IOException e) {
            LOG.debug("Failed to close a connection to Kafka", e);
        }
    }
}
