package io.davit.operator.runtime.lead;

/** Whether this replica is the one that acts. */
public interface Leadership extends AutoCloseable {

    void start();

    /** Asked before each write. */
    boolean isLeading();

    @Override
    void close();

    /** For an operator with one replica: it always leads. */
    static Leadership alone(Runnable onStart) {
        return new Leadership() {
            private volatile boolean started;

            @Override
            public void start() {
                started = true;
                onStart.run();
            }

            @Override
            public boolean isLeading() {
                return started;
            }

            @Override
            public void close() {
                started = false;
            }
        };
    }
}
