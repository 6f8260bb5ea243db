package io.davit.locations.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The supported tar implementations and their command lines. */
public enum Tar {
    GNU,
    BUSYBOX,
    OTHER;

    /** ACLs and capabilities are extended attributes. SELinux labels are specific to a pod, and set when it mounts the volume. */
    private static final List<String> METADATA_OPTIONS =
            List.of("--numeric-owner", "--xattrs", "--xattrs-include=*", "--xattrs-exclude=security.selinux");

    /** @param version the output of {@code tar --version} */
    static Tar fromVersionOutput(String version) {
        if (version.contains("GNU tar")) {
            return GNU;
        }
        return version.toLowerCase(Locale.ROOT).contains("busybox") ? BUSYBOX : OTHER;
    }

    List<String> createCommand(String directory) {
        return createCommand(directory, ExcludedPaths.NONE);
    }

    List<String> createCommand(String directory, ExcludedPaths excluded) {
        // Access and change times cannot be restored, and would defeat deduplication.
        return buildCommand(
                directory,
                List.of(
                        "--format=posix",
                        "--sparse",
                        "--anchored",
                        "--no-wildcards-match-slash",
                        "--pax-option=exthdr.name=%d/PaxHeaders/%f,delete=atime,delete=ctime"),
                Stream.concat(excluded.excludeOptions(".").stream(), Stream.of("-cf", "-", "."))
                        .toList());
    }

    List<String> extractCommand(String directory) {
        // The default record size of 10 KiB takes twice the CPU time. Only with a multiple of it does tar read all of
        // an archive's padding before it exits.
        return buildCommand(
                directory,
                List.of("--same-owner", "--same-permissions", "--warning=no-timestamp", "--record-size=61440"),
                List.of("-xf", "-"));
    }

    private List<String> buildCommand(String directory, List<String> gnuOptions, List<String> operation) {
        List<String> command = new ArrayList<>(List.of("tar", "-C", directory));
        if (this == GNU) {
            command.addAll(METADATA_OPTIONS);
            command.addAll(gnuOptions);
        }
        command.addAll(operation);
        return command;
    }
}
