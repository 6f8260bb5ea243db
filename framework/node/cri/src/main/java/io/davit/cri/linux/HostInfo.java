package io.davit.cri.linux;

import io.davit.model.internal.TextDecoder;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads information about this machine from {@code /proc} and {@code /etc}. */
public final class HostInfo {

    /** The unit of {@code /proc/stat} is a hundredth of a second on every architecture. */
    private static final long NANOS_PER_TICK = 10_000_000;

    private HostInfo() {}

    public static boolean isLinux() {
        return System.getProperty("os.name").equals("Linux");
    }

    public static boolean isRoot() {
        return readValue("/proc/self/status", "Uid:").split("\\s+")[1].equals("0");
    }

    /** Returns the host name in lower case, as kubelet does. */
    public static String hostname() {
        return readFileOrEmpty("/proc/sys/kernel/hostname").toLowerCase(Locale.ROOT);
    }

    /** Returns the CPU architecture under its Go name, such as {@code amd64}. */
    public static String architecture() {
        String name = System.getProperty("os.arch");
        return name.equals("aarch64") ? "arm64" : name;
    }

    public static String osPrettyName() {
        return readValue("/etc/os-release", "PRETTY_NAME=").replace("\"", "");
    }

    public static long totalMemoryBytes() {
        return readMeminfo("MemTotal:");
    }

    public static long availableMemoryBytes() {
        return readMeminfo("MemAvailable:");
    }

    public static Instant bootTime() {
        return Instant.ofEpochSecond(Long.parseLong(readValue("/proc/stat", "btime ")));
    }

    /** Returns the non-idle CPU time of all cores since boot. */
    public static long busyCpuNanos() {
        String[] ticks = readValue("/proc/stat", "cpu ").split("\\s+");
        return IntStream.of(0, 1, 2, 5, 6)
                        .mapToLong(i -> Long.parseLong(ticks[i]))
                        .sum()
                * NANOS_PER_TICK;
    }

    /**
     * Returns the IPv4 address of the interface with the default route, or otherwise of any non-loopback interface that
     * is up.
     */
    public static Optional<String> findPrimaryAddress() {
        String preferred = readFileOrEmpty("/proc/net/route")
                .lines()
                .map(line -> line.split("\\s+"))
                .filter(route -> route[1].equals("00000000"))
                .map(route -> route[0])
                .findFirst()
                .orElse("");
        try {
            List<NetworkInterface> candidates = new ArrayList<>();
            for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
                if (each.isUp() && !each.isLoopback() && !each.getName().startsWith("veth")) {
                    candidates.add(each.getName().equals(preferred) ? 0 : candidates.size(), each);
                }
            }
            return candidates.stream()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(each -> each instanceof Inet4Address && !each.isLinkLocalAddress())
                    .map(InetAddress::getHostAddress)
                    .findFirst();
        } catch (SocketException e) {
            throw NodeException.of("cannot list network interfaces", e);
        }
    }

    /** Finds the interface that has the given address. */
    public static Optional<NetworkInterface> findInterfaceByAddress(String address) {
        try {
            return Optional.ofNullable(NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)));
        } catch (SocketException e) {
            throw NodeException.of("cannot list network interfaces", e);
        }
    }

    /** Returns a file's trimmed content, or an empty string if it cannot be read. */
    public static String readFileOrEmpty(String file) {
        try {
            return TextDecoder.read(Path.of(file)).strip();
        } catch (IOException e) {
            return "";
        }
    }

    private static long readMeminfo(String name) {
        return Long.parseLong(readValue("/proc/meminfo", name).split(" ")[0]) * 1024;
    }

    private static String readValue(String file, String prefix) {
        return readFileOrEmpty(file)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElse(prefix)
                .substring(prefix.length())
                .strip();
    }
}
