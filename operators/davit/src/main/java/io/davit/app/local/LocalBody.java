package io.davit.app.local;

import io.fabric8.kubernetes.client.http.AsyncBody;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;

/** Delivers a response body to its consumer, one chunk per request. */
final class LocalBody extends BaseSubscriber<byte[]> implements AsyncBody {

    private final Consumer<List<ByteBuffer>> consumer;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    LocalBody(Consumer<List<ByteBuffer>> consumer) {
        this.consumer = consumer;
    }

    @Override
    public void consume() {
        request(1);
    }

    @Override
    public CompletableFuture<Void> done() {
        return done;
    }

    @Override
    protected void hookOnSubscribe(Subscription subscription) {
        // nothing is requested before consume()
    }

    @Override
    protected void hookOnNext(byte[] chunk) {
        try {
            consumer.consume(List.of(ByteBuffer.wrap(chunk)), this);
        } catch (Exception e) {
            done.completeExceptionally(e);
            cancel();
        }
    }

    @Override
    protected void hookOnComplete() {
        done.complete(null);
    }

    @Override
    protected void hookOnError(Throwable failure) {
        done.completeExceptionally(failure);
    }

    @Override
    protected void hookOnCancel() {
        done.cancel(false);
    }
}
