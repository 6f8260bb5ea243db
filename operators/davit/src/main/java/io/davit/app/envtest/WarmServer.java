package io.davit.app.envtest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.model.internal.AtomicFiles;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Runs the programs of {@link EnvtestScripts} in this JVM, which saves a JVM startup per test.
 *
 * <p>A script reads the port and a secret from a file that only its owner can read. It sends the secret, the program
 * name, the working directory, the flag count and the flags, each NUL-terminated. The program runs until the connection
 * closes, which also happens when the script is killed.
 *
 * <p>The server exits when no program is running and that file is missing or points to another server.
 */
public final class WarmServer implements AutoCloseable {

    static final String ADDRESS_FILE = ".server";

    private static final int MAX_ARGUMENT_LENGTH = 1 << 16;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int IDLE_CHECK_INTERVAL_MILLIS = 1_000;

    /** An in-process replacement for one of the binaries. */
    public interface InProcessBinary {

        /**
         * @param err forwarded to the script's stderr
         */
        AutoCloseable start(List<String> flags, Path workingDirectory, PrintWriter err) throws IOException;
    }

    private final String secret = UUID.randomUUID().toString();
    private final Map<String, InProcessBinary> binariesByName;
    private final Function<Throwable, String> errorFormatter;
    private final ServerSocket serverSocket;
    private final Path addressFile;
    private final String address;
    private final AtomicInteger runningBinaryCount = new AtomicInteger();
    private volatile long idleSinceNanos = System.nanoTime();

    /**
     * @param errorFormatter formats an exception thrown while a program starts
     */
    public WarmServer(
            Path directory, Map<String, InProcessBinary> binariesByName, Function<Throwable, String> errorFormatter)
            throws IOException {
        this.binariesByName = binariesByName;
        this.errorFormatter = errorFormatter;
        this.serverSocket = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
        this.addressFile = directory.resolve(ADDRESS_FILE);
        Path written = Files.createTempFile(directory, ADDRESS_FILE, ""); // readable by its owner only
        this.address = serverSocket.getLocalPort() + " " + secret + "\n";
        AtomicFiles.replace(addressFile, written, path -> Files.writeString(path, address));
    }

    /**
     * Serves until closed or no longer needed.
     *
     * @param idleTimeout the idle timeout
     */
    public void serve(Duration idleTimeout) throws IOException {
        try {
            serverSocket.setSoTimeout(IDLE_CHECK_INTERVAL_MILLIS);
            while (runningBinaryCount.get() > 0
                    || (ownsAddressFile()
                            && Duration.ofNanos(System.nanoTime() - idleSinceNanos)
                                            .compareTo(idleTimeout)
                                    < 0)) {
                accept();
            }
        } catch (IOException e) {
            if (!serverSocket.isClosed()) {
                throw e;
            }
        }
    }

    private void accept() throws IOException {
        try {
            Socket socket = serverSocket.accept();
            runningBinaryCount.incrementAndGet();
            Thread.ofPlatform().name("envtest").daemon().start(() -> handleConnection(socket));
        } catch (SocketTimeoutException e) {
            // time to check whether it is still needed
        }
    }

    private boolean ownsAddressFile() throws IOException {
        try {
            return Files.readString(addressFile).equals(address);
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private void handleConnection(Socket socket) {
        try (socket) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            if (!MessageDigest.isEqual(readArgument(in).getBytes(UTF_8), secret.getBytes(UTF_8))) {
                return;
            }
            String name = readArgument(in);
            Path workingDirectory = Path.of(readArgument(in));
            List<String> flags = new ArrayList<>();
            for (int left = Integer.parseInt(readArgument(in)); left > 0; left--) {
                flags.add(readArgument(in));
            }
            socket.setSoTimeout(0);
            PrintWriter err = new PrintWriter(socket.getOutputStream(), true, UTF_8);
            try (AutoCloseable _ = requireBinary(name).start(flags, workingDirectory, err)) {
                in.transferTo(OutputStream.nullOutputStream());
            } catch (Exception e) {
                err.println(name + ": " + errorFormatter.apply(e));
            }
        } catch (IOException e) {
            // the script exited before sending its request
        } finally {
            idleSinceNanos = System.nanoTime();
            runningBinaryCount.decrementAndGet();
        }
    }

    private InProcessBinary requireBinary(String name) throws IOException {
        InProcessBinary program = binariesByName.get(name);
        if (program == null) {
            throw new IOException("no such program");
        }
        return program;
    }

    private static String readArgument(InputStream in) throws IOException {
        ByteArrayOutputStream word = new ByteArrayOutputStream();
        for (int next = in.read(); next != 0; next = in.read()) {
            if (next < 0 || word.size() > MAX_ARGUMENT_LENGTH) {
                throw new EOFException();
            }
            word.write(next);
        }
        return word.toString(UTF_8);
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
        if (ownsAddressFile()) {
            Files.deleteIfExists(addressFile);
        }
    }
}
