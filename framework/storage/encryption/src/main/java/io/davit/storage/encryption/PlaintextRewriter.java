package io.davit.storage.encryption;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Encrypts what an earlier release or a copy has stored in plain text. During an upgrade, the earlier release still writes, so
 * this keeps watching. Any number of servers may do so at once.
 */
final class PlaintextRewriter {

    private static final Logger LOG = System.getLogger(PlaintextRewriter.class.getName());
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final Store raw;
    private final Store encrypting;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(
            1, Thread.ofVirtual().name("encrypt-secrets").factory(), new ThreadPoolExecutor.DiscardPolicy());

    private PlaintextRewriter(Store raw, Store encrypting) {
        this.raw = raw;
        this.encrypting = encrypting;
    }

    /** Returns once the existing values are encrypted, or the first attempt has failed. */
    static AutoCloseable start(Store raw, Store encrypting) {
        PlaintextRewriter rewriter = new PlaintextRewriter(raw, encrypting);
        Subscription watch = raw.watch(SecretEncryptingStore.KEY_PREFIX, raw.revision(), rewriter::onChange);
        rewriter.tryToRewrite();
        return () -> {
            watch.close();
            rewriter.executor.shutdownNow();
        };
    }

    private void onChange(Change change) {
        Entry entry = change.entry();
        if (entry != null && !SecretEncryptingStore.isEncrypted(entry.value())) {
            schedule(Duration.ZERO);
        }
    }

    private void schedule(Duration delay) {
        if (scheduled.compareAndSet(false, true)) {
            Runnable task = () -> {
                scheduled.set(false);
                tryToRewrite();
            };
            var unused = executor.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void tryToRewrite() {
        try {
            int count = rewrite(SecretEncryptingStore.KEY_PREFIX);
            if (count > 0) {
                LOG.log(Level.INFO, "encrypted {0} Secrets that were stored in plain text", count);
            }
        } catch (StoreException e) {
            if (!executor.isShutdown()) {
                LOG.log(Level.WARNING, "cannot encrypt the existing Secrets, and will retry: {0}", e.getMessage());
                schedule(RETRY_DELAY);
            }
        }
    }

    /** If another write wins a comparison, it is either encrypted or reported by the watch. */
    private int rewrite(String prefix) {
        int count = 0;
        Page page = raw.list(prefix, null, Page.FIRST_LIMIT, 0);
        while (true) {
            for (Entry entry : page.entries()) {
                if (!SecretEncryptingStore.isEncrypted(entry.value())
                        && encrypting.compareAndSet(entry.key(), entry.modRevision(), entry.value())
                                instanceof Outcome.Committed) {
                    count++;
                }
            }
            if (!page.more()) {
                return count;
            }
            page = raw.list(prefix, page.entries().getLast().key(), page.nextLimit(), 0);
        }
    }
}
