package io.davit.crds;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** The definitions of the bundled operators' kinds and the rules for them, as administrators apply them. */
public final class Manifests {

    private static final List<String> BACKUP = List.of("backups", "backupruns", "backuplocations", "restores");
    private static final List<String> ETCD =
            List.of("etcdsnapshots", "etcdsnapshotschedules", "etcdmaintenances", "etcdrestores");

    /** A file of its own, because two charts install it. */
    private static final String LOCATION_POLICY = "backuplocations.davit.io.yaml";

    private Manifests() {}

    /** Those of the backup operator, as YAML. */
    public static String ofBackups() {
        return join(BACKUP);
    }

    /** Those that the etcd snapshot operator has besides, as YAML. */
    public static String ofEtcdSnapshots() {
        return join(ETCD);
    }

    private static String join(List<String> plurals) {
        return plurals.stream().map(Manifests::read).collect(Collectors.joining("---\n"));
    }

    /**
     * The rules by which nobody gets more through an operator than by own rights, as YAML. Whoever runs the operator installs them.
     *
     * @param operators the class beside which they are
     */
    public static String ofAccess(Class<?> operators) {
        String own = read(operators, "access.yaml");
        return operators.getResource(LOCATION_POLICY) == null ? own : own + "---\n" + read(operators, LOCATION_POLICY);
    }

    private static String read(String plural) {
        return read(Manifests.class, "/META-INF/fabric8/" + plural + ".davit.io-v1.yml");
    }

    private static String read(Class<?> beside, String file) {
        try (InputStream manifest = beside.getResourceAsStream(file)) {
            if (manifest == null) {
                throw new IllegalStateException(file + " is missing");
            }
            return new String(manifest.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
