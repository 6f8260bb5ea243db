package io.davit.storage.etcd.connection;

import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** One server of the cluster. */
public record Member(URI url, ManagedChannel channel) {

    /** @throws io.grpc.StatusRuntimeException when it refuses, or does not answer in time */
    <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration patience) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS);
        return ClientCalls.blockingUnaryCall(channel, method, options, request);
    }

    /** Its release, such as {@code 3.4.23}. */
    String version(Duration patience) {
        return call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), patience)
                .getVersion();
    }
}
