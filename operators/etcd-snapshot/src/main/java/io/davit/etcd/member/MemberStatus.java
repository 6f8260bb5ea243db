package io.davit.etcd.member;

import java.util.List;

/**
 * A member's {@code Status} response.
 *
 * @param size the database size in bytes
 * @param used the bytes in use; defragmentation reclaims the rest
 * @param problems etcd's error messages, such as alarms
 */
public record MemberStatus(
        long clusterId,
        long memberId,
        String version,
        long revision,
        long size,
        long used,
        long leaderId,
        List<String> problems) {

    public boolean isLeader() {
        return memberId == leaderId;
    }

    public long reclaimableBytes() {
        return Math.max(0, size - used);
    }
}
