package io.davit.repository.run;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

/** Incompressible files with as much of a tar header as deduplication looks at. */
final class SampleArchive {

    /** The size of a file with its header. */
    static final int MEMBER_SIZE = 2048;

    private final Random random = new Random(1);
    private final byte[][] members;

    SampleArchive(int fileCount) {
        members = new byte[fileCount][];
        Arrays.setAll(members, _ -> randomMember());
    }

    void changeRandomFiles(int fileCount) {
        random.ints(fileCount, 0, members.length).forEach(index -> members[index] = randomMember());
    }

    byte[] bytes() {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        Arrays.stream(members).forEach(archive::writeBytes);
        return archive.toByteArray();
    }

    private byte[] randomMember() {
        byte[] member = new byte[MEMBER_SIZE];
        random.nextBytes(member);
        member[156] = '0';
        System.arraycopy("ustar".getBytes(StandardCharsets.US_ASCII), 0, member, 257, 5);
        return member;
    }
}
