package io.davit.storage.etcd.membership;

import io.etcd.jetcd.api.Member;
import java.net.URI;
import java.util.List;

/**
 * A member of an etcd cluster, which may or may not be running.
 *
 * @param name the member's name; empty until its first start
 * @param peer its peer URL
 * @param clients its client URLs; empty until its first start
 * @param learner whether it is a learner, which neither votes nor serves clients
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
