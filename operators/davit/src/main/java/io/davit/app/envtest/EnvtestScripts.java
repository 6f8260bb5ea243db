package io.davit.app.envtest;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Shell scripts that replace the three binaries that envtest looks for.
 *
 * @param apiServerCommand the command that {@code kube-apiserver} runs
 * @param etcdCommand the command that {@code etcd} runs
 * @param kubectl the real kubectl, or null if it is not installed
 * @param version the Kubernetes version, such as {@code 1.36.3}
 */
public record EnvtestScripts(
        List<String> apiServerCommand,
        List<String> etcdCommand,
        @Nullable Path kubectl,
        String version) {

    private static final String SCRIPT_HEADER = "#!/bin/sh\n# Written by davit envtest.\n";

    /**
     * A script that asks the {@link WarmServer} to run the program named by its first argument. It uses bash, which can
     * open a socket without starting another process.
     */
    private static final String CONNECT_SCRIPT = """
            here=${0%%/*} name=$1
            shift
            if read -r port secret <"$here/%s" && { exec 3<>"/dev/tcp/127.0.0.1/$port"; } 2>/dev/null; then
              printf '%%s\\0' "$secret" "$name" "$PWD" "$#" "$@" >&3
              while IFS= read -r line; do printf '%%s\\n' "$line" >&2; done <&3
              exit 1
            fi
            # That server has been killed.
            rm -f "$here/%1$s" || exit 1
            exec "$here/$name" "$@"
            """.formatted(WarmServer.ADDRESS_FILE);

    private static final List<String> SCRIPT_NAMES = List.of("kube-apiserver", "etcd", "kubectl", ".connect");

    /**
     * Writes the scripts where Go's envtest looks for them, and links them where fabric8 does.
     *
     * @param directory an absolute path
     * @throws FileAlreadyExistsException if the directory contains files with these names that Davit did not write
     */
    public void writeTo(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (String name : SCRIPT_NAMES) {
            requireGenerated(directory.resolve(name));
        }
        // envtest runs both with --help on every start to detect the supported flags
        writeScript(
                directory.resolve("kube-apiserver"),
                helpScript("Davit in place of kube-apiserver")
                        + warmServerScript(directory, "kube-apiserver")
                        + shellExecCommand(apiServerCommand));
        writeScript(
                directory.resolve("etcd"),
                helpScript("Davit's stand-in for etcd")
                        + warmServerScript(directory, "etcd")
                        + shellExecCommand(etcdCommand));
        writeScript(directory.resolve(".connect"), CONNECT_SCRIPT);
        writeScript(
                directory.resolve("kubectl"),
                kubectl == null
                        ? "echo 'kubectl is not installed: install it, and run davit envtest again' >&2\nexit 127\n"
                        : shellExecCommand(List.of(kubectl.toString())));
        Path fabric8Link = Files.createDirectories(directory.resolve("k8s")).resolve(version + "-" + platform());
        if (Files.notExists(fabric8Link, LinkOption.NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(fabric8Link, Path.of(".."));
        }
    }

    /** Returns whether the file is one of these scripts. */
    public static boolean isGenerated(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(SCRIPT_HEADER.length()), StandardCharsets.ISO_8859_1).equals(SCRIPT_HEADER);
        }
    }

    private static void requireGenerated(Path file) throws IOException {
        if (Files.exists(file) && !isGenerated(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
    }

    private static String platform() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("mac") ? "darwin" : "linux";
        return system + "-"
                + System.getProperty("os.arch").replace("aarch64", "arm64").replace("x86_64", "amd64");
    }

    private static String helpScript(String text) {
        return "case \"${1:-}\" in -h | --help) echo " + shellQuote(text) + "; exit 0 ;; esac\n";
    }

    private static String warmServerScript(Path directory, String name) {
        String file = shellQuote(directory.resolve(WarmServer.ADDRESS_FILE).toString());
        return "[ ! -f " + file + " ] || "
                + shellExecCommand(List.of("bash", directory.resolve(".connect").toString(), name));
    }

    private static String shellExecCommand(List<String> command) {
        return command.stream().map(EnvtestScripts::shellQuote).collect(Collectors.joining(" ", "exec ", " \"$@\"\n"));
    }

    private static String shellQuote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    private static void writeScript(Path file, String body) throws IOException {
        Files.writeString(file, SCRIPT_HEADER + body);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
