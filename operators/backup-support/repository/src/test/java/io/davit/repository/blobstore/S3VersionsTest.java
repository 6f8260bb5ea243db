package io.davit.repository.blobstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.blobstore.S3Versions.Version;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3VersionsTest {

    @Test
    void readsTheTimeOnlyFromVersitysVersionIds() {
        assertThat(Versity.creationTime("01ARYZ6S41TSV4RRFFQ69G5FAV")).contains(Instant.ofEpochMilli(1469918176385L));
        assertThat(Stream.of("null", "3HL4kqtJlcpXroDTDmJ.rmSpXd3dIbrH", "0d8f6a5e-3b1c-4f7a-9c2e-5a6b7c8d9e0f"))
                .allMatch(id -> Versity.creationTime(id).isEmpty());
    }

    /** A version is ID@SECOND, and the ID of a delete marker is a hyphen. */
    @ParameterizedTest
    @CsvSource({
        "b@20 a@5, a",
        "b@10 a@5, b",
        "a@11, ''",
        "a@5 -@11, a",
        "a@5 -@9, ''",
        "-@9 a@5, ''",
        "b@8 a@5 -@7, b",
        "b@5 a@5, b",
        "b@7 a@5 -@7, b",
        "-@7 b@7 a@5, b"
    })
    void selectsTheVersionThatWasCurrentAtSecondTen(String listing, String expected) {
        Stream<Version> versions = Stream.of(listing.split(" ", -1))
                .map(each -> each.split("@", -1))
                .map(each -> new Version(
                        "key", each[0], Instant.ofEpochSecond(Long.parseLong(each[1])), 1, each[0].equals("-")));

        Version current =
                S3Versions.currentAt(Instant.ofEpochSecond(10), versions).get("key");

        assertThat(current == null ? "" : current.id()).isEqualTo(expected);
    }
}
