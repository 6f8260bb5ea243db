package io.davit.test;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * The pool of processes for runs: one left by an earlier run, and new ones prepared for a start and a restart.
 *
 * <p>Processes are reused because starting one takes longer than most tests. The runs without faults get new ones,
 * since they identify what is random.
 */
final class ProcessPool implements AutoCloseable {

    private static final int PREPARED_PROCESS_COUNT = 2;

    private final MergedContextConfiguration contextConfiguration;
    private final ClassMetadataCache metadataCache;
    private final Queue<PreparedProcess> preparedProcesses = new ArrayDeque<>();
    private @Nullable OperatorProcess reusableProcess;
    private boolean closed;

    ProcessPool(MergedContextConfiguration contextConfiguration) {
        this.contextConfiguration = contextConfiguration;
        this.metadataCache =
                new ClassMetadataCache(contextConfiguration.getTestClass().getClassLoader());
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
                ? PreparedProcess.prepare(contextConfiguration, metadataCache)
                : preparedProcesses.remove();
        while (!closed && preparedProcesses.size() < PREPARED_PROCESS_COUNT) {
            preparedProcesses.add(PreparedProcess.prepare(contextConfiguration, metadataCache));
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
