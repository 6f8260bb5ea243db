package io.davit.admin.membership;

import io.davit.pki.HostNames;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings for starting a cluster member. {@code advertiseAddress} and {@code joinCredentials} only apply to a new data
 * directory.
 *
 * @param etcdExecutable the etcd executable
 * @param bindAddress the IP address to listen on
 * @param hosts the names and addresses for the member's certificates
 * @param advertiseAddress the IP address advertised to other members
 * @param joinCredentials the credentials for joining an existing cluster; null to create a new cluster
 * @param replacedMember the name of a lost member to replace, or empty
 * @param forceNewCluster whether to force a new cluster without the other members
 */
public record MemberSettings(
        Path etcdExecutable,
        String bindAddress,
        HostNames hosts,
        String advertiseAddress,
        @Nullable JoinCredentials joinCredentials,
        String replacedMember,
        boolean forceNewCluster) {

    static URI httpsUrl(String host, int port) {
        return URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port);
    }
}
