package io.davit.kubelet.simulation.shell;

import io.davit.kubelet.access.ExecStreams;
import io.davit.kubelet.simulation.shell.ShellSyntax.Redirect;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs commands in a simulated container.
 *
 * @see <a href="https://pubs.opengroup.org/onlinepubs/9799919799/utilities/V3_chap02.html">Shell command language</a>
 */
public final class Shell {

    private static final Pattern ASSIGNMENT_PATTERN = Pattern.compile("(?s)([A-Za-z_][A-Za-z0-9_]*)=(.*)");
    private static final Pattern COMMAND_PATH_PATTERN = Pattern.compile("(/(usr/)?(local/)?s?bin/)?([^/]+)");

    /** The number of steps between pauses, so that a busy loop does not monopolize a CPU. */
    private static final int STEPS_BETWEEN_SLEEPS = 1_000;

    private static final int MAX_NESTING_DEPTH = 50;
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private final Map<String, String> variables;
    private final ContainerFileSystem fileSystem;
    private final ShellEnvironment shellEnvironment;
    private final ExecStreams streams;
    private String workingDirectory;
    private int lastExitCode;
    private int stepCount;
    private int nestingDepth;

    /**
     * @param environment the container's environment
     * @param workingDirectory the initial working directory
     * @param streams the user's streams
     */
    public Shell(
            Map<String, String> environment,
            String workingDirectory,
            ContainerFileSystem fileSystem,
            ShellEnvironment shellEnvironment,
            ExecStreams streams) {
        this.variables = new LinkedHashMap<>(environment);
        this.workingDirectory = workingDirectory.isEmpty() ? "/" : workingDirectory;
        this.fileSystem = fileSystem;
        this.shellEnvironment = shellEnvironment;
        this.streams = streams.tty() ? LineReader.withTerminalLineEndings(streams) : streams;
    }

    /** The streams of one command. */
    record CommandIo(InputStream in, OutputStream out, OutputStream err) {

        void print(String line) throws IOException {
            write(out, line);
        }

        void printError(String line) throws IOException {
            write(err, line);
        }

        private static void write(OutputStream to, String line) throws IOException {
            to.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Thrown to exit the shell. */
    static final class ExitException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final int code;

        ExitException(int code) {
            super("exit", null, false, false);
            this.code = code;
        }

        int code() {
            return code;
        }
    }

    /** Returns the names of the available commands, for listing a {@code bin} directory. */
    public static List<String> programNames() {
        return Commands.programNames();
    }

    /** Returns whether this shell supports every part of a container's command. */
    public static boolean supports(List<String> command) {
        if (command.isEmpty()) {
            return false;
        }
        String script = Commands.extractShellScript(command);
        try {
            return script.isEmpty()
                    ? isKnownProgram(command.getFirst())
                    : ShellParser.parse(script).commandNames().allMatch(Shell::isKnownProgram);
        } catch (ShellParser.SyntaxException e) {
            return false;
        }
    }

    private static boolean isKnownProgram(String command) {
        return Commands.findProgram(baseName(command)) != null;
    }

    /** Returns a command's name without its directory. */
    private static String baseName(String command) {
        Matcher name = COMMAND_PATH_PATTERN.matcher(command);
        return name.matches() ? name.group(4) : command;
    }

    /** Runs a command as a container runtime does, including the runtime's error for a missing executable. */
    public int exec(List<String> command) throws IOException, InterruptedException {
        CommandIo io = new CommandIo(streams.in(), streams.out(), streams.err());
        String program = command.getFirst();
        if (!isKnownProgram(program) || Commands.isBuiltin(baseName(program))) {
            boolean exists = program.contains("/")
                    && fileSystem
                            .find(ContainerFileSystem.toAbsolute(workingDirectory, program))
                            .isPresent();
            String reason = exists
                    ? "permission denied"
                    : program.contains("/") ? "no such file or directory" : "executable file not found in $PATH";
            io.printError("OCI runtime exec failed: exec failed: unable to start container process: exec: \"" + program
                    + "\": " + (program.contains("/") ? "stat " + program + ": " : "") + reason + ": unknown");
            return exists ? 126 : 127;
        }
        try {
            return run(command, io);
        } catch (ExitException exit) {
            return exit.code;
        }
    }

