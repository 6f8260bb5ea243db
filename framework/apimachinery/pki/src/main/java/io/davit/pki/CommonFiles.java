package io.davit.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The keyring files that all servers of a cluster must share. They grant full access to the cluster. */
public final class CommonFiles {

    private static final String CA_FILE = "ca.crt";

    /** The files that kubeadm copies to additional control plane nodes. */
    private static final List<String> FILE_NAMES = List.of(
            CA_FILE,
            "ca.key",
            "front-proxy-ca.crt",
            "front-proxy-ca.key",
            "sa.key",
            "sa.pub",
            "etcd/ca.crt",
            "etcd/ca.key");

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
        FILE_NAMES.stream().filter(name -> !files.containsKey(name)).findFirst().ifPresent(missing -> {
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
            for (String name : FILE_NAMES) {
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
