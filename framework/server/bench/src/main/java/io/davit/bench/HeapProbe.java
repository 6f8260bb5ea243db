package io.davit.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Measures the live heap of another local JVM with {@code jcmd}. */
final class HeapProbe {

    private static final String USED_PREFIX = "used ";

    private HeapProbe() {}

    /** Bytes in use after a full collection. */
    static long measureLiveBytes(long pid) {
        runJcmd(pid, "GC.run");
        return runJcmd(pid, "GC.heap_info")
                .lines()
                .filter(line -> !line.contains("Metaspace") && !line.contains("class space"))
                .mapToLong(HeapProbe::parseUsedBytes)
                .sum();
    }

    /** Parses the size in {@code used 123K}. Returns 0 for other lines. */
    static long parseUsedBytes(String line) {
        int start = line.indexOf(USED_PREFIX);
        if (start < 0) {
            return 0;
        }
        String rest = line.substring(start + USED_PREFIX.length());
        int digits = 0;
        while (digits < rest.length() && Character.isDigit(rest.charAt(digits))) {
            digits++;
        }
        if (digits == 0 || digits == rest.length()) {
            return 0;
        }
        long number = Long.parseLong(rest.substring(0, digits));
        return switch (rest.charAt(digits)) {
            case 'K' -> number << 10;
            case 'M' -> number << 20;
            case 'G' -> number << 30;
            default -> number;
        };
    }

    private static String runJcmd(long pid, String command) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        try {
            Process run = new ProcessBuilder(jcmd, String.valueOf(pid), command)
                    .redirectErrorStream(true)
                    .start();
            String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!run.waitFor(2, TimeUnit.MINUTES) || run.exitValue() != 0) {
                throw new BenchException("jcmd " + command + " failed: " + output.strip());
            }
            return output;
        } catch (IOException e) {
            throw new BenchException("cannot run jcmd: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }
}
