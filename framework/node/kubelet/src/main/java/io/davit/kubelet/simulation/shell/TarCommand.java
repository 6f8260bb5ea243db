package io.davit.kubelet.simulation.shell;

import io.davit.kubelet.simulation.shell.Disk.Entry;
import io.davit.kubelet.simulation.shell.Shell.CommandIo;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Implements {@code tar}, which {@code kubectl cp} runs in the container.
 *
 * @see <a href="https://pubs.opengroup.org/onlinepubs/9799919799/utilities/pax.html">pax, with the formats ustar and
 *     pax</a>
 */
final class TarCommand {

    private static final int BLOCK_SIZE = 512;
    private static final int MAX_ENTRY_BYTES = 32 << 20;
    private static final int MAX_NAME_LENGTH = 100;
    private static final Pattern PAX_PATH_PATTERN = Pattern.compile("(?:^|\n)\\d+ path=([^\n]*)\n");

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
        OutputStream out = file.equals("-") ? io.out() : retained;
        for (String name : names) {
            String path = ContainerFileSystem.toAbsolute(directory, name);
            if (shell.fileSystem().find(path).isEmpty()) {
                throw new FileException(name + ": " + FileException.NO_SUCH_FILE_MESSAGE);
            }
            addEntry(shell, path, name.replaceFirst("^/+", ""), out);
        }
        out.write(new byte[2 * BLOCK_SIZE]);
        if (!file.equals("-")) {
            shell.fileSystem()
                    .write(
                            shell.resolvePath(file),
                            retained.toByteArray(),
                            0644,
                            shell.environment().now());
        }
    }

    private static void addEntry(Shell shell, String path, String name, OutputStream out) throws IOException {
        Entry entry = shell.fileSystem().find(path).orElseThrow();
        byte[] content = entry.bytes();
        if (name.length() > MAX_NAME_LENGTH) {
            byte[] longName = buildPaxPathRecord(name);
            out.write(buildHeader("pax", longName.length, 0644, entry, 'x'));
            writePadded(longName, out);
        }
        out.write(buildHeader(name, content.length, entry.mode(), entry, entry.isDirectory() ? '5' : '0'));
        writePadded(content, out);
        if (entry.isDirectory()) {
            for (String child : shell.fileSystem().list(path)) {
                addEntry(shell, ContainerFileSystem.toAbsolute(path, child), name + "/" + child, out);
            }
        }
    }

    private static byte[] buildPaxPathRecord(String name) {
        String record = " path=" + name + "\n";
        int length = record.getBytes(StandardCharsets.UTF_8).length;
        int total = length + Integer.toString(length).length();
        total = length + Integer.toString(total).length();
        return (total + record).getBytes(StandardCharsets.UTF_8);
    }

    private static void writePadded(byte[] content, OutputStream out) throws IOException {
        out.write(content);
        out.write(new byte[(BLOCK_SIZE - content.length % BLOCK_SIZE) % BLOCK_SIZE]);
    }

    private static byte[] buildHeader(String name, int size, int mode, Entry entry, char type) {
        byte[] header = new byte[BLOCK_SIZE];
        putString(header, 0, name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)));
        putString(header, 100, "%07o".formatted(mode));
        putString(header, 108, "%07o".formatted(0));
        putString(header, 116, "%07o".formatted(0));
        putString(header, 124, "%011o".formatted(size));
        putString(header, 136, "%011o".formatted(entry.modifiedAt().getEpochSecond()));
        putString(header, 148, "        ");
        header[156] = (byte) type;
        putString(header, 257, "ustar");
        putString(header, 263, "00");
        int sum = 0;
        for (byte each : header) {
            sum += each & 0xff;
        }
        putString(header, 148, "%06o".formatted(sum));
        header[154] = 0;
        return header;
    }

    private static void putString(byte[] header, int at, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(bytes, 0, header, at, Math.min(bytes.length, MAX_NAME_LENGTH));
    }

    private static void readArchive(Shell shell, String directory, InputStream in, boolean extract, CommandIo io)
            throws IOException {
        String longName = "";
        for (byte[] header = in.readNBytes(BLOCK_SIZE);
                header.length == BLOCK_SIZE && header[0] != 0;
                header = in.readNBytes(BLOCK_SIZE)) {
            String name = longName.isEmpty() ? entryName(header) : longName;
            longName = "";
            byte[] content = readContent(in, header);
            char type = (char) header[156];
            if (type == 'x') {
                Matcher path = PAX_PATH_PATTERN.matcher(new String(content, StandardCharsets.UTF_8));
                longName = path.find() ? path.group(1) : "";
            } else if (type == 'L') {
                longName = new String(content, StandardCharsets.UTF_8).replace("\0", "");
            } else if (!extract) {
                io.print(name);
            } else if (type == '0' || type == 0 || type == '5') {
                extractEntry(shell, ContainerFileSystem.toAbsolute(directory, name), type == '5', content, (int)
                        readOctal(header, 100, 8));
            }
        }
    }

    private static void extractEntry(Shell shell, String path, boolean directory, byte[] content, int mode)
            throws FileException {
        if (directory) {
            FileCommands.createDirectories(shell, path);
        } else {
            FileCommands.createDirectories(shell, path.substring(0, Math.max(1, path.lastIndexOf('/'))));
            shell.fileSystem()
                    .write(path, content, mode & 0777, shell.environment().now());
        }
    }

    private static byte[] readContent(InputStream in, byte[] header) throws IOException {
        long size = readOctal(header, 124, 12);
        if (size > MAX_ENTRY_BYTES) {
            throw new FileException(FileException.NO_SPACE_MESSAGE);
        }
        byte[] content = in.readNBytes((int) size);
        int rest = (int) ((BLOCK_SIZE - size % BLOCK_SIZE) % BLOCK_SIZE);
        if (content.length < size || in.readNBytes(rest).length < rest) {
            throw new EOFException("short read");
        }
        return content;
    }

    private static String entryName(byte[] header) {
        String prefix = readString(header, 345, 155);
        boolean ustar = readString(header, 257, 5).equals("ustar");
        return (ustar && !prefix.isEmpty() ? prefix + "/" : "") + readString(header, 0, MAX_NAME_LENGTH);
    }

    private static String readString(byte[] header, int from, int length) {
        int end = from;
        while (end < from + length && header[end] != 0) {
            end++;
        }
        return new String(Arrays.copyOfRange(header, from, end), StandardCharsets.UTF_8);
    }

    private static long readOctal(byte[] header, int from, int length) throws FileException {
        String digits = readString(header, from, length).strip();
        if (!digits.matches("[0-7]{0,12}")) {
            throw new FileException("invalid tar header");
        }
        return digits.isEmpty() ? 0 : Long.parseLong(digits, 8);
    }
}
