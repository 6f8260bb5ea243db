package io.davit.storage.etcd.connection;

import io.davit.grpc.GrpcChannels;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The servers of an etcd cluster. One of them is asked until it fails, then the next.
 *
 * <p>A read is tried again for a while. A write is tried again only where it certainly was not done: etcd could otherwise do the first try after the second.
 */
public final class Members implements AutoCloseable {

    private static final Duration READ = Duration.ofSeconds(2);
    private static final Duration READ_MANY = Duration.ofSeconds(15);

    /** How long a call is tried again although others get answers. */
    private static final Duration LONGEST = Duration.ofSeconds(10);

    /** How long nobody need answer before callers are told. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Duration WRITE = Duration.ofSeconds(5);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

    /** etcd disconnects clients that ping more often than every 5 seconds. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(5);

    private final List<Member> members;

    private volatile int current;

    /** Since when nobody answered, in nanoseconds; 0 while somebody does. */
    private volatile long silent;

    private volatile boolean closed;

    private Members(List<Member> members) {
        this.members = members;
    }

    /** @param credentials for all of them */
    public static Members at(List<URI> urls, ChannelCredentials credentials) {
        return new Members(urls.stream()
                .map(url -> new Member(url, GrpcChannels.remote(url, credentials, KEEP_ALIVE, KEEP_ALIVE_TIMEOUT)))
                .toList());
    }

    /** The one that is asked now. */
    public Member current() {
        return members.get(current);
    }

    /** Asks the next one from now on, unless somebody has seen to it. */
    public void leave(Member failed) {
        synchronized (members) {
            if (current() == failed) {
                current = (current + 1) % members.size();
            }
        }
        // It would otherwise wait longer after each failure, up to two minutes.
        current().channel().resetConnectBackoff();
    }

    /** @throws StoreException when nobody answers, or somebody refuses */
    public <Q, A> A read(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, READ, false);
    }

    /** Reads what may be many megabytes. */
    public <Q, A> A readMany(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, READ_MANY, false);
    }

    /**
     * @throws UnknownOutcomeException when nobody can say whether it was done
     * @throws StoreException when it was not
     */
    public <Q, A> A write(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, WRITE, true);
    }

    /** Asks one member for what comes in many parts. */
    public <Q, A> Iterator<A> stream(MethodDescriptor<Q, A> method, Q request) {
        Member member = current();
        return member.stream(
                method, request, CallOptions.DEFAULT, e -> Failure.of(e).explain(member.url(), e, false));
    }

    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration patience, boolean write) {
        long began = System.nanoTime();
        // One that does not answer at all leaves time for another one.
        long longest = Math.max(LONGEST.toNanos(), 2 * patience.toNanos());
        Duration pause = SHORTEST_PAUSE;
        while (true) {
            Member member = current();
            try {
                A answer = member.call(method, request, patience);
                silent = 0;
                return answer;
            } catch (StatusRuntimeException e) {
                Failure failure = Failure.of(e);
                boolean interrupted = Thread.currentThread().isInterrupted();
                if (failure.passes() && !interrupted) {
                    leave(member);
                }
                boolean again = failure == Failure.NOT_DONE || (failure == Failure.UNANSWERED && !write);
                boolean late = isSilentForLong() || System.nanoTime() - began > longest;
                if (closed) {
                    throw closedException(e, write && failure == Failure.UNANSWERED);
                }
                if (interrupted || !again || late) {
                    throw failure.explain(member.url(), e, write);
                }
                LockSupport.parkNanos(pause.toNanos());
                pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : LONGEST_PAUSE;
            }
        }
    }

    private boolean isSilentForLong() {
        long now = System.nanoTime();
        if (silent == 0) {
            silent = now;
        }
        return now - silent > PATIENCE.toNanos();
    }

    private static StoreException closedException(Throwable cause, boolean mayBeWritten) {
        return mayBeWritten
                ? new UnknownOutcomeException(
                        "the connection to etcd was closed before it answered a write: read it before you try again",
                        cause)
                : UnavailableException.unreachable("the connection to etcd was closed meanwhile: try again", cause);
    }

    @Override
    public void close() {
        closed = true;
        members.forEach(member -> member.channel().shutdownNow());
    }
}
