package io.davit.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The keyring files that all servers of a cluster must share. They grant full access to the cluster. */
public final class CommonFiles {

    private static final String CA_FILE = "ca.crt";

    private static final List<String> API_SERVER_FILES =
            List.of(CA_FILE, "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key", "sa.key", "sa.pub");

    /** The files that kubeadm copies to additional control plane nodes. */
    private static final List<String> FILE_NAMES = Stream.concat(
                    API_SERVER_FILES.stream(), Stream.of("etcd/ca.crt", "etcd/ca.key"))
            .toList();

    private CommonFiles() {}

    /**
     * Returns the file contents by name.
     *
     * @param directory the keyring directory, which must contain all of them
     */
    public static Map<String, String> read(Path directory) {
        Map<String, String> files = new TreeMap<>();
        for (String name : FILE_NAMES) {
            Path file = directory.resolve(name);
            try {
                files.put(name, Files.readString(file, StandardCharsets.US_ASCII));
            } catch (IOException e) {
                throw new PkiException("cannot read " + file + ": " + PrivateFiles.describe(e), e);
            }
        }
        return files;
    }

    /**
     * Creates a keyring directory with these files atomically. A directory that already has them is unchanged.
     *
     * @param files the result of {@link #read} on another server
     * @throws PkiException if the directory belongs to another cluster or cannot be written
     */
    public static void write(Path directory, Map<String, String> files) {
        write(directory, files, FILE_NAMES);
    }

    /** Returns the contents of the files that servers without etcd share, by name. */
    public static Map<String, String> of(Keyring keyring) {
        Credential ca = keyring.issuer().credential();
        Credential frontProxyCa = keyring.frontProxy().issuer().credential();
        return Map.of(
                CA_FILE,
                ca.certificatePem(),
                "ca.key",
                ca.keyPem(),
                "front-proxy-ca.crt",
                frontProxyCa.certificatePem(),
                "front-proxy-ca.key",
                frontProxyCa.keyPem(),
                "sa.key",
                Pem.encodePrivateKey(keyring.accountKeys().signing()),
                "sa.pub",
                Pem.encodePublicKeys(keyring.accountKeys().trusted()));
    }

    /** Returns a keyring with the {@linkplain #of shared files}, which is not persisted. */
    public static Keyring openInMemory(Map<String, String> files, HostNames hosts, Clock clock) {
        Function<String, byte[]> file = name -> files.getOrDefault(name, "").getBytes(StandardCharsets.US_ASCII);
        try {
            CertificateAuthority proxyCa = new CertificateAuthority(
                    Credential.fromPem(file.apply("front-proxy-ca.crt"), file.apply("front-proxy-ca.key")));
            boolean expires =
                    Validity.ofCa(proxyCa.credential().certificate(), clock).needsRenewal();
            return Keyring.inMemory(
                    new CertificateAuthority(Credential.fromPem(file.apply(CA_FILE), file.apply("ca.key"))),
                    new FrontProxy(() -> expires ? proxyCa.renew(clock.instant()) : proxyCa, clock),
                    AccountKeys.inMemory(file.apply("sa.key"), file.apply("sa.pub")),
                    hosts,
                    clock);
        } catch (GeneralSecurityException e) {
            throw new PkiException("the shared keys are damaged: " + e.getMessage(), e);
        }
    }

    /**
     * Opens a keyring directory, which is first created with the {@linkplain #of shared files} if it is empty.
     *
     * @throws PkiException if it has another CA
     */
    public static Keyring openDirectory(Map<String, String> files, Path directory, HostNames hosts, Clock clock) {
        if (!isKeyring(directory)) {
            write(directory, files, API_SERVER_FILES);
        }
        Keyring keyring = Keyring.in(directory, hosts, clock);
        if (!keyring.authority()
                .getPublicKey()
                .equals(openInMemory(files, hosts, clock).authority().getPublicKey())) {
            throw new PkiException(
                    directory + " has another CA than the store: move it away, or choose another data directory");
        }
        return keyring;
    }

    /** Returns whether a directory has a CA. */
    public static boolean isKeyring(Path directory) {
        return Files.exists(directory.resolve(CA_FILE));
    }

    private static void write(Path directory, Map<String, String> files, List<String> names) {
        names.stream().filter(name -> !files.containsKey(name)).findFirst().ifPresent(missing -> {
            throw new PkiException("the other server did not send " + missing + ", which every server needs");
        });
        Path prepared = directory.resolveSibling(directory.getFileName() + ".new");
        try {
            if (PrivateFiles.hasEntries(directory)) {
                requireSameCa(directory.resolve(CA_FILE), files.getOrDefault(CA_FILE, ""));
                return;
            }
            PrivateFiles.createDirectory(prepared);
            PrivateFiles.createDirectory(prepared.resolve("etcd"));
            for (String name : names) {
                PrivateFiles.replace(prepared.resolve(name), files.getOrDefault(name, ""));
            }
            Files.move(prepared, directory, StandardCopyOption.ATOMIC_MOVE);
            PrivateFiles.syncDirectory(directory.toAbsolutePath().getParent());
        } catch (IOException e) {
            throw new PkiException("cannot write certificates to " + directory + ": " + PrivateFiles.describe(e), e);
        }
    }

    private static void requireSameCa(Path caFile, String expectedCaPem) throws IOException {
        if (!Files.exists(caFile)
                || !Files.readString(caFile, StandardCharsets.US_ASCII).equals(expectedCaPem)) {
            throw new PkiException(
                    caFile.getParent() + " has the certificates of another cluster: choose another data directory");
        }
    }
}
