package io.davit.etcd.member;

import java.util.List;

/**
 * A member's {@code Status} response.
 *
 * @param dbSizeBytes the database size in bytes
 * @param dbSizeInUseBytes the bytes in use; defragmentation reclaims the rest
 * @param errors etcd's error messages, such as alarms
 */
public record MemberStatus(
        long clusterId,
        long memberId,
        String version,
        long revision,
        long dbSizeBytes,
        long dbSizeInUseBytes,
        long leaderId,
        List<String> errors) {

    public boolean isLeader() {
        return memberId == leaderId;
    }

    public long reclaimableBytes() {
        return Math.max(0, dbSizeBytes - dbSizeInUseBytes);
    }
}
