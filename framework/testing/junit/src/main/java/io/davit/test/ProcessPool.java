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
    private final Queue<PreparedProcess> preparedProcesses = new ArrayDeque<>();
    private @Nullable OperatorProcess reusableProcess;
    private boolean closed;

    ProcessPool(MergedContextConfiguration application) {
        this.application = application;
        this.classFiles = new ClassMetadataCache(application.getTestClass().getClassLoader());
    }

    /** Keeps a running process for the next run. */
    synchronized void release(OperatorProcess process) {
        reusableProcess = process;
    }

    /** The process that the last run has left, or null. */
    synchronized @Nullable OperatorProcess takeReusable() {
        OperatorProcess process = reusableProcess;
        reusableProcess = null;
        return process;
    }

    synchronized PreparedProcess takeNew() {
        PreparedProcess next = preparedProcesses.isEmpty()
                ? PreparedProcess.prepare(application, classFiles)
                : preparedProcesses.remove();
        while (!closed && preparedProcesses.size() < PREPARED_PROCESSES) {
            preparedProcesses.add(PreparedProcess.prepare(application, classFiles));
        }
        return next;
    }

    @Override
    public synchronized void close() {
        closed = true;
        Optional.ofNullable(takeReusable()).ifPresent(OperatorProcess::close);
        preparedProcesses.forEach(PreparedProcess::discard);
        preparedProcesses.clear();
    }
}
