package io.davit.etcd.member;

import io.davit.etcd.member.EtcdException.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates clients for the members of one etcd cluster, with credentials that have already been loaded. */
public final class MemberConnector {

    private final List<String> endpoints;
    private final @Nullable EtcdTls tls;
    private final @Nullable EtcdUser user;

    public MemberConnector(List<String> endpoints, @Nullable EtcdTls tls, @Nullable EtcdUser user) {
        this.endpoints = List.copyOf(endpoints);
        this.tls = tls;
        this.user = user;
    }

    /** Returns a client for each endpoint, without sending a request. */
    public List<MemberClient> createClients() {
        List<MemberClient> members = new ArrayList<>();
        try {
            endpoints.forEach(endpoint -> members.add(MemberClient.forEndpoint(endpoint, tls, user)));
            return members;
        } catch (EtcdException e) {
            members.forEach(MemberClient::close);
            throw e;
        }
    }

    /**
     * Returns the first member that responds and has caught up with its cluster.
     *
     * @param avoided the endpoint to try last; null for none
     */
    public MemberClient connectToHealthyMember(@Nullable String avoided) {
        List<MemberClient> members = createClients();
        if (avoided != null) {
            Collections.rotate(members, -1 - endpoints.indexOf(avoided));
        }
        List<EtcdException> problems = new ArrayList<>();
        Optional<MemberClient> client =
                members.stream().filter(member -> tryCatchUp(member, problems)).findFirst();
        members.stream()
                .filter(member -> client.isEmpty() || member != client.get())
                .forEach(MemberClient::close);
        return client.orElseThrow(() -> new EtcdException(
                problems.stream().allMatch(problem -> problem.reason() == Reason.Denied)
                        ? Reason.Denied
                        : Reason.Unavailable,
                problems.stream()
                        .map(EtcdException::getMessage)
                        .collect(Collectors.joining("; ", "no etcd member is available: ", ""))));
    }

    private static boolean tryCatchUp(MemberClient member, List<EtcdException> problems) {
        try {
            member.awaitLinearizableRead();
            return true;
        } catch (EtcdException e) {
            problems.add(e);
            return false;
        }
    }
}
