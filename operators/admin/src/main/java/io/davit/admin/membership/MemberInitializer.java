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
    private static final int MIN_CLIENT_PORT = 2379;

    private static final int MAX_CLIENT_PORT = 2579;

    private MemberInitializer() {}

    /** Initializes the directory, reusing any files left by a crashed attempt. */
    static void initialize(MemberSettings settings, MemberDirectory directory) {
        JoinCredentials joinCredentials = settings.joinCredentials();
        if (joinCredentials != null && directory.hasEmbeddedStore()) {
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
        if (directory.hasEmbeddedStore()) {
            directory.markImportPending();
        }
        int port = findFreePortPair(settings.bindAddress());
        new MemberFile(
                        localHostName(),
                        MemberSettings.httpsUrl(settings.advertiseAddress(), port + 1),
                        MemberSettings.httpsUrl(settings.advertiseAddress(), port),
                        others)
                .write(directory.etcdDirectory());
    }

    private static String localHostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "davit";
        }
    }

    /** Returns the first of two free ports: the client port, which is also bound on loopback, and the peer port. */
    static int findFreePortPair(String bindAddress) {
        for (int port = MIN_CLIENT_PORT; port < MAX_CLIENT_PORT; port += 2) {
            if (isPortFree(bindAddress, port) && isPortFree("127.0.0.1", port) && isPortFree(bindAddress, port + 1)) {
                return port;
            }
        }
        throw new ClusterException("etcd needs two free ports, but found none between " + MIN_CLIENT_PORT + " and "
                + MAX_CLIENT_PORT + " on " + bindAddress);
    }

    private static boolean isPortFree(String bindAddress, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.ofLiteral(bindAddress), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
