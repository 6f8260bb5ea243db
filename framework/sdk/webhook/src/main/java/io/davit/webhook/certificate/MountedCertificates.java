package io.davit.webhook.certificate;

import io.davit.pki.Credential;
import io.davit.pki.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Externally managed certificates in a directory, such as a mounted cert-manager Secret: {@code tls.crt}, {@code
 * tls.key} and {@code ca.crt}.
 *
 * <p>Nodes update their mounts at different times. A certificate from a new CA is served only after every API server
 * trusts that CA, and the old CA is dropped only after every replica serves the new certificate.
 */
public final class MountedCertificates implements Certificates {

    private final Path directory;
    private final Duration overlap;
    private final Clock clock;
    private final boolean hasAuthorities;
    private volatile Held held;

    /**
     * @param since when this state took effect
     */
    private record Held(Credential serving, List<X509Certificate> authorities, Instant since) {}

    /**
     * Reads the directory.
     *
     * @param overlap the time within which a change reaches every replica and API server
     * @throws IllegalStateException if files are missing or corrupt
     */
    public MountedCertificates(Path directory, Duration overlap, Clock clock) {
        this(directory, overlap, clock, true);
    }

    /** Reads only the serving certificate, for when someone else publishes the CA bundle. */
    public static MountedCertificates withoutCaBundle(Path directory, Clock clock) {
        return new MountedCertificates(directory, Duration.ZERO, clock, false);
    }

    private MountedCertificates(Path directory, Duration overlap, Clock clock, boolean hasAuthorities) {
        this.hasAuthorities = hasAuthorities;
        this.directory = directory;
        this.overlap = overlap;
        this.clock = clock;
        this.held = readState();
    }

    @Override
    public Credential servingCertificate() {
        return held.serving();
    }

    @Override
    public List<X509Certificate> caBundle() {
        return held.authorities();
    }

    @Override
    public void refresh() {
        held = nextState(held, readState());
    }

    private Held nextState(Held now, Held read) {
        if (!now.authorities().containsAll(read.authorities())) {
            List<X509Certificate> both = Stream.concat(read.authorities().stream(), now.authorities().stream())
                    .distinct()
                    .toList();
            return new Held(now.serving(), both, read.since());
        }
        boolean isPublished = now.authorities().equals(read.authorities())
                || !now.since().plus(overlap).isAfter(read.since());
        if (!isPublished) {
            return now;
        }
        if (!now.serving().equals(read.serving())) {
            return new Held(read.serving(), now.authorities(), read.since());
        }
        return now.authorities().equals(read.authorities())
                ? now
                : new Held(now.serving(), read.authorities(), read.since());
    }

    private Held readState() {
        try {
            Path generation = resolveDataDirectory();
            return new Held(
                    Credential.fromPem(readFile(generation, "tls.crt"), readFile(generation, "tls.key")),
                    hasAuthorities ? Pem.certificates(readFile(generation, "ca.crt")) : List.of(),
                    clock.instant());
        } catch (IOException e) {
            throw new IllegalStateException("the webhooks' certificate cannot be read: " + e, e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "the webhooks' certificate in %s cannot be used: %s".formatted(directory, e.getMessage()), e);
        }
    }

    /** The kubelet replaces a volume's files atomically by swapping this symlink, possibly during a read. */
    private Path resolveDataDirectory() throws IOException {
        Path link = directory.resolve("..data");
        return Files.exists(link) ? link.toRealPath() : directory;
    }

    private static byte[] readFile(Path generation, String name) throws IOException {
        return Files.readAllBytes(generation.resolve(name));
    }
}
