package io.davit.repository.transfer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class UploadQueueTest {

    @Test
    void propagatesAnyUploadFailure() {
        OutOfMemoryError error = new OutOfMemoryError("for a test");
        try (UploadQueue uploads = new UploadQueue(2)) {
            assertThatThrownBy(() -> {
                        uploads.submit(() -> {
                            throw error;
                        });
                        uploads.awaitCompletion();
                    })
                    .isSameAs(error);
        }
    }
}
