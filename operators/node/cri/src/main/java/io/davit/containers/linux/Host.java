package io.davit.containers.linux;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Facts about this machine, from {@code /proc} and {@code /etc}. */
public final class Host {

    /** The unit of {@code /proc/stat} is a hundredth of a second on every architecture. */
    private static final long TICK_NANOS = 10_000_000;

    private Host() {}

    public static boolean isLinux() {
        return System.getProperty("os.name").equals("Linux");
    }

    public static boolean isRoot() {
        return value("/proc/self/status", "Uid:").split("\\s+")[1].equals("0");
    }

    /** The host name in lower case, as kubelet takes it. */
    public static String name() {
        return text("/proc/sys/kernel/hostname").toLowerCase(Locale.ROOT);
    }

    /** As Go names it. */
    public static String architecture() {
        String name = System.getProperty("os.arch");
        return name.equals("aarch64") ? "arm64" : name;
    }

    public static String operatingSystem() {
        return value("/etc/os-release", "PRETTY_NAME=").replace("\"", "");
    }

    public static long memory() {
        return kibibytes("MemTotal:");
    }

    public static long availableMemory() {
        return kibibytes("MemAvailable:");
    }

    public static Instant booted() {
        return Instant.ofEpochSecond(Long.parseLong(value("/proc/stat", "btime ")));
    }

    /** Processor time that was not idle since boot, of all cores. */
    public static long busyNanos() {
        String[] ticks = value("/proc/stat", "cpu ").split("\\s+");
        return IntStream.of(0, 1, 2, 5, 6)
                        .mapToLong(i -> Long.parseLong(ticks[i]))
                        .sum()
                * TICK_NANOS;
    }

    /** The IPv4 address of the interface with the default route, or else of any that is up and no loopback. */
    public static Optional<String> address() {
        String preferred = text("/proc/net/route")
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

    /** The interface that has an address. */
    public static Optional<NetworkInterface> interfaceOf(String address) {
        try {
            return Optional.ofNullable(NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)));
        } catch (SocketException e) {
            throw NodeException.of("cannot list network interfaces", e);
        }
    }

    /** A file's text without surrounding white space; empty if it cannot be read. */
    public static String text(String file) {
        try {
            return Files.readString(Path.of(file)).strip();
        } catch (IOException e) {
            return "";
        }
    }

    private static long kibibytes(String name) {
        return Long.parseLong(value("/proc/meminfo", name).split(" ")[0]) * 1024;
    }

    private static String value(String file, String prefix) {
        return text(file)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElse(prefix)
                .substring(prefix.length())
                .strip();
    }
}
