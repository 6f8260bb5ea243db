package io.davit.admin.membership;

import io.davit.pki.CommonFiles;
import io.davit.pki.Keyring;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Clock;
import java.util.List;

/** Initializes a data directory for a cluster's first member or for a joining member. */
final class MemberInitializer {

    /** etcd's default client port. Higher ports are tried if it is in use. */
    private static final int FIRST_PORT = 2379;

    private static final int LAST_PORT = 2579;

    private MemberInitializer() {}

    /** Initializes the directory, reusing any files left by a crashed attempt. */
    static void initialize(MemberSettings settings, MemberDirectory directory) {
        JoinCredentials joinCredentials = settings.joinCredentials();
        if (joinCredentials != null && directory.hasStore()) {
            throw new ClusterException(
                    directory.data()
                            + " already contains objects, which only a cluster's first member can import: choose another data directory with --data");
        }
        List<URI> others = List.of();
        if (joinCredentials != null) {
            SharedCredentials common = SharedCredentials.download(joinCredentials);
            CommonFiles.write(directory.pkiDirectory(), common.files());
            others = common.etcdEndpoints();
        }
        var _ = Keyring.open(directory.pkiDirectory(), settings.hosts(), Clock.systemUTC());
        if (directory.hasStore()) {
            directory.markImportPending();
        }
        int port = findFreePortPair(settings.bindAddress());
        new MemberFile(
                        host(),
                        MemberSettings.url(settings.advertiseAddress(), port + 1),
                        MemberSettings.url(settings.advertiseAddress(), port),
                        others)
                .write(directory.etcdDirectory());
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "davit";
        }
    }

    /** Returns the first of two free ports: the client port, which is also bound on loopback, and the peer port. */
    static int findFreePortPair(String bind) {
        for (int port = FIRST_PORT; port < LAST_PORT; port += 2) {
            if (isFree(bind, port) && isFree("127.0.0.1", port) && isFree(bind, port + 1)) {
                return port;
            }
        }
        throw new ClusterException("etcd needs two free ports, but found none between " + FIRST_PORT + " and "
                + LAST_PORT + " on " + bind);
    }

    private static boolean isFree(String bind, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.ofLiteral(bind), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
