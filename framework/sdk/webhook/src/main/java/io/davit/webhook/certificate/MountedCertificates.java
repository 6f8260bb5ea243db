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
    private final Duration rotationOverlap;
    private final Clock clock;
    private final boolean readsCaBundle;
    private volatile CertificateState state;

    /**
     * @param effectiveSince when this state took effect
     */
    private record CertificateState(
            Credential servingCertificate, List<X509Certificate> caBundle, Instant effectiveSince) {}

    /**
     * Reads the directory.
     *
     * @param rotationOverlap the time within which a change reaches every replica and API server
     * @throws IllegalStateException if files are missing or corrupt
     */
    public MountedCertificates(Path directory, Duration rotationOverlap, Clock clock) {
        this(directory, rotationOverlap, clock, true);
    }

    /** Reads only the serving certificate, for when someone else publishes the CA bundle. */
    public static MountedCertificates withoutCaBundle(Path directory, Clock clock) {
        return new MountedCertificates(directory, Duration.ZERO, clock, false);
    }

    private MountedCertificates(Path directory, Duration rotationOverlap, Clock clock, boolean readsCaBundle) {
        this.readsCaBundle = readsCaBundle;
        this.directory = directory;
        this.rotationOverlap = rotationOverlap;
        this.clock = clock;
        this.state = readState();
    }

    @Override
    public Credential servingCertificate() {
        return state.servingCertificate();
    }

    @Override
    public List<X509Certificate> caBundle() {
        return state.caBundle();
    }

    @Override
    public void refresh() {
        state = nextState(state, readState());
    }

    private CertificateState nextState(CertificateState current, CertificateState onDisk) {
        if (!current.caBundle().containsAll(onDisk.caBundle())) {
            List<X509Certificate> both = Stream.concat(onDisk.caBundle().stream(), current.caBundle().stream())
                    .distinct()
                    .toList();
            return new CertificateState(current.servingCertificate(), both, onDisk.effectiveSince());
        }
        boolean isPublished = current.caBundle().equals(onDisk.caBundle())
                || !current.effectiveSince().plus(rotationOverlap).isAfter(onDisk.effectiveSince());
        if (!isPublished) {
            return current;
        }
        if (!current.servingCertificate().equals(onDisk.servingCertificate())) {
            return new CertificateState(onDisk.servingCertificate(), current.caBundle(), onDisk.effectiveSince());
        }
        return current.caBundle().equals(onDisk.caBundle())
                ? current
                : new CertificateState(current.servingCertificate(), onDisk.caBundle(), onDisk.effectiveSince());
    }

    private CertificateState readState() {
        try {
            Path dataDirectory = resolveDataDirectory();
            return new CertificateState(
                    Credential.fromPem(readFile(dataDirectory, "tls.crt"), readFile(dataDirectory, "tls.key")),
                    readsCaBundle ? Pem.certificates(readFile(dataDirectory, "ca.crt")) : List.of(),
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

    private static byte[] readFile(Path dataDirectory, String name) throws IOException {
        return Files.readAllBytes(dataDirectory.resolve(name));
    }
}
