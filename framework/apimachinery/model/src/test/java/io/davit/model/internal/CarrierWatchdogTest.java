package io.davit.model.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test runs in a JVM of its own, with one carrier thread. */
@Tag("slow")
class CarrierWatchdogTest {

    @TempDir
    Path temp;

    @Test
    void endsADeadlockOfThreadsThatLoadClasses() throws Exception {
        assertThat(outputOf(Deadlock.class)).contains("stuck: true", "finished");
    }

    @Test
    void addsNoCarrierForALongComputation() throws Exception {
        assertThat(outputOf(Computation.class)).contains("overtaken: false");
    }

    private String outputOf(Class<?> main) throws IOException, InterruptedException {
        Path output = temp.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djdk.virtualThreadScheduler.parallelism=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("the JVM exits").isTrue();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }

    /** A thread gives up its carrier while it holds the jar's monitor, and pinned threads wait for that monitor. */
    static final class Deadlock extends ClassLoader {
        private static final Object JAR = new Object();
        private static final CountDownLatch LOADING = new CountDownLatch(1);

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            LOADING.countDown();
            synchronized (JAR) {
                throw new ClassNotFoundException(name);
            }
        }

        public static void main(String[] arguments) throws InterruptedException {
            CountDownLatch locked = new CountDownLatch(1);
            Semaphore read = new Semaphore(0);
            List<Thread> threads = new ArrayList<>();
            threads.add(Thread.startVirtualThread(() -> {
                synchronized (JAR) {
                    locked.countDown();
                    read.acquireUninterruptibly();
                }
            }));
            locked.await();
            for (int i = 0; i < 3; i++) {
                threads.add(Thread.startVirtualThread(Deadlock::loadPinned));
            }
            LOADING.await();
            // As in an application, no queue of the scheduler is empty.
            for (int i = 0; i < 32; i++) {
                Thread.ofPlatform()
                        .start(() -> Thread.startVirtualThread(() -> {}))
                        .join();
            }
            read.release();
            System.out.println("stuck: " + !threads.getFirst().join(Duration.ofMillis(500)));

            CarrierWatchdog.start();

            for (Thread thread : threads) {
                thread.join();
            }
            System.out.println("finished");
        }

        private static void loadPinned() {
            try {
                Class.forName("Missing", false, new Deadlock());
            } catch (ClassNotFoundException expected) {
                // The thread has had the monitor.
            }
        }
    }

    static final class Computation {
        private static volatile boolean done;

        public static void main(String[] arguments) throws InterruptedException {
            CountDownLatch running = new CountDownLatch(1);
            Thread.startVirtualThread(() -> {
                running.countDown();
                while (!done) {
                    Thread.onSpinWait();
                }
            });
            running.await();

            CarrierWatchdog.start();

            System.out.println(
                    "overtaken: " + Thread.startVirtualThread(() -> {}).join(Duration.ofSeconds(4)));
            done = true;
        }
    }
}
