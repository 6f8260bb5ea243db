package io.davit.apiserver.jwt;

import com.nimbusds.jose.JWSObject;
import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.configuration.ConfigurationParser;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Credentials;
import io.davit.apiserver.security.Identity;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.registry.subresource.TokenSubresource;
import java.text.ParseException;
import java.time.Clock;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A parsed AuthenticationConfiguration file in kube-apiserver's format. Authenticates the JWTs of external issuers, and
 * configures anonymous access.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#using-authentication-configuration">Using
 *     Authentication Configuration</a>
 */
final class AuthenticationConfiguration implements Authenticator {

    private static final Logger LOG = LoggerFactory.getLogger(AuthenticationConfiguration.class);
    private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;
    private static final int MAX_ISSUERS = 64;

    private final Map<String, JwtAuthenticator> authenticatorsByIssuer;
    private final @Nullable Predicate<String> anonymousPaths;
    private final AtomicLong lastLogNanos = new AtomicLong(System.nanoTime() - LOG_INTERVAL_NANOS);

    private AuthenticationConfiguration(
            Map<String, JwtAuthenticator> authenticatorsByIssuer, @Nullable Predicate<String> anonymousPaths) {
        this.authenticatorsByIssuer = authenticatorsByIssuer;
        this.anonymousPaths = anonymousPaths;
    }

    /**
     * @throws ConfigurationException listing all errors
     */
    static AuthenticationConfiguration parse(String yaml, Clock clock) {
        FieldErrors errors = new FieldErrors();
        Section root = ConfigurationParser.read(yaml, "AuthenticationConfiguration", errors);
        List<Section> entries = root.sections("jwt");
        if (entries.size() > MAX_ISSUERS) {
            errors.tooMany(root.at("jwt"), entries.size(), MAX_ISSUERS);
        }
        Map<String, JwtAuthenticator> issuers = new LinkedHashMap<>();
        Set<String> discoveryUrls = new HashSet<>();
        for (Section entry : entries) {
            JwtAuthenticator authenticator = JwtAuthenticator.read(entry, clock);
            checkUnique(authenticator.issuer(), issuers.keySet(), discoveryUrls, entry);
            issuers.put(authenticator.issuer().url(), authenticator);
        }
        Predicate<String> anonymous = root.has("anonymous") ? readAnonymousPaths(root.section("anonymous")) : null;
        root.end();
        if (!errors.isEmpty()) {
            throw ConfigurationException.of(errors.causes());
        }
        return new AuthenticationConfiguration(issuers, anonymous);
    }

    private static void checkUnique(Issuer issuer, Collection<String> seen, Set<String> discoveryUrls, Section entry) {
        FieldPath path = entry.at("issuer");
        if (issuer.url().equals(TokenSubresource.API_SERVER_AUDIENCE)) {
            entry.errors()
                    .invalid(path.child("url"), issuer.url(), "must differ from this server's service account issuer");
        }
        if (!issuer.url().isEmpty() && seen.contains(issuer.url())) {
            entry.errors().duplicate(path.child("url"), issuer.url());
        }
        String discovery = entry.section("issuer").text("discoveryURL");
        if (!discovery.isEmpty() && !discoveryUrls.add(discovery)) {
            entry.errors().duplicate(path.child("discoveryURL"), discovery);
        }
    }

    private static Predicate<String> readAnonymousPaths(Section section) {
        boolean enabled = section.flag("enabled");
        Set<String> paths = new HashSet<>();
        for (Section condition : section.sections("conditions")) {
            String path = condition.text("path");
            condition.end();
            if (!path.startsWith("/")) {
                section.errors().invalid(condition.at("path"), path, "must be a path, such as /healthz");
            }
            paths.add(path);
        }
        section.end();
        if (!enabled && !paths.isEmpty()) {
            section.errors()
                    .invalid(section.at("conditions"), "enabled should be set to true when conditions are defined");
        }
        return path -> enabled && (paths.isEmpty() || paths.contains(path));
    }

    /** Returns the paths that allow anonymous access, or null if the file does not configure it. */
    @Nullable
    Predicate<String> anonymousPaths() {
        return anonymousPaths;
    }

    List<TrustedIssuer> issuers() {
        return authenticatorsByIssuer.values().stream().map(TrustedIssuer::new).toList();
    }

    @Override
    public boolean waits(Credentials credentials) {
        return callAuthenticatorForIssuer(credentials, (authenticator, token) -> true) != null;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        return callAuthenticatorForIssuer(credentials, this::toIdentity);
    }

    private interface IssuerCall<T> {
        @Nullable
        T apply(JwtAuthenticator authenticator, JWSObject token);
    }

    /** Selects the issuer by the token's unverified claims. Returns null if the issuer is unknown. */
    private <T> @Nullable T callAuthenticatorForIssuer(Credentials credentials, IssuerCall<T> call) {
        if (authenticatorsByIssuer.isEmpty() || credentials.token().indexOf('.') < 0) {
            return null;
        }
        try {
            JWSObject token = JWSObject.parse(credentials.token());
            Map<String, Object> claims = token.getPayload().toJSONObject();
            JwtAuthenticator authenticator =
                    claims == null ? null : authenticatorsByIssuer.get(String.valueOf(claims.get("iss")));
            return authenticator == null ? null : call.apply(authenticator, token);
        } catch (ParseException ignored) {
            return null;
        }
    }

    private @Nullable Identity toIdentity(JwtAuthenticator authenticator, JWSObject token) {
        try {
            return Identity.of(authenticator.authenticate(token));
        } catch (InvalidTokenException e) {
            logRejection(authenticator.issuer().url(), e);
            return null;
        }
    }

    /** Logs why a token was rejected, since the response does not say. Logs at most once every ten seconds. */
    private void logRejection(String issuer, InvalidTokenException rejection) {
        long last = lastLogNanos.get();
        long now = System.nanoTime();
        if (now - last >= LOG_INTERVAL_NANOS && lastLogNanos.compareAndSet(last, now)) {
            LOG.warn("rejected a token issuer={} reason={}", issuer, rejection.getMessage());
        }
    }
}
