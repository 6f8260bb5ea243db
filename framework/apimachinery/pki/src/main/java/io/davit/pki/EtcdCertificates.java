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

    private static final String ETCD_DIRECTORY = "etcd";
    private static final String CA_CERT_NAME = "etcd/ca";
    private static final String SERVER_CERT_NAME = "etcd/server";
    private static final String PEER_CERT_NAME = "etcd/peer";
    private static final String HEALTHCHECK_CLIENT_CERT_NAME = "etcd/healthcheck-client";
    private static final String API_SERVER_CLIENT_CERT_NAME = "apiserver-etcd-client";

    /** The CA comes first, because it signs the others. */
    static final List<String> CERT_NAMES = List.of(
            CA_CERT_NAME, SERVER_CERT_NAME, PEER_CERT_NAME, HEALTHCHECK_CLIENT_CERT_NAME, API_SERVER_CLIENT_CERT_NAME);

    private final KeyringFiles keyringFiles;
    private final Clock clock;

    EtcdCertificates(KeyringFiles keyringFiles, Clock clock) {
        this.keyringFiles = keyringFiles;
        this.clock = clock;
    }

    /** Creates missing certificates and reissues the others for these hosts with the same keys. The CA is unchanged. */
    void issueAll(HostNames hosts) {
        Path directory = keyringFiles.file(ETCD_DIRECTORY, "");
        try {
            if (!Files.isDirectory(directory)) {
                PrivateFiles.createDirectory(directory);
            }
        } catch (IOException e) {
            throw new PkiException("cannot write certificates to " + directory + ": " + PrivateFiles.describe(e), e);
        }
        if (!keyringFiles.hasCertAndKey(CA_CERT_NAME)) {
            keyringFiles.writeCertAndKey(
                    CA_CERT_NAME,
                    CertificateAuthority.create("etcd-ca", clock.instant()).credential());
        }
        for (String name : CERT_NAMES.subList(1, CERT_NAMES.size())) {
            KeyPair keys = keyringFiles.hasCertAndKey(name)
                    ? keyringFiles.readCertAndKey(name).keyPair()
                    : CertificateAuthority.newRsaKeyPair();
            keyringFiles.writeCertAndKey(name, issue(name, keys, hosts));
        }
    }

    /** Issues a new certificate with the same key, subject and hosts. */
    Credential renewCertificate(String name) {
        if (name.equals(CA_CERT_NAME)) {
            return keyringFiles.readCa(CA_CERT_NAME).renew(clock.instant()).credential();
        }
        Credential credential = keyringFiles.readCertAndKey(name);
        return issue(name, credential.keyPair(), HostNames.of(credential.certificate()));
    }

    /** Issues a certificate. Server and peer certificates are also valid for client authentication. */
    private Credential issue(String name, KeyPair keys, HostNames hosts) {
        CertificateAuthority ca = keyringFiles.readCa(CA_CERT_NAME);
        return switch (name) {
            case SERVER_CERT_NAME -> ca.issuePeerCertificate(keys, "kube-etcd", hosts, clock.instant());
            case PEER_CERT_NAME -> ca.issuePeerCertificate(keys, "kube-etcd-peer", hosts, clock.instant());
            case HEALTHCHECK_CLIENT_CERT_NAME ->
                ca.issueClientCertificate(keys, "kube-etcd-healthcheck-client", List.of(), clock.instant());
            default -> ca.issueClientCertificate(keys, "kube-apiserver-etcd-client", List.of(), clock.instant());
        };
    }
}
