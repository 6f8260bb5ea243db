package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.http.AsyncBody;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/** Delivers a response body to its consumer, one chunk per request. */
final class LocalBody implements Flow.Subscriber<byte[]>, AsyncBody {

    private final Consumer<List<ByteBuffer>> consumer;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

    LocalBody(Consumer<List<ByteBuffer>> consumer) {
        this.consumer = consumer;
    }

    @Override
    public void consume() {
        subscription.join().request(1);
    }

    @Override
    public CompletableFuture<Void> done() {
        return done;
    }

    @Override
    public void onSubscribe(Flow.Subscription started) {
        subscription.complete(started);
    }

    @Override
    public void onNext(byte[] chunk) {
        try {
            consumer.consume(List.of(ByteBuffer.wrap(chunk)), this);
        } catch (Exception e) {
            done.completeExceptionally(e);
            cancel();
        }
    }

    @Override
    public void onComplete() {
        done.complete(null);
    }

    @Override
    public void onError(Throwable failure) {
        done.completeExceptionally(failure);
    }

    @Override
    public void cancel() {
        subscription.join().cancel();
        done.cancel(false);
    }
}
