package io.davit.operator.runtime.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileCopyUtils;

class HeapShrinkerTest {

    private static final int MEBIBYTE = 1 << 20;

    @Test
    void shrinksTheHeapAfterAnAllocationBurst() throws Exception {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-ShrinkHeapInSteps",
                        "-Xms16m",
                        "-Xmx512m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        AllocationBurstMain.class.getName())
                .redirectErrorStream(true)
                .start();

        String output = FileCopyUtils.copyToString(jvm.inputReader());

        assertThat(jvm.waitFor()).as(output).isZero();
    }

    /** Fills the old generation with garbage, and fails unless the heap shrinks afterward. */
    static final class AllocationBurstMain {

        private AllocationBurstMain() {}

        public static void main(String[] arguments) {
            HeapShrinker shrinker = new HeapShrinker(true);
            List<byte[]> retained = new ArrayList<>();
            while (retained.size() < 128) {
                retained.add(new byte[MEBIBYTE]);
            }
            retained.clear();
            shrinker.start();
            Await.atMost(Duration.ofMinutes(1)).until(() -> Runtime.getRuntime().totalMemory() < 64 * MEBIBYTE);
        }
    }
}
