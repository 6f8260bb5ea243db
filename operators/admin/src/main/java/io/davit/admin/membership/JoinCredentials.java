package io.davit.admin.membership;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The credentials that let another machine join a cluster, valid for two hours. The flag names match {@code kubeadm
 * join}.
 *
 * @param server the URL of a server in the cluster
 * @param token the bootstrap token that grants access to the shared credentials
 * @param caHash the hash of the cluster's CA, which prevents man-in-the-middle attacks
 * @param certificateKey the key that decrypts the shared credentials; the cluster does not store it
 */
public record JoinCredentials(URI server, String token, String caHash, String certificateKey) {

    /**
     * The environment variable for the key. Other local users can read a process's arguments, but not its environment.
     */
    public static final String CERTIFICATE_KEY_ENV_VAR = "DAVIT_CERTIFICATE_KEY";

    private static final Pattern TOKEN_PATTERN = Pattern.compile("[a-z0-9]{6}\\.[a-z0-9]{16}");
    private static final Pattern CA_HASH_PATTERN = Pattern.compile("sha256:[0-9a-f]{64}");
    private static final Pattern CERTIFICATE_KEY_PATTERN = Pattern.compile("[0-9a-f]{64}");

    /**
     * Parses the values of the join flags.
     *
     * @param server a host and a port, such as {@code 10.0.0.1:6443}
     * @throws ClusterException if a value is malformed; the message never contains secrets
     */
    public static JoinCredentials parse(String server, String token, String caHash, String certificateKey) {
        requireFormat(TOKEN_PATTERN, token, "--token");
        requireFormat(CA_HASH_PATTERN, caHash, "--discovery-token-ca-cert-hash");
        requireFormat(CERTIFICATE_KEY_PATTERN, certificateKey, "the certificate key");
        try {
            URI uri = new URI("https://" + server);
            if (uri.getHost() != null
                    && uri.getPort() > 0
                    && uri.getRawAuthority().equals(server)) {
                return new JoinCredentials(uri, token, caHash, certificateKey);
            }
        } catch (URISyntaxException e) {
            // reported below
        }
        throw new ClusterException("--join must be a host and a port such as 10.0.0.1:6443, not " + server);
    }

    private static void requireFormat(Pattern pattern, String text, String flag) {
        if (!pattern.matcher(text).matches()) {
            throw new ClusterException(
                    text.isEmpty()
                            ? "--join needs " + flag + ": copy the full join command that the other server printed"
                            : flag + " is malformed: copy the full join command that the other server printed");
        }
    }

    /** Returns whether the server is only reachable from its own machine. */
    public boolean isLoopback() {
        return Set.of("127.0.0.1", "[::1]", "localhost").contains(server.getHost());
    }

    /** Returns the join command for a shell. More flags may be appended. */
    public String joinCommand() {
        return CERTIFICATE_KEY_ENV_VAR + "=" + certificateKey + " ./davit up --join " + server.getRawAuthority()
                + " --token " + token + " --discovery-token-ca-cert-hash " + caHash;
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "JoinCredentials[" + server + "]";
    }
}
