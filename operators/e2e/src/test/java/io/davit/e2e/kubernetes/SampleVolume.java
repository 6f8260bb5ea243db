package io.davit.e2e.kubernetes;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The files that {@link VolumeBenchmarkIT} backs up. Every run generates the same ones, and no two are equal. */
abstract class SampleVolume {

    private static final int MIB = 1 << 20;

    final SplittableRandom random = new SplittableRandom(1);
    private final String[] words =
            Stream.generate(this::randomWord).limit(1 << 13).toArray(String[]::new);

    abstract void create(Path directory) throws IOException;

    abstract void changeOnePercent(Path directory) throws IOException;

    /**
     * Files of 64 MiB, of which every second one is incompressible. The change overwrites 1% of the bytes, in extents of
     * 256 KiB in a quarter of the files.
     */
    static SampleVolume ofLargeFiles(int mebibytes) {
        int files = Math.max(1, mebibytes / 64);
        int fileMebibytes = mebibytes / files;
        int extent = MIB / 4;
        return new SampleVolume() {
            @Override
            void create(Path directory) throws IOException {
                for (int number = 0; number < files; number++) {
                    try (var file = Files.newOutputStream(directory.resolve("file-" + number))) {
                        for (int written = 0; written < fileMebibytes; written++) {
                            file.write(randomContent(MIB, number % 2 == 0));
                        }
                    }
                }
            }

            @Override
            void changeOnePercent(Path directory) throws IOException {
                for (long left = (long) mebibytes * MIB / 100; left > 0; left -= extent) {
                    int number = random.nextInt(Math.max(1, files / 4));
                    try (var file = new RandomAccessFile(
                            directory.resolve("file-" + number).toFile(), "rw")) {
                        file.seek(random.nextLong(file.length() - extent));
                        file.write(randomContent(extent, number % 2 == 0));
                    }
                }
            }
        };
    }

    /**
     * Files with log-normal sizes and a median of 3 KiB, 100 to a directory, of which 30% are incompressible. The change
     * rewrites 1% of the files, chosen at random.
     */
    static SampleVolume ofSmallFiles(int files) {
        return new SampleVolume() {
            @Override
            void create(Path directory) throws IOException {
                for (int number = 0; number < files; number++) {
                    writeFile(directory, number);
                }
            }

            @Override
            void changeOnePercent(Path directory) throws IOException {
                for (int number :
                        random.ints(0, files).distinct().limit(files / 100).toArray()) {
                    writeFile(directory, number);
                }
            }

            private void writeFile(Path directory, int number) throws IOException {
                Path file = directory.resolve("%d/%d/file-%d".formatted(number / 10_000, number / 100 % 100, number));
                int size = Math.clamp(Math.round(3072 * Math.exp(1.1 * random.nextGaussian())), 16, MIB);
                Files.createDirectories(file.getParent());
                Files.write(file, randomContent(size, number % 10 >= 3));
            }
        };
    }

    /** Returns random bytes, or JSON log records that compress to about a third. */
    final byte[] randomContent(int size, boolean compressible) {
        if (!compressible) {
            byte[] bytes = new byte[size];
            random.nextBytes(bytes);
            return bytes;
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream(size + 256);
        long time = 1_790_000_000_000L + random.nextInt(1 << 30);
        while (text.size() < size) {
            time += random.nextInt(1000);
            StringBuilder line = new StringBuilder(
                    "{\"time\":" + time + ",\"level\":\"info\",\"user\":" + random.nextInt(10_000) + ",\"message\":\"");
            for (int count = random.nextInt(4, 16); count > 0; count--) {
                // Zipf's law: a few words are frequent.
                line.append(words[random.nextInt(1 << random.nextInt(1, 14))]).append(' ');
            }
            text.writeBytes(line.append("\"}\n").toString().getBytes(StandardCharsets.US_ASCII));
        }
        return Arrays.copyOf(text.toByteArray(), size);
    }

    private String randomWord() {
        int[] letters = random.ints(random.nextInt(2, 11), 'a', 'z' + 1).toArray();
        return new String(letters, 0, letters.length);
    }
}
