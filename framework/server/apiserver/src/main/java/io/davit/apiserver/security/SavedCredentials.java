package io.davit.apiserver.security;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/**
 * The credentials of an earlier request, without its connection, so that they can be verified again. They include all
 * headers, because only an authenticator knows which ones it reads.
 */
public record SavedCredentials(String path, Map<String, List<String>> headers) {

    public static SavedCredentials of(Frontend.Visit visit) {
        Map<String, List<String>> headers = new HashMap<>();
        var sent = visit.request().requestHeaders();
        sent.names().forEach(name -> headers.put(name, sent.getAll(name)));
        return new SavedCredentials(visit.target().split("\\?", 2)[0], headers);
    }

    /**
     * Returns the first identity for this server, or null if all authenticators reject the credentials. An
     * authenticator's failure is thrown, because it is not a rejection. Blocks.
     */
    public @Nullable Identity verify(List<Authenticator> authenticators) {
        HttpHeaders all = new HttpHeaders();
        all.putAll(headers);
        Credentials credentials = Credentials.withoutConnection(path, all);
        for (Authenticator each : authenticators) {
            Identity identity = each.identify(credentials);
            if (identity != null
                    && !identity.matchingAudiences(credentials.audiences()).isEmpty()) {
                return identity;
            }
        }
        return null;
    }

    /** Omits the headers. */
    @Override
    public String toString() {
        return path;
    }
}
