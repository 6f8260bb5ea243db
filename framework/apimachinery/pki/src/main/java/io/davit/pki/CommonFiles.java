package io.davit.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The files of a keyring that all servers of a cluster need to have in common: whoever has them may do everything. */
public final class CommonFiles {

    private static final String AUTHORITY = "ca.crt";

    /** As kubeadm copies them to further control planes. */
    private static final List<String> NAMES = List.of(
            AUTHORITY,
            "ca.key",
            "front-proxy-ca.crt",
            "front-proxy-ca.key",
            "sa.key",
            "sa.pub",
            "etcd/ca.crt",
            "etcd/ca.key");

    private CommonFiles() {}

    /**
     * By their names, as text.
     *
     * @param directory of the keyring, which has all of them
     */
    public static Map<String, String> read(Path directory) {
        Map<String, String> files = new TreeMap<>();
        for (String name : NAMES) {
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
     * Makes the directory of a keyring that has these files. It appears whole; one that has them already stays as it is.
     *
     * @param files what {@link #read} has answered elsewhere
     * @throws PkiException when the directory is another cluster's, or cannot be written
     */
    public static void write(Path directory, Map<String, String> files) {
        NAMES.stream().filter(name -> !files.containsKey(name)).findFirst().ifPresent(missing -> {
            throw new PkiException("the other server did not send " + missing + ", which every server needs");
        });
        Path prepared = directory.resolveSibling(directory.getFileName() + ".new");
        try {
            if (PrivateFiles.holdsAnything(directory)) {
                requireSame(directory.resolve(AUTHORITY), files.getOrDefault(AUTHORITY, ""));
                return;
            }
            PrivateFiles.createDirectory(prepared);
            PrivateFiles.createDirectory(prepared.resolve("etcd"));
            for (String name : NAMES) {
                PrivateFiles.replace(prepared.resolve(name), files.getOrDefault(name, ""));
            }
            Files.move(prepared, directory, StandardCopyOption.ATOMIC_MOVE);
            PrivateFiles.syncDirectory(directory.toAbsolutePath().getParent());
        } catch (IOException e) {
            throw new PkiException("cannot write certificates to " + directory + ": " + PrivateFiles.describe(e), e);
        }
    }

    private static void requireSame(Path authority, String theirs) throws IOException {
        if (!Files.exists(authority)
                || !Files.readString(authority, StandardCharsets.US_ASCII).equals(theirs)) {
            throw new PkiException(
                    authority.getParent() + " has the certificates of another cluster: choose another data directory");
        }
    }
}
