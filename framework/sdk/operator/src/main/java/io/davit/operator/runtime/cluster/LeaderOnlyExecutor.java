package io.davit.operator.runtime.cluster;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An executor that starts no tasks unless this replica is the leader. */
final class LeaderOnlyExecutor extends ThreadPoolExecutor implements ExecutorService {

    /** The pool's own counters miss a task that has left the queue but not yet reached a thread. */
    private final AtomicInteger pendingTaskCount = new AtomicInteger();

    private final UnaryOperator<Runnable> decorator;

    private boolean leading;

    /** @param decorator is applied to each task, on the thread that submits it */
    LeaderOnlyExecutor(UnaryOperator<Runnable> decorator) {
        super(
                1,
                1,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("reconciler-", 0).factory());
        this.decorator = decorator;
        allowCoreThreadTimeOut(true);
    }

    /** Must be called once, before the first task. */
    void setThreadCount(int threads) {
        setMaximumPoolSize(threads);
        setCorePoolSize(threads);
    }

    /** Returns whether no task is running or queued. */
    boolean isIdle() {
        return pendingTaskCount.get() == 0;
    }

    synchronized void resume() {
        leading = true;
        notifyAll();
    }

    synchronized void pause() {
        leading = false;
    }

    @Override
    public void execute(Runnable task) {
        pendingTaskCount.incrementAndGet();
        try {
            super.execute(decorator.apply(task));
        } catch (RejectedExecutionException e) {
            pendingTaskCount.decrementAndGet();
            throw e;
        }
    }

    @Override
    protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
        super.afterExecute(task, thrown);
        pendingTaskCount.decrementAndGet();
    }

    @Override
    protected void beforeExecute(Thread thread, Runnable task) {
        super.beforeExecute(thread, task);
        synchronized (this) {
            while (!leading && !isShutdown()) {
                try {
                    wait();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        }
    }
}
