package io.davit.etcd.member;

import java.util.List;

/**
 * An entry in a cluster's member list.
 *
 * @param name empty before the member's first start
 * @param clientUrls empty before the member's first start
 * @param learner whether it is a non-voting member
 */
public record MemberInfo(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {

    public boolean isStarted() {
        return !name.isEmpty();
    }
}
