package io.davit.builtin.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Warns if a TLS certificate and key do not form a valid pair, with the messages of Go's {@code crypto/tls}. */
final class TlsKeyPairWarnings {

    private static final Pattern PEM_BLOCK_PATTERN =
            Pattern.compile("-----BEGIN ([^-\\n]+)-----\\s[A-Za-z0-9+/=\\s:,.-]*?-----END \\1-----");

    private TlsKeyPairWarnings() {}

    /** Returns at most one warning. */
    static List<String> findWarnings(byte[] certificate, byte[] key) {
        List<String> inCertificate = pemBlockTypes(certificate);
        if (!inCertificate.contains("CERTIFICATE")) {
            return List.of(noCertificateMessage(inCertificate));
        }
        List<String> inKey = pemBlockTypes(key);
        if (inKey.stream().noneMatch(type -> type.endsWith("PRIVATE KEY"))) {
            return List.of(noKeyMessage(inKey));
        }
        return List.of();
    }

    private static String noCertificateMessage(List<String> blockTypes) {
        if (blockTypes.isEmpty()) {
            return "tls: failed to find any PEM data in certificate input";
        }
        if (blockTypes.size() == 1 && blockTypes.getFirst().endsWith("PRIVATE KEY")) {
            return "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may"
                    + " have been switched";
        }
        return "tls: failed to find \"CERTIFICATE\" PEM block in certificate input after skipping PEM blocks of the following"
                + " types: [" + String.join(" ", blockTypes) + "]";
    }

    private static String noKeyMessage(List<String> blockTypes) {
        if (blockTypes.isEmpty()) {
            return "tls: failed to find any PEM data in key input";
        }
        if (blockTypes.size() == 1 && blockTypes.getFirst().equals("CERTIFICATE")) {
            return "tls: found a certificate rather than a key in the PEM for the private key";
        }
        return "tls: failed to find PEM block with type ending in \"PRIVATE KEY\" in key input after skipping PEM blocks of the"
                + " following types: [" + String.join(" ", blockTypes) + "]";
    }

    private static List<String> pemBlockTypes(byte[] pem) {
        List<String> types = new ArrayList<>();
        Matcher matcher = PEM_BLOCK_PATTERN.matcher(new String(pem, StandardCharsets.ISO_8859_1));
        while (matcher.find()) {
            types.add(matcher.group(1));
        }
        return types;
    }
}
