package io.davit.admin.membership;

import io.davit.admin.client.ClientConfig;
import io.davit.model.internal.PrivateDirectories;
import io.davit.pki.CertificateDirectory;
import io.davit.pki.CommonFiles;
import io.davit.pki.HostNames;
import io.davit.storage.UnavailableException;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.membership.Belonging;
import io.davit.storage.etcd.membership.Membership;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.List;

/**
 * The data directory of a cluster member.
 *
 * @param data the {@code --data} directory of {@code davit up}
 */
public record MemberDirectory(Path data) {

    /** Returns whether the directory belongs to a cluster member. */
    public static boolean isMemberDirectory(Path data) {
        return MemberFile.existsIn(new MemberDirectory(data).etcdDirectory());
    }

    Path etcdDirectory() {
        return data.resolve("etcd");
    }

    Path pkiDirectory() {
        return data.resolve("pki");
    }

    MemberFile readMemberFile() {
        return MemberFile.read(etcdDirectory());
    }

    /** Returns the IP address at which the other members reach this one. */
    public InetAddress peerAddress() {
        return InetAddress.ofLiteral(readMemberFile().peerUrl().getHost().replaceAll("[\\[\\]]", ""));
    }

    /** Generates the etcd certificates, renewing any that exist. */
    void generateCertificates(HostNames hosts) {
        CertificateDirectory.open(pkiDirectory(), Clock.systemUTC()).makeForEtcd(hosts);
    }

    /** Returns whether the directory contains the embedded store of a standalone server. */
    boolean hasEmbeddedStore() {
        return Files.exists(storeDirectory());
    }

    private Path storeDirectory() {
        return data.resolve("store");
    }

    /** Records that the embedded store still has to be imported into the cluster. */
    void markImportPending() {
        try {
            PrivateDirectories.createIfAbsent(etcdDirectory());
            Files.writeString(importMarkerFile(), "");
        } catch (IOException e) {
            throw new ClusterException("cannot write " + importMarkerFile() + ": " + e.getMessage(), e);
        }
    }

    private Path importMarkerFile() {
        return etcdDirectory().resolve("copying");
    }

    /** Returns whether the embedded store still has to be imported. */
    boolean isImportPending() {
        return Files.exists(importMarkerFile());
    }

    /** Records that the import has finished. The embedded store is moved aside, not deleted. */
    void finishImport() {
        Path retained = data.resolve("store-before-cluster");
        try {
            Files.delete(importMarkerFile());
            Files.move(storeDirectory(), retained, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot move " + storeDirectory() + " to " + retained + ": " + e.getMessage(), e);
        }
    }

    /** Returns the settings for connecting to the given etcd members. */
    EtcdOptions etcdOptions(List<URI> members) {
        Path pki = pkiDirectory();
        return new EtcdOptions(
                members,
                pki.resolve("etcd/ca.crt"),
                pki.resolve("apiserver-etcd-client.crt"),
                pki.resolve("apiserver-etcd-client.key"),
                EtcdOptions.DEFAULT_PREFIX);
    }

    /** Returns the settings for the local API server, which only connects to its own etcd member. */
    EtcdOptions localEtcdOptions() {
        URI client = readMemberFile().clientUrl();
        boolean ipv6 = client.getHost().equals("[::1]");
        return etcdOptions(List.of(MemberSettings.httpsUrl(ipv6 ? "::1" : "127.0.0.1", client.getPort())));
    }

    /** Returns the cluster membership as seen by the local member, which must be running. */
    public Membership openMembership() {
        if (!isMemberDirectory(data)) {
            throw new ClusterException(
                    data
                            + " is not the data directory of a cluster member: create one with ./davit up --cluster, or specify another with --data");
        }
        return Membership.of(localEtcdOptions());
    }

    /**
     * Creates temporary join credentials for another machine. The local server must be running.
     *
     * @param kubeconfig the admin kubeconfig
     */
    public JoinCredentials createJoinCredentials(Path kubeconfig) {
        try (Membership membership = openMembership()) {
            List<URI> members = membership.list().stream()
                    .filter(each -> !each.learner())
                    .map(Belonging::clients)
                    .flatMap(List::stream)
                    .toList();
            return SharedCredentials.upload(
                    new SharedCredentials(CommonFiles.read(pkiDirectory()), members),
                    ClientConfig.read(kubeconfig),
                    Clock.systemUTC());
        }
    }

    /** Returns whether the given member responds to a direct request. */
    public boolean isReachable(Belonging member) {
        if (member.clients().isEmpty()) {
            return false;
        }
        try (Membership direct = Membership.of(etcdOptions(member.clients()))) {
            var _ = direct.isLearner();
            return true;
        } catch (UnavailableException e) {
            return false;
        }
    }
}
