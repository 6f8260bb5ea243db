package io.davit.apiserver.jwt;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.FollowedFile;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Credentials;
import io.davit.apiserver.security.Identity;
import io.davit.apiserver.security.RememberedTokens;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets in whom an authentication configuration names, and follows the file that it is in. */
public final class ConfiguredUsers implements Authenticator, AutoCloseable {

    /** As long as kube-apiserver remembers them. */
    private static final Duration REMEMBERED = Duration.ofSeconds(10);

    private final FollowedFile<Current> file;

    private record Current(AuthenticationConfiguration configuration, Authenticator users) {}

    private ConfiguredUsers(FollowedFile<Current> file) {
        this.file = file;
    }

    /**
     * Reads the file, and then again and again.
     *
     * @param file gives the text, or fails with a message that tells why it cannot
     * @throws ConfigurationException when the text has mistakes; the message tells all of them
     */
    public static ConfiguredUsers follow(Supplier<String> file, Clock clock) {
        return follow(file, clock, FollowedFile.USUAL);
    }

    static ConfiguredUsers follow(Supplier<String> file, Clock clock, Duration every) {
        return new ConfiguredUsers(
                FollowedFile.start("authentication configuration", file, text -> read(text, clock), every));
    }

    /** Whether the file says who may be anonymous. */
    public boolean saysWhoMayBeAnonymous() {
        return file.now().configuration.anonymous() != null;
    }

    /** Whether anonymous users may ask for the path; true where the file does not say. */
    public boolean allowsAnonymous(String path) {
        Predicate<String> allowed = file.now().configuration.anonymous();
        return allowed == null || allowed.test(path);
    }

    @Override
    public boolean waits(Credentials shown) {
        return file.now().users.waits(shown);
    }

    @Override
    public @Nullable Identity identify(Credentials shown) {
        return file.now().users.identify(shown);
    }

    @Override
    public void close() {
        file.close();
    }

    private static Current read(String text, Clock clock) {
        AuthenticationConfiguration configuration = AuthenticationConfiguration.parse(text, clock);
        return new Current(configuration, new RememberedTokens(configuration, REMEMBERED, Duration.ZERO, clock));
    }
}
