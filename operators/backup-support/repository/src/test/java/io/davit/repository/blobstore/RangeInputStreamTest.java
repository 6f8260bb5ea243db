package io.davit.repository.blobstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.error.RepositoryException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RangeInputStreamTest {

    private final BlobStore store = new InMemoryBlobStore();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void resumesAfterAnIncompleteResponse(boolean withError) throws IOException {
        store.create("a", "0123456789".getBytes(UTF_8));

        assertThat(truncatedResponse(withError)).hasContent("234567");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reportsMissingBlobWhenResumeFails(boolean withError) {
        ObjectStoreContract.assertFails(
                Reason.Missing, () -> truncatedResponse(withError).readAllBytes());
    }

    private InputStream truncatedResponse(boolean withError) throws IOException {
        InputStream rest = InputStream.nullInputStream();
        if (withError) {
            rest.close();
        }
        return new RangeInputStream(
                store, "a", 2, 6, new SequenceInputStream(new ByteArrayInputStream("23".getBytes(UTF_8)), rest));
    }
}
