package io.davit.repository.transfer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class UploadsTest {

    @Test
    void whateverEndsAnUploadIsThrown() {
        OutOfMemoryError error = new OutOfMemoryError("for a test");
        try (Uploads uploads = new Uploads(2)) {
            assertThatThrownBy(() -> {
                        uploads.start(() -> {
                            throw error;
                        });
                        uploads.finish();
                    })
                    .isSameAs(error);
        }
    }
}
