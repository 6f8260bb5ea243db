package io.davit.etcd.member;

/** An etcd alarm, which puts the cluster into maintenance mode. */
public record Alarm(long memberId, Type type) {

    /** The alarm types, with etcd's names and numbers. */
    public enum Type {
        NONE,
        /** A database has reached its quota, so writes are rejected. */
        NOSPACE,
        /** The members' data differs. */
        CORRUPT
    }
}
