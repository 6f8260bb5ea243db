package io.davit.test;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.MergedContextConfiguration;

/** The pool of processes for runs: one left by an earlier run, and new ones prepared for a start and a restart. */
final class ProcessPool implements AutoCloseable {

    private static final int PREPARED_PROCESSES = 2;

    private final MergedContextConfiguration application;
    private final ClassMetadataCache classFiles;
    private final Queue<PreparedProcess> prepared = new ArrayDeque<>();
    private @Nullable OperatorProcess reusable;
    private boolean closed;

    ProcessPool(MergedContextConfiguration application) {
        this.application = application;
        this.classFiles = new ClassMetadataCache(application.getTestClass().getClassLoader());
    }

    /** Keeps a running process for the next run. */
    synchronized void release(OperatorProcess process) {
        reusable = process;
    }

    /** The process that the last run has left, or null. */
    synchronized @Nullable OperatorProcess takeReusable() {
        OperatorProcess process = reusable;
        reusable = null;
        return process;
    }

    synchronized PreparedProcess takeNew() {
        PreparedProcess next =
                prepared.isEmpty() ? PreparedProcess.prepare(application, classFiles) : prepared.remove();
        while (!closed && prepared.size() < PREPARED_PROCESSES) {
            prepared.add(PreparedProcess.prepare(application, classFiles));
        }
        return next;
    }

    @Override
    public synchronized void close() {
        closed = true;
        Optional.ofNullable(takeReusable()).ifPresent(OperatorProcess::close);
        prepared.forEach(PreparedProcess::discard);
        prepared.clear();
    }
}
