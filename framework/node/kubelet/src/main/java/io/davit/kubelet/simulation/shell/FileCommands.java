package io.davit.kubelet.simulation.shell;

import io.davit.kubelet.simulation.shell.Disk.Entry;
import io.davit.kubelet.simulation.shell.Shell.CommandIo;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Commands for files and directories. */
final class FileCommands {

    private FileCommands() {}

    static int cat(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        if (arguments.stream().allMatch(each -> each.startsWith("-"))) {
            io.in().transferTo(io.out());
            return 0;
        }
        int exitCode = 0;
        for (String file : arguments) {
            try {
                if (!file.startsWith("-")) {
                    io.out().write(shell.fileSystem().read(shell.resolvePath(file)));
                }
            } catch (FileException e) {
                io.printError("cat: can't open '" + file + "': " + e.displayMessage());
                exitCode = 1;
            }
        }
        return exitCode;
    }

    static int ls(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        String options = String.join(
                "", arguments.stream().filter(each -> each.startsWith("-")).toList());
        List<String> paths =
                arguments.stream().filter(each -> !each.startsWith("-")).toList();
        int exitCode = 0;
        for (String argument : paths.isEmpty() ? List.of(".") : paths) {
            String path = shell.resolvePath(argument);
            if (shell.fileSystem().find(path).isEmpty()) {
                io.printError("ls: " + argument + ": " + FileException.NO_SUCH_FILE_MESSAGE);
                exitCode = 1;
                continue;
            }
            boolean directory = shell.fileSystem().isDirectory(path) && !options.contains("d");
            if (paths.size() > 1 && directory) {
                io.print(argument + ":");
            }
            for (String name : directory ? shell.fileSystem().list(path) : List.of(argument)) {
                if (!name.startsWith(".") || options.contains("a") || !directory) {
                    io.print(
                            options.contains("l")
                                    ? formatLongListing(
                                            shell, directory ? ContainerFileSystem.toAbsolute(path, name) : path, name)
                                    : name);
                }
            }
        }
        return exitCode;
    }

    private static String formatLongListing(Shell shell, String path, String name) {
        Entry entry = shell.fileSystem().find(path).orElseThrow();
        StringBuilder mode = new StringBuilder(entry.isDirectory() ? "d" : "-");
        IntStream.range(0, 9)
                .forEach(bit -> mode.append((entry.mode() >> (8 - bit) & 1) == 1 ? "rwx".charAt(bit % 3) : '-'));
        return "%s    1 root     root     %9d %s %s"
                .formatted(
                        mode,
                        entry.bytes().length,
                        DateTimeFormatter.ofPattern("MMM ppd HH:mm", Locale.ROOT)
                                .withZone(ZoneOffset.UTC)
                                .format(entry.modifiedAt()),
                        name);
    }

    static int mkdir(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        boolean parents = arguments.contains("-p");
        for (String argument : arguments) {
            if (argument.startsWith("-")) {
                continue;
            }
            String path = shell.resolvePath(argument);
            if (shell.fileSystem().find(path).isPresent() && !parents) {
                throw new FileException("can't create directory '" + argument + "': File exists");
            }
            if (parents) {
                createDirectories(shell, path);
            } else {
                shell.fileSystem().makeDirectory(path, shell.environment().now());
            }
        }
        return 0;
    }

    /** Creates a directory and any missing parents. */
    static void createDirectories(Shell shell, String path) throws FileException {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            createDirectory(shell, path.substring(0, slash));
        }
        createDirectory(shell, path);
    }

    private static void createDirectory(Shell shell, String path) throws FileException {
        if (!path.equals("/") && shell.fileSystem().find(path).isEmpty()) {
            shell.fileSystem().makeDirectory(path, shell.environment().now());
        }
    }

    static int rm(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        String options = String.join(
                "", arguments.stream().filter(each -> each.startsWith("-")).toList());
        for (String argument : arguments) {
            String path = shell.resolvePath(argument);
            if (argument.startsWith("-")
                    || (options.contains("f") && shell.fileSystem().find(path).isEmpty())) {
                continue;
            }
            if (shell.fileSystem().find(path).isEmpty()) {
                throw new FileException("can't remove '" + argument + "': " + FileException.NO_SUCH_FILE_MESSAGE);
            }
            if (shell.fileSystem().isDirectory(path)
                    && !options.toLowerCase(Locale.ROOT).contains("r")) {
                throw new FileException("'" + argument + "' is a directory");
            }
            shell.fileSystem().remove(path);
        }
        return 0;
    }

    static int touch(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        for (String argument : arguments) {
            String path = shell.resolvePath(argument);
            byte[] content = shell.fileSystem().find(path).isPresent()
                    ? shell.fileSystem().read(path)
                    : new byte[0];
            shell.fileSystem().write(path, content, 0644, shell.environment().now());
        }
        return 0;
    }

    static int tee(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        byte[] all = Commands.readInput(shell, List.of(), io);
        io.out().write(all);
        for (String file : arguments) {
            if (!file.startsWith("-")) {
                shell.fileSystem()
                        .write(
                                shell.resolvePath(file),
                                all,
                                0644,
                                shell.environment().now());
            }
        }
        return 0;
    }
}