    /** Runs a script until its end or an {@code exit}. */
    int runScript(String script, CommandIo io) throws IOException, InterruptedException {
        if (++nestingDepth > MAX_NESTING_DEPTH) {
            io.printError("sh: shells are nested too deeply");
            return 2;
        }
        try {
            return run(ShellParser.parse(script), io);
        } catch (ShellParser.SyntaxException e) {
            io.printError("sh: " + e.getMessage());
            return 2;
        } finally {
            nestingDepth--;
        }
    }

    private int run(ShellSyntax syntax, CommandIo io) throws IOException, InterruptedException {
        countStep();
        lastExitCode = switch (syntax) {
            case ShellSyntax.Command command -> runCommand(command, io);
            case ShellSyntax.Pipeline pipeline -> runPipeline(pipeline, io);
            case ShellSyntax.AndOr andOr -> {
                int left = run(andOr.left(), io);
                yield (left == 0) == andOr.isAnd() ? run(andOr.right(), io) : left;
            }
            case ShellSyntax.Sequence sequence -> {
                int last = 0;
                for (ShellSyntax part : sequence.parts()) {
                    last = run(part, io);
                }
                yield last;
            }
            case ShellSyntax.Loop loop -> {
                int last = 0;
                while ((run(loop.condition(), io) == 0) != loop.until()) {
                    last = run(loop.body(), io);
                }
                yield last;
            }
            case ShellSyntax.ForLoop each -> {
                int last = 0;
                for (String word : WordExpansion.expand(this, each.words())) {
                    setVariable(each.variableName(), word);
                    last = run(each.body(), io);
                }
                yield last;
            }
            case ShellSyntax.IfClause choice ->
                run(choice.condition(), io) == 0 ? run(choice.thenBranch(), io) : run(choice.elseBranch(), io);
        };
        return lastExitCode;
    }

    private void countStep() throws InterruptedException {
        if (++stepCount % STEPS_BETWEEN_SLEEPS == 0) {
            shellEnvironment.sleep(Duration.ofMillis(10));
        }
    }

    /** Runs the commands sequentially, passing each one's output to the next. */
    private int runPipeline(ShellSyntax.Pipeline pipeline, CommandIo io) throws IOException, InterruptedException {
        InputStream in = io.in();
        int last = 0;
        for (int i = 0; i < pipeline.parts().size(); i++) {
            boolean end = i == pipeline.parts().size() - 1;
            ByteArrayOutputStream between = new BoundedBuffer();
            last = run(pipeline.parts().get(i), new CommandIo(in, end ? io.out() : between, io.err()));
            in = new ByteArrayInputStream(between.toByteArray());
        }
        return pipeline.negated() ? (last == 0 ? 1 : 0) : last;
    }

