package io.davit.kubelet.simulation.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.kubelet.simulation.shell.Disk.Entry;
import io.davit.kubelet.simulation.shell.Shell.CommandIo;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.io.input.BoundedInputStream;

/** Implements {@code tar}, which {@code kubectl cp} runs in the container. */
final class TarCommand {

    /** With larger blocks, a reader would wait for padding that clients do not send. */
    private static final int BLOCK_SIZE = 512;

    private static final int MAX_ENTRY_BYTES = 32 << 20;
    private static final int MAX_ARCHIVE_BYTES = 80 << 20;

    private TarCommand() {}

    static int run(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        String directory = shell.workingDirectory();
        String file = "-";
        String options = "";
        List<String> names = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (word.equals("-C") && i + 1 < arguments.size()) {
                directory = shell.resolvePath(arguments.get(++i));
            } else if (!word.startsWith("--") && (i == 0 || (word.startsWith("-") && word.length() > 1))) {
                options += word;
                if (word.endsWith("f") && i + 1 < arguments.size()) {
                    file = arguments.get(++i);
                }
            } else if (!word.startsWith("--")) {
                names.add(word);
            }
        }
        if (options.contains("z") || options.contains("j")) {
            throw new FileException("compression is not supported");
        }
        if (options.contains("c")) {
            createArchive(shell, directory, file, names, io);
        } else {
            InputStream in = file.equals("-")
                    ? io.in()
                    : new ByteArrayInputStream(shell.fileSystem().read(shell.resolvePath(file)));
            readArchive(shell, directory, in, options.contains("x"), io);
        }
        return 0;
    }

    private static void createArchive(Shell shell, String directory, String file, List<String> names, CommandIo io)
            throws IOException {
        ByteArrayOutputStream retained = new ByteArrayOutputStream();
        OutputStream target = file.equals("-") ? new BufferedOutputStream(io.out()) : retained;
        TarArchiveOutputStream out = new TarArchiveOutputStream(target, BLOCK_SIZE, UTF_8.name());
        out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        for (String name : names) {
            String path = ContainerFileSystem.toAbsolute(directory, name);
            if (shell.fileSystem().find(path).isEmpty()) {
                throw new FileException(name + ": " + FileException.NO_SUCH_FILE_MESSAGE);
            }
            addEntry(shell, path, name.matches("/*") ? "." : name, out);
        }
        out.finish();
        target.flush();
        if (!file.equals("-")) {
            shell.fileSystem()
                    .write(
                            shell.resolvePath(file),
                            retained.toByteArray(),
                            0644,
                            shell.environment().now());
        }
    }

    private static void addEntry(Shell shell, String path, String name, TarArchiveOutputStream out) throws IOException {
        Entry entry = shell.fileSystem().find(path).orElseThrow();
        byte[] content = entry.bytes();
        TarArchiveEntry header =
                new TarArchiveEntry(name, entry.isDirectory() ? TarConstants.LF_DIR : TarConstants.LF_NORMAL);
        header.setSize(content.length);
        header.setMode(entry.mode());
        header.setModTime(entry.modifiedAt().toEpochMilli());
        out.putArchiveEntry(header);
        out.write(content);
        out.closeArchiveEntry();
        if (entry.isDirectory()) {
            for (String child : shell.fileSystem().list(path)) {
                addEntry(shell, ContainerFileSystem.toAbsolute(path, child), name + "/" + child, out);
            }
        }
    }

    private static void readArchive(Shell shell, String directory, InputStream in, boolean extract, CommandIo io)
            throws IOException {
        // The library holds extended headers in memory, whatever their size.
        InputStream bounded = BoundedInputStream.builder()
                .setInputStream(in)
                .setMaxCount(MAX_ARCHIVE_BYTES)
                .setOnMaxCount((max, count) -> {
                    throw new FileException(FileException.NO_SPACE_MESSAGE);
                })
                .get();
        TarArchiveInputStream archive = new TarArchiveInputStream(bounded, BLOCK_SIZE, UTF_8.name());
        try {
            for (TarArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                if (extract) {
                    extractEntry(shell, ContainerFileSystem.toAbsolute(directory, entry.getName()), entry, archive);
                } else {
                    io.print(entry.getName());
                }
            }
        } catch (IOException e) {
            throw new FileException(String.valueOf(e.getMessage()));
        }
    }

    /** Skips links and devices, which the simulated file system does not have. */
    private static void extractEntry(Shell shell, String path, TarArchiveEntry entry, InputStream content)
            throws IOException {
        if (entry.isDirectory()) {
            FileCommands.createDirectories(shell, path);
        } else if (entry.getLinkFlag() == TarConstants.LF_NORMAL || entry.getLinkFlag() == TarConstants.LF_OLDNORM) {
            if (entry.getRealSize() > MAX_ENTRY_BYTES) {
                throw new FileException(FileException.NO_SPACE_MESSAGE);
            }
            FileCommands.createDirectories(shell, path.substring(0, Math.max(1, path.lastIndexOf('/'))));
            shell.fileSystem()
                    .write(
                            path,
                            content.readAllBytes(),
                            entry.getMode() & 0777,
                            shell.environment().now());
        }
    }
}
