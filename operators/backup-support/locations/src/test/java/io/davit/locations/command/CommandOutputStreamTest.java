package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CommandOutputStreamTest {

    /** A restore command that cannot write its output stops reading its input. */
    @Test
    void appliesNoBackpressureToDiscardedOutput() {
        AtomicInteger requests = new AtomicInteger();
        CommandOutputStream output = new CommandOutputStream(requests::incrementAndGet);
        output.add(ByteBuffer.allocate(1 << 20));
        assertThat(requests).hasValue(0);

        output.discard();
        for (int i = 0; i < 15; i++) {
            output.add(ByteBuffer.allocate(1 << 20));
        }

        assertThat(requests).hasValue(16);
    }
}
