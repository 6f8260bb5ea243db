package io.davit.apiserver.jwt;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.ReloadingFile;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.CachingTokenAuthenticator;
import io.davit.apiserver.security.Credentials;
import io.davit.apiserver.security.Identity;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Authenticates users according to an AuthenticationConfiguration file, which is reloaded when it changes. */
public final class ReloadingJwtAuthenticator implements Authenticator, AutoCloseable {

    /** The cache TTL of authenticated tokens, as in kube-apiserver. */
    private static final Duration CACHE_TTL = Duration.ofSeconds(10);

    private final ReloadingFile<LoadedConfig> configFile;

    private record LoadedConfig(AuthenticationConfiguration configuration, Authenticator authenticator) {}

    private ReloadingJwtAuthenticator(ReloadingFile<LoadedConfig> configFile) {
        this.configFile = configFile;
    }

    /**
     * Loads the file and starts polling it.
     *
     * @param file supplies the text, or throws with a descriptive message
     * @throws ConfigurationException listing all errors, if the configuration is invalid
     */
    public static ReloadingJwtAuthenticator start(Supplier<String> file, Clock clock) {
        return start(file, clock, ReloadingFile.DEFAULT_INTERVAL);
    }

    static ReloadingJwtAuthenticator start(Supplier<String> file, Clock clock, Duration reloadInterval) {
        return new ReloadingJwtAuthenticator(ReloadingFile.start(
                "authentication configuration", file, text -> loadConfig(text, clock), reloadInterval));
    }

    /** Returns whether the file configures anonymous access. */
    public boolean configuresAnonymous() {
        return configFile.get().configuration.anonymousPaths() != null;
    }

    /** Returns whether anonymous users may request the path; true if the file does not configure anonymous access. */
    public boolean allowsAnonymous(String path) {
        Predicate<String> allowed = configFile.get().configuration.anonymousPaths();
        return allowed == null || allowed.test(path);
    }

    /** Returns the issuers that the file currently configures. */
    public List<TrustedIssuer> issuers() {
        return configFile.get().configuration.issuers();
    }

    @Override
    public boolean waits(Credentials credentials) {
        return configFile.get().authenticator.waits(credentials);
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        return configFile.get().authenticator.identify(credentials);
    }

    @Override
    public void close() {
        configFile.close();
    }

    private static LoadedConfig loadConfig(String text, Clock clock) {
        AuthenticationConfiguration configuration = AuthenticationConfiguration.parse(text, clock);
        return new LoadedConfig(
                configuration, new CachingTokenAuthenticator(configuration, CACHE_TTL, Duration.ZERO, clock));
    }
}