    /** A buffer that discards output beyond its capacity. */
    private static final class BoundedBuffer extends ByteArrayOutputStream {

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, Math.min(length, MAX_OUTPUT_BYTES - size()));
        }
    }

    private int runCommand(ShellSyntax.Command command, CommandIo io) throws IOException, InterruptedException {
        List<String> words = command.words();
        int first = 0;
        Map<String, String> localVariables = new LinkedHashMap<>();
        while (first < words.size()
                && ASSIGNMENT_PATTERN.matcher(words.get(first)).matches()) {
            String[] parts = words.get(first++).split("=", 2);
            localVariables.put(parts[0], WordExpansion.expandWithoutSplitting(this, parts[1]));
        }
        List<String> arguments = WordExpansion.expand(this, words.subList(first, words.size()));
        if (arguments.isEmpty()) {
            localVariables.forEach(this::setVariable);
        }
        Map<String, String> before = new LinkedHashMap<>(localVariables.isEmpty() ? Map.of() : variables);
        variables.putAll(localVariables);
        try (RedirectedIo redirected = new RedirectedIo(io, command.redirects())) {
            return arguments.isEmpty() ? 0 : run(arguments, redirected.io);
        } catch (FileException e) {
            io.printError("sh: " + e.displayMessage());
            return 1;
        } finally {
            if (!arguments.isEmpty() && !localVariables.isEmpty()) {
                localVariables.keySet().forEach(variables::remove);
                localVariables.keySet().stream()
                        .filter(before::containsKey)
                        .forEach(name -> variables.put(name, before.getOrDefault(name, "")));
            }
        }
    }

    private int run(List<String> arguments, CommandIo io) throws IOException, InterruptedException {
        Commands.Program program = Commands.findProgram(baseName(arguments.getFirst()));
        if (program == null) {
            io.printError("sh: " + arguments.getFirst() + ": not found");
            return 127;
        }
        try {
            return program.run(this, arguments.subList(1, arguments.size()), io);
        } catch (FileException e) {
            io.printError(baseName(arguments.getFirst()) + ": " + e.displayMessage());
            return 1;
        }
    }

    /** The streams of a command with redirections. Files are written once it has exited. */
    private final class RedirectedIo implements AutoCloseable {

        private final Map<String, ByteArrayOutputStream> fileBuffers = new LinkedHashMap<>();
        private CommandIo io;

        RedirectedIo(CommandIo defaultIo, List<Redirect> redirects) throws IOException, InterruptedException {
            io = defaultIo;
            for (Redirect redirect : redirects) {
                String to = WordExpansion.expandWithoutSplitting(Shell.this, redirect.target());
                if (redirect.operator().equals("<")) {
                    byte[] content = to.equals("/dev/null") ? new byte[0] : fileSystem.read(resolvePath(to));
                    io = new CommandIo(new ByteArrayInputStream(content), io.out(), io.err());
                } else {
                    OutputStream target =
                            to.equals("&1") ? io.out() : to.equals("&2") ? io.err() : openRedirectTarget(to, redirect);
                    io = redirect.fileDescriptor() == 2
                            ? new CommandIo(io.in(), io.out(), target)
                            : new CommandIo(io.in(), target, io.err());
                }
            }
        }

        private OutputStream openRedirectTarget(String to, Redirect redirect) throws IOException {
            if (to.equals("/dev/null")) {
                return OutputStream.nullOutputStream();
            }
            ByteArrayOutputStream content = new BoundedBuffer();
            if (redirect.operator().equals(">>")
                    && fileSystem.find(resolvePath(to)).isPresent()) {
                content.write(fileSystem.read(resolvePath(to)));
            }
            fileBuffers.put(resolvePath(to), content);
            return content;
        }

        @Override
        public void close() throws FileException {
            for (Map.Entry<String, ByteArrayOutputStream> file : fileBuffers.entrySet()) {
                fileSystem.write(file.getKey(), file.getValue().toByteArray(), 0644, shellEnvironment.now());
            }
        }
    }

    /** Returns a script's output without trailing newlines. */
    String captureOutput(String script) throws IOException, InterruptedException {
        ByteArrayOutputStream out = new BoundedBuffer();
        runScript(script, new CommandIo(InputStream.nullInputStream(), out, streams.err()));
        return out.toString(StandardCharsets.UTF_8).replaceAll("\n+$", "");
    }

    /** Returns a variable's value; empty if it is unset. */
    String getVariable(String name) {
        return switch (name) {
            case "?" -> Integer.toString(lastExitCode);
            case "$" -> "1";
            case "#" -> "0";
            case "PWD" -> workingDirectory;
            default -> variables.getOrDefault(name, "");
        };
    }

    void setVariable(String name, String value) {
        variables.put(name, value);
    }

    void unsetVariable(String name) {
        variables.remove(name);
    }

    Map<String, String> variables() {
        return variables;
    }

    int lastExitCode() {
        return lastExitCode;
    }

    String workingDirectory() {
        return workingDirectory;
    }

    void changeDirectory(String to) {
        workingDirectory = to;
    }

    ContainerFileSystem fileSystem() {
        return fileSystem;
    }

    ShellEnvironment environment() {
        return shellEnvironment;
    }

    ExecStreams streams() {
        return streams;
    }

    String resolvePath(String path) {
        return ContainerFileSystem.toAbsolute(workingDirectory, path);
    }

    /** Returns the files that match a glob with wildcards in its last segment. */
    List<String> expandGlob(String path) {
        int slash = path.lastIndexOf('/');
        String prefix = path.substring(0, slash + 1);
        StringBuilder pattern = new StringBuilder();
        path.substring(slash + 1)
                .chars()
                .forEach(c -> pattern.append(c == '*' ? ".*" : c == '?' ? "." : Pattern.quote(Character.toString(c))));
        return fileSystem.list(resolvePath(prefix.isEmpty() ? "." : prefix)).stream()
                .filter(name -> !name.startsWith(".") || path.startsWith("."))
                .filter(name -> name.matches(pattern.toString()))
                .map(name -> prefix + name)
                .toList();
    }
}
