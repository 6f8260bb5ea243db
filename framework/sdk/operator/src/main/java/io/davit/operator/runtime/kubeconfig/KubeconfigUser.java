package io.davit.operator.runtime.kubeconfig;

import static io.fabric8.kubernetes.client.utils.Utils.isNullOrEmpty;

import io.fabric8.kubernetes.api.model.AuthInfo;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A user entry of a kubeconfig. */
public final class KubeconfigUser {

    private final AuthInfo entry;
    private final SourceFile source;

    KubeconfigUser(AuthInfo entry, SourceFile source) {
        this.entry = entry;
        this.source = source;
    }

    /** Returns whether the entry has a credential plugin. As in kubectl, any other credentials take precedence. */
    public boolean hasExecPlugin() {
        return entry.getExec() != null;
    }

    /** Returns whether the entry has the deprecated {@code auth-provider}, which only fabric8's client honors. */
    public boolean hasAuthProvider() {
        return entry.getAuthProvider() != null;
    }

    public Impersonation impersonation() {
        return new Impersonation(
                nullToEmpty(entry.getAs()),
                nullToEmpty(entry.getAsUid()),
                Objects.requireNonNullElse(entry.getAsGroups(), List.of()),
                Objects.requireNonNullElse(entry.getAsUserExtra(), Map.of()));
    }

    /** Reads the credentials in the entry and in the files that it references. Runs no plugin. */
    public UserCredentials readCredentials() {
        String certificate =
                source.readPem("client-certificate", entry.getClientCertificateData(), entry.getClientCertificate());
        String key = source.readPem("client-key", entry.getClientKeyData(), entry.getClientKey());
        if (!certificate.isEmpty() && key.isEmpty()) {
            throw source.newException("has a client-certificate without a client-key", "");
        }
        UserCredentials credentials = new UserCredentials(
                readToken(), nullToEmpty(entry.getUsername()), nullToEmpty(entry.getPassword()), certificate, key);
        if (credentials.hasInvalidToken()) {
            throw source.newException("has a token with a line break or another control character", "");
        }
        return credentials;
    }

    /** A readable {@code tokenFile} takes precedence over {@code token}. */
    private String readToken() {
        String embedded = nullToEmpty(entry.getToken()).strip();
        if (isNullOrEmpty(entry.getTokenFile())) {
            return embedded;
        }
        try {
            String token = source.read(entry.getTokenFile()).strip();
            if (token.isEmpty()) {
                throw source.newException("has an empty tokenFile: " + source.resolve(entry.getTokenFile()), "");
            }
            return token;
        } catch (KubeconfigException e) {
            if (embedded.isEmpty()) {
                throw e;
            }
            return embedded;
        }
    }

    private static String nullToEmpty(@Nullable String value) {
        return Objects.requireNonNullElse(value, "");
    }

    AuthInfo entry() {
        return entry;
    }

    SourceFile source() {
        return source;
    }

    /** Returns the description in messages of the file that defines the user. */
    public String sourceDescription() {
        return source.toString();
    }
}
