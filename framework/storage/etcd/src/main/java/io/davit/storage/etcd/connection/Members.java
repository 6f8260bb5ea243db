package io.davit.storage.etcd.connection;

import io.davit.grpc.GrpcChannels;
import io.davit.model.internal.ExponentialBackoff;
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
 * A client for an etcd cluster, which uses one member until it fails and then fails over to the next.
 *
 * <p>Reads are retried for a limited time. A write is retried only if it was certainly not applied, because etcd could
 * otherwise apply the first attempt after the second.
 */
public final class Members implements AutoCloseable {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RANGE_TIMEOUT = Duration.ofSeconds(15);

    /** How long a call is retried while other calls succeed. */
    private static final Duration MAX_RETRY_DURATION = Duration.ofSeconds(10);

    /** How long all members may be unresponsive before calls fail. */
    private static final Duration MAX_UNRESPONSIVE_DURATION = Duration.ofSeconds(5);

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofMillis(20), Duration.ofMillis(500));

    /** etcd disconnects clients that ping more often than every 5 seconds. */
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(10);

    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(5);

    private final List<Member> members;

    private volatile int currentIndex;

    /** The time in nanoseconds since which no member has responded; 0 while one does. */
    private volatile long unresponsiveSinceNanos;

    private volatile boolean closed;

    private Members(List<Member> members) {
        this.members = members;
    }

    /**
     * @param credentials the credentials for all members
     */
    public static Members at(List<URI> urls, ChannelCredentials credentials) {
        return new Members(urls.stream()
                .map(url -> new Member(
                        url, GrpcChannels.openRemote(url, credentials, KEEP_ALIVE_INTERVAL, KEEP_ALIVE_TIMEOUT)))
                .toList());
    }

    /** Returns the member that is currently in use. */
    public Member current() {
        return members.get(currentIndex);
    }

    /** Fails over to the next member, unless another thread has already done so. */
    public void leave(Member failed) {
        synchronized (members) {
            if (current() == failed) {
                currentIndex = (currentIndex + 1) % members.size();
            }
        }
        // gRPC's reconnect backoff would otherwise grow to two minutes.
        current().channel().resetConnectBackoff();
    }

    /**
     * @throws StoreException if no member responds, or one rejects the request
     */
    public <Q, A> A read(MethodDescriptor<Q, A> method, Q request) {
        return callWithFailover(method, request, CallOptions.DEFAULT, READ_TIMEOUT, false);
    }

    /** Performs a read whose response may be many megabytes. */
    public <Q, A> A readMany(MethodDescriptor<Q, A> method, Q request) {
        return readMany(method, request, Integer.MAX_VALUE);
    }

    /** @throws ResponseTooLargeException if the response has more than {@code maxBytes} */
    public <Q, A> A readMany(MethodDescriptor<Q, A> method, Q request, int maxBytes) {
        return callWithFailover(
                method, request, CallOptions.DEFAULT.withMaxInboundMessageSize(maxBytes), RANGE_TIMEOUT, false);
    }

    /**
     * @throws UnknownOutcomeException if the write may or may not have been applied
     * @throws StoreException if it was not applied
     */
    public <Q, A> A write(MethodDescriptor<Q, A> method, Q request) {
        return callWithFailover(method, request, CallOptions.DEFAULT, WRITE_TIMEOUT, true);
    }

    /** Starts a server-streaming call on one member. */
    public <Q, A> Iterator<A> stream(MethodDescriptor<Q, A> method, Q request) {
        Member member = current();
        return member.stream(
                method,
                request,
                CallOptions.DEFAULT,
                e -> EtcdErrorKind.classify(e).toStoreException(member.url(), e, false));
    }

    private <Q, A> A callWithFailover(
            MethodDescriptor<Q, A> method, Q request, CallOptions options, Duration timeout, boolean write) {
        long startTime = System.nanoTime();
        // Leaves time to try another member if one does not respond at all.
        long maxNanos = Math.max(MAX_RETRY_DURATION.toNanos(), 2 * timeout.toNanos());
        Duration delay = BACKOFF.initial();
        while (true) {
            Member member = current();
            try {
                A response = member.call(method, request, options, timeout);
                unresponsiveSinceNanos = 0;
                return response;
            } catch (StatusRuntimeException e) {
                EtcdErrorKind etcdErrorKind = EtcdErrorKind.classify(e);
                boolean interrupted = Thread.currentThread().isInterrupted();
                if (etcdErrorKind.isRetriable() && !interrupted) {
                    leave(member);
                }
                boolean retriable = etcdErrorKind == EtcdErrorKind.NOT_APPLIED
                        || (etcdErrorKind == EtcdErrorKind.NO_RESPONSE && !write);
                boolean timedOut = isUnresponsive() || System.nanoTime() - startTime > maxNanos;
                if (closed) {
                    throw closedException(e, write && etcdErrorKind == EtcdErrorKind.NO_RESPONSE);
                }
                if (interrupted || !retriable || timedOut) {
                    throw etcdErrorKind.toStoreException(member.url(), e, write);
                }
                LockSupport.parkNanos(delay.toNanos());
                delay = BACKOFF.next(delay);
            }
        }
    }

    private boolean isUnresponsive() {
        long now = System.nanoTime();
        if (unresponsiveSinceNanos == 0) {
            unresponsiveSinceNanos = now;
        }
        return now - unresponsiveSinceNanos > MAX_UNRESPONSIVE_DURATION.toNanos();
    }

    private static StoreException closedException(Throwable cause, boolean outcomeUnknown) {
        return outcomeUnknown
                ? new UnknownOutcomeException(
                        "the connection to etcd was closed during a write, which may have been applied: read the object before you retry",
                        cause)
                : UnavailableException.unreachable("the connection to etcd was closed: try again", cause);
    }

    @Override
    public void close() {
        closed = true;
        members.forEach(member -> member.channel().shutdownNow());
    }
}
