package io.davit.storage.etcd.membership;

import io.etcd.jetcd.api.Member;
import java.net.URI;
import java.util.List;

/**
 * One that belongs to an etcd cluster, whether it runs or not.
 *
 * @param name empty until it has first started
 * @param peer where the others reach it
 * @param clients where clients reach it; empty until it has first started
 * @param learner whether it only listens: it has no vote, and serves nobody
 */
public record Belonging(long id, String name, URI peer, List<URI> clients, boolean learner) {

    static Belonging of(Member member) {
        return new Belonging(
                member.getID(),
                member.getName(),
                URI.create(member.getPeerURLs(0)),
                member.getClientURLsList().stream().map(URI::create).toList(),
                member.getIsLearner());
    }

    public boolean hasStarted() {
        return !name.isEmpty();
    }
}
