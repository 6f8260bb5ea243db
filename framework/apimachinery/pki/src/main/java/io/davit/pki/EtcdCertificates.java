package io.davit.pki;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Clock;
import java.util.List;

/**
 * The certificates for etcd, in kubeadm's file layout. They have a separate CA, because access to etcd is full access
 * to the cluster.
 *
 * @see <a href="https://kubernetes.io/docs/setup/best-practices/certificates/#all-certificates">PKI certificates and
 *     requirements</a>
 */
final class EtcdCertificates {

    private static final String DIRECTORY = "etcd";
    private static final String CA = "etcd/ca";
    private static final String SERVER = "etcd/server";
    private static final String PEER = "etcd/peer";
    private static final String HEALTHCHECK_CLIENT = "etcd/healthcheck-client";
    private static final String API_SERVER = "apiserver-etcd-client";

    /** The CA comes first, because it signs the others. */
    static final List<String> NAMES = List.of(CA, SERVER, PEER, HEALTHCHECK_CLIENT, API_SERVER);

    private final KeyringFiles files;
    private final Clock clock;

    EtcdCertificates(KeyringFiles files, Clock clock) {
        this.files = files;
        this.clock = clock;
    }

    /** Creates missing certificates and reissues the others for these hosts with the same keys. The CA is unchanged. */
    void issueAll(HostNames hosts) {
        Path directory = files.file(DIRECTORY, "");
        try {
            if (!Files.isDirectory(directory)) {
                PrivateFiles.createDirectory(directory);
            }
        } catch (IOException e) {
            throw new PkiException("cannot write certificates to " + directory + ": " + PrivateFiles.describe(e), e);
        }
        if (!files.hasPair(CA)) {
            files.writePair(
                    CA, CertificateAuthority.create("etcd-ca", clock.instant()).credential());
        }
        for (String name : NAMES.subList(1, NAMES.size())) {
            KeyPair keys = files.hasPair(name) ? files.readPair(name).keyPair() : CertificateAuthority.newRsaKeyPair();
            files.writePair(name, issue(name, keys, hosts));
        }
    }

    /** Issues a new certificate with the same key, subject and hosts. */
    Credential renewCertificate(String name) {
        if (name.equals(CA)) {
            return files.readCa(CA).renew(clock.instant()).credential();
        }
        Credential credential = files.readPair(name);
        return issue(name, credential.keyPair(), HostNames.of(credential.certificate()));
    }

    /** Issues a certificate. Server and peer certificates are also valid for client authentication. */
    private Credential issue(String name, KeyPair keys, HostNames hosts) {
        CertificateAuthority ca = files.readCa(CA);
        return switch (name) {
            case SERVER -> ca.issuePeerCertificate(keys, "kube-etcd", hosts, clock.instant());
            case PEER -> ca.issuePeerCertificate(keys, "kube-etcd-peer", hosts, clock.instant());
            case HEALTHCHECK_CLIENT ->
                ca.issueClientCertificate(keys, "kube-etcd-healthcheck-client", List.of(), clock.instant());
            default -> ca.issueClientCertificate(keys, "kube-apiserver-etcd-client", List.of(), clock.instant());
        };
    }
}
