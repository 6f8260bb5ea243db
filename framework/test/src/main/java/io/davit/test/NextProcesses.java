package io.davit.test;

import java.util.ArrayDeque;
import java.util.Queue;
import org.springframework.test.context.MergedContextConfiguration;

/** Keeps processes of an application prepared: one for the next run, and one for a restart in that run. */
final class NextProcesses implements AutoCloseable {

    private static final int AHEAD = 2;

    private final MergedContextConfiguration application;
    private final KnownClassFiles classFiles;
    private final Queue<NextProcess> prepared = new ArrayDeque<>();
    private boolean closed;

    NextProcesses(MergedContextConfiguration application) {
        this.application = application;
        this.classFiles = new KnownClassFiles(application.getTestClass().getClassLoader());
    }

    synchronized NextProcess take() {
        NextProcess next = prepared.isEmpty() ? NextProcess.prepare(application, classFiles) : prepared.remove();
        while (!closed && prepared.size() < AHEAD) {
            prepared.add(NextProcess.prepare(application, classFiles));
        }
        return next;
    }

    @Override
    public synchronized void close() {
        closed = true;
        prepared.forEach(NextProcess::discard);
        prepared.clear();
    }
}
