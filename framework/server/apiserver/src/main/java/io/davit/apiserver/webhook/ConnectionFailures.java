package io.davit.apiserver.webhook;

import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.apache.hc.core5.http.NoHttpResponseException;

/** Describes connection failures with the messages of Go's HTTP client. */
public final class ConnectionFailures {

    private ConnectionFailures() {}

    public static String describe(Throwable failure, InetSocketAddress address) {
        String location = address.getHostString() + ":" + address.getPort();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case TimeoutException e -> {
                    return "context deadline exceeded (Client.Timeout exceeded while awaiting headers)";
                }
                case UnknownHostException e -> {
                    return "dial tcp: lookup " + address.getHostString() + ": no such host";
                }
                case ConnectException e -> {
                    return "dial tcp " + location + ": connect: connection refused";
                }
                case NoHttpResponseException e -> {
                    return "EOF";
                }
                case CertificateException e -> {
                    return "tls: failed to verify certificate: x509: " + describeTlsFailure(e);
                }
                default -> {
                    // the cause may be more specific
                }
            }
        }
        String message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }

    private static String describeTlsFailure(CertificateException e) {
        if (e instanceof CertificateExpiredException || e instanceof CertificateNotYetValidException) {
            return "certificate has expired or is not yet valid: " + e.getMessage();
        }
        boolean unknownAuthority = e.getCause() instanceof CertPathBuilderException
                || (e.getCause() instanceof CertPathValidatorException invalid
                        && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR);
        return unknownAuthority ? "certificate signed by unknown authority" : Objects.toString(e.getMessage(), "");
    }
}
