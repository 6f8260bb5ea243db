package io.davit.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** CPU time and memory of a server's processes, as the operating system counts them; zero where they are unknown. */
record ProcessUsage(List<Long> pids) {

    private static final String RSS_PREFIX = "VmRSS:";

    ProcessUsage {
        pids = List.copyOf(pids);
    }

    Duration cpuTime() {
        return pids.stream()
                .flatMap(process -> ProcessHandle.of(process).stream())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Resident bytes. */
    long residentBytes() {
        return pids.stream().mapToLong(ProcessUsage::readRss).sum();
    }

    private static long readRss(long pid) {
        Path status = Path.of("/proc/" + pid + "/status");
        if (!Files.isReadable(status)) {
            return 0;
        }
        try {
            return Files.readAllLines(status).stream()
                    .filter(line -> line.startsWith(RSS_PREFIX))
                    .mapToLong(line -> Long.parseLong(line.substring(RSS_PREFIX.length(), line.length() - "kB".length())
                                    .strip())
                            * 1024)
                    .sum();
        } catch (IOException e) {
            throw new BenchException("cannot read " + status, e);
        }
    }
}
