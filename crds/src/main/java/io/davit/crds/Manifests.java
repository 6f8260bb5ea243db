package io.davit.crds;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Provides the CRDs and admission policies of the bundled operators as YAML manifests. */
public final class Manifests {

    private static final List<String> BACKUP_CRDS =
            List.of("backups", "backupruns", "backuplocations", "restores", "storedruns", "backuprundeletions");
    private static final List<String> ETCD_CRDS =
            List.of("etcdsnapshots", "etcdsnapshotschedules", "etcdmaintenances", "etcdrestores");

    /** A separate file, because two charts install it. */
    private static final String LOCATION_POLICY = "backuplocations.davit.io.yaml";

    private Manifests() {}

    /** Returns the CRDs of the backup operator. */
    public static String ofBackups() {
        return join(BACKUP_CRDS);
    }

    /** Returns the additional CRDs of the etcd snapshot operator. */
    public static String ofEtcdSnapshots() {
        return join(ETCD_CRDS);
    }

    /** Returns the CRDs of all bundled operators. */
    public static String ofAllOperators() {
        return String.join("---\n", ofBackups(), ofEtcdSnapshots(), read("autoscalers"));
    }

    private static String join(List<String> plurals) {
        return plurals.stream().map(Manifests::read).collect(Collectors.joining("---\n"));
    }

    /**
     * Returns the admission policies that prevent privilege escalation through an operator. They must be installed with
     * the operator.
     *
     * @param operators the class whose package contains the policy files
     */
    public static String ofAccess(Class<?> operators) {
        String access = read(operators, "access.yaml");
        return operators.getResource(LOCATION_POLICY) == null
                ? access
                : access + "---\n" + read(operators, LOCATION_POLICY);
    }

    private static String read(String plural) {
        return read(Manifests.class, "/META-INF/fabric8/" + plural + ".davit.io-v1.yml");
    }

    private static String read(Class<?> anchor, String file) {
        try (InputStream manifest = anchor.getResourceAsStream(file)) {
            if (manifest == null) {
                throw new IllegalStateException(file + " is missing");
            }
            return new String(manifest.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
