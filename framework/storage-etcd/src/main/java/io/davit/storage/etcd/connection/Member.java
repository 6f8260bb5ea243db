package io.davit.storage.etcd.connection;

import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** One server of the cluster. */
public record Member(URI url, ManagedChannel channel) {

    /** @throws io.grpc.StatusRuntimeException when it refuses, or does not answer in time */
    <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration patience) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS);
        // A blocking call would wake this thread for the headers, the answer and the trailers.
        Future<A> answer =
                ClientCalls.futureUnaryCall(channel.newCall(method, options.withExecutor(Runnable::run)), request);
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw Status.fromThrowable(e.getCause()).asRuntimeException();
        } catch (InterruptedException e) {
            answer.cancel(true);
            Thread.currentThread().interrupt();
            throw Status.CANCELLED
                    .withDescription("Thread interrupted")
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    /** Its release, such as {@code 3.4.23}. */
    String version(Duration patience) {
        return call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), patience)
                .getVersion();
    }
}
