package io.davit.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class JournalTest {

    private final InMemoryBlobStore blobStore = new InMemoryBlobStore();
    private final Repository repository = Repository.open(
            blobStore, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), InstantSource.system());

    @Test
    void rejectsSecondRecordWithSameNumber() {
        Journal journal = repository.journal("shop/etcd");
        assertThat(journal.append(7, "first".getBytes(UTF_8))).isTrue();
        assertThat(journal.append(7, "second".getBytes(UTF_8))).isFalse();

        assertThat(journal.read(7)).asString(UTF_8).isEqualTo("first");
    }

    @Test
    void recordsAreSortedAndSeparatedBySeries() {
        Journal journal = repository.journal("shop/etcd");
        journal.append(300, new byte[0]);
        journal.append(20, new byte[0]);
        repository.journal("shop/other").append(5, new byte[0]);

        assertThat(journal.recordNumbers()).containsExactly(20L, 300L);
        journal.delete(List.of(20L));
        assertThat(journal.recordNumbers()).containsExactly(300L);
    }

    @Test
    void readsManyRecordsInOrder() {
        Journal journal = repository.journal("shop/etcd");
        List<Long> numbers = LongStream.range(0, 200).boxed().toList();
        numbers.forEach(number -> journal.append(number, new byte[] {number.byteValue()}));

        List<Long> read = new ArrayList<>();
        for (Optional<byte[]> record : (Iterable<Optional<byte[]>>) journal.read(numbers)::iterator) {
            read.add((long) Byte.toUnsignedInt(record.orElseThrow()[0]));
        }
        assertThat(read).isEqualTo(numbers);
        assertThat(journal.read(List.of(200L, 199L)).map(Optional::isPresent)).containsExactly(false, true);
    }

    @Test
    void detectsSwappedRecords() {
        Journal journal = repository.journal("shop/etcd");
        journal.append(1, "one".getBytes(UTF_8));
        journal.append(2, "two".getBytes(UTF_8));
        List<String> files = blobStore.list("journals/").stream()
                .map(BlobStore.BlobInfo::name)
                .toList();
        blobStore.files.put(files.getLast(), blobStore.readAllBytes(files.getFirst()));

        assertThatThrownBy(() -> journal.read(2)).hasMessageContaining("is damaged");
    }
}
