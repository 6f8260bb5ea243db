package io.davit.kubelet.simulation.shell;

import io.davit.kubelet.access.ExecStreams;
import io.davit.kubelet.access.ExecStreams.TerminalSize;
import io.davit.kubelet.simulation.shell.Shell.CommandIo;
import io.davit.kubelet.simulation.shell.Shell.ExitException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The commands of simulated containers, each with the subset of features that is commonly used for debugging. */
final class Commands {

    private static final Pattern SHELL_PATTERN = Pattern.compile("(/(usr/)?bin/)?(ba|a|da)?sh");
    private static final Pattern DURATION_PATTERN = Pattern.compile("(\\d{1,9})(?:\\.(\\d{1,3})\\d*)?([smhd]?)");
    private static final Set<String> BUILTINS =
            Set.of("cd", "exit", "export", "unset", "set", ":", "command", "type", "read", "exec", "trap", "wait");
    private static final DateTimeFormatter DATE_FORMAT = DateTimeFormatter.ofPattern(
                    "EEE MMM ppd HH:mm:ss 'UTC' yyyy", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final Map<String, Program> PROGRAMS = new TreeMap<>();

    /** A command, which receives its arguments without its name and returns its exit code. */
    interface Program {
        int run(Shell shell, List<String> arguments, CommandIo io) throws IOException, InterruptedException;
    }

    static {
        PROGRAMS.put(":", (shell, arguments, io) -> 0);
        PROGRAMS.put("true", (shell, arguments, io) -> 0);
        PROGRAMS.put("false", (shell, arguments, io) -> 1);
        PROGRAMS.put("trap", (shell, arguments, io) -> 0);
        PROGRAMS.put("wait", (shell, arguments, io) -> 0);
        PROGRAMS.put("set", (shell, arguments, io) -> 0);
        PROGRAMS.put("sync", (shell, arguments, io) -> 0);
        PROGRAMS.put("echo", TextCommands::echo);
        PROGRAMS.put("printf", TextCommands::printf);
        PROGRAMS.put("cat", FileCommands::cat);
        PROGRAMS.put("ls", FileCommands::ls);
        PROGRAMS.put("pwd", (shell, arguments, io) -> printAndSucceed(io, shell.workingDirectory()));
        PROGRAMS.put("cd", Commands::cd);
        PROGRAMS.put("env", Commands::env);
        PROGRAMS.put("printenv", Commands::env);
        PROGRAMS.put("export", Commands::export);
        PROGRAMS.put("unset", (shell, arguments, io) -> {
            arguments.forEach(shell::unsetVariable);
            return 0;
        });
        PROGRAMS.put("exit", (shell, arguments, io) -> {
            throw new ExitException(
                    arguments.isEmpty() ? shell.lastExitCode() : parseNumber(arguments.getFirst()) & 0xff);
        });
        PROGRAMS.put("exec", (shell, arguments, io) -> {
            throw new ExitException(runProgram(shell, arguments, io));
        });
        PROGRAMS.put("sleep", Commands::sleep);
        PROGRAMS.put("date", Commands::date);
        PROGRAMS.put(
                "hostname",
                (shell, arguments, io) -> printAndSucceed(io, shell.fileSystem().readString("/etc/hostname")));
        PROGRAMS.put("whoami", (shell, arguments, io) -> printAndSucceed(io, "root"));
        PROGRAMS.put("id", (shell, arguments, io) -> printAndSucceed(io, "uid=0(root) gid=0(root) groups=0(root)"));
        PROGRAMS.put(
                "uname",
                (shell, arguments, io) -> printAndSucceed(
                        io,
                        arguments.isEmpty()
                                ? "Linux"
                                : "Linux " + shell.fileSystem().readString("/etc/hostname")
                                        + " simulated x86_64 GNU/Linux"));
        PROGRAMS.put("test", (shell, arguments, io) -> TestCommand.test(shell, arguments));
        PROGRAMS.put(
                "[",
                (shell, arguments, io) ->
                        TestCommand.test(shell, arguments.subList(0, Math.max(0, arguments.size() - 1))));
        PROGRAMS.put("mkdir", FileCommands::mkdir);
        PROGRAMS.put("rm", FileCommands::rm);
        PROGRAMS.put("touch", FileCommands::touch);
        PROGRAMS.put("head", (shell, arguments, io) -> TextCommands.headOrTail(shell, arguments, io, true));
        PROGRAMS.put("tail", (shell, arguments, io) -> TextCommands.headOrTail(shell, arguments, io, false));
        PROGRAMS.put("grep", TextCommands::grep);
        PROGRAMS.put("wc", TextCommands::wc);
        PROGRAMS.put("seq", TextCommands::seq);
        PROGRAMS.put("tee", FileCommands::tee);
        PROGRAMS.put("which", Commands::which);
        PROGRAMS.put("command", Commands::which);
        PROGRAMS.put("type", Commands::which);
        PROGRAMS.put("read", Commands::read);
        PROGRAMS.put("stty", Commands::stty);
        PROGRAMS.put(
                "ps",
                (shell, arguments, io) -> printAndSucceed(io, "PID   USER     TIME  COMMAND\n    1 root      0:00 sh"));
        PROGRAMS.put("tar", TarCommand::run);
        PROGRAMS.put("wget", NetworkCommands::wget);
        PROGRAMS.put("curl", NetworkCommands::curl);
        PROGRAMS.put("nslookup", NetworkCommands::nslookup);
        for (String shell : List.of("sh", "bash", "ash", "dash")) {
            PROGRAMS.put(shell, Commands::sh);
        }
    }

    private Commands() {}

    static @Nullable Program findProgram(String name) {
        return PROGRAMS.get(name);
    }

    static List<String> programNames() {
        return PROGRAMS.keySet().stream().filter(name -> !isBuiltin(name)).toList();
    }

    /** Returns whether a command is a shell builtin, which has no executable. */
    static boolean isBuiltin(String name) {
        return BUILTINS.contains(name);
    }

    /** Returns the script that a command passes to a shell; empty for any other command. */
    static String extractShellScript(List<String> command) {
        boolean shell = SHELL_PATTERN.matcher(command.getFirst()).matches();
        return shell && command.size() > 2 && command.get(1).matches("-[a-z]*c") ? command.get(2) : "";
    }

    static int printAndSucceed(CommandIo io, String text) throws IOException {
        io.print(text);
        return 0;
    }

    static int parseNumber(String text) throws FileException {
        if (!text.matches("-?\\d{1,9}")) {
            throw new FileException("invalid number '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    private static int runProgram(Shell shell, List<String> command, CommandIo io)
            throws IOException, InterruptedException {
        if (command.isEmpty()) {
            return 0;
        }
        Program program = findProgram(command.getFirst().replaceAll(".*/", ""));
        if (program == null) {
            io.printError("sh: exec: " + command.getFirst() + ": not found");
            return 127;
        }
        return program.run(shell, command.subList(1, command.size()), io);
    }

    private static int sh(Shell shell, List<String> arguments, CommandIo io) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("sh"));
        words.addAll(arguments);
        try {
            if (!extractShellScript(words).isEmpty()) {
                return shell.runScript(extractShellScript(words), io);
            }
            String file = arguments.stream()
                    .filter(each -> !each.startsWith("-"))
                    .findFirst()
                    .orElse("");
            return file.isEmpty()
                    ? runInteractive(shell, io)
                    : shell.runScript(
                            new String(shell.fileSystem().read(shell.resolvePath(file)), StandardCharsets.UTF_8), io);
        } catch (ExitException exit) {
            return exit.code();
        }
    }

    /** Runs an interactive shell, which executes each line once it is complete. */
    private static int runInteractive(Shell shell, CommandIo io) throws IOException, InterruptedException {
        boolean terminal = shell.streams().tty();
        LineReader lineReader = new LineReader(shell.streams());
        StringBuilder script = new StringBuilder();
        while (true) {
            if (terminal) {
                String prompt = script.isEmpty() ? shell.workingDirectory() + " # " : "> ";
                io.out().write(prompt.getBytes(StandardCharsets.UTF_8));
            }
            String line = lineReader.readLine();
            if (line == null) {
                return script.isEmpty() ? shell.lastExitCode() : shell.runScript(script.toString(), io);
            }
            script.append(line).append('\n');
            if (isCompleteScript(script.toString())) {
                shell.runScript(script.toString(), io);
                script.setLength(0);
            }
        }
    }

    private static boolean isCompleteScript(String script) {
        try {
            ShellParser.parse(script);
            return true;
        } catch (ShellParser.SyntaxException e) {
            return !String.valueOf(e.getMessage()).matches(".*(end of file|unterminated|missing).*");
        }
    }

    /** Reads the named files, or standard input if there are none. */
    static byte[] readInput(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        List<String> files =
                arguments.stream().filter(each -> !each.startsWith("-")).toList();
        for (String file : files) {
            try {
                all.write(shell.fileSystem().read(shell.resolvePath(file)));
            } catch (FileException e) {
                throw new FileException(file + ": " + e.displayMessage());
            }
        }
        return files.isEmpty() ? io.in().readNBytes(1 << 20) : all.toByteArray();
    }

    private static int cd(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        String argument = arguments.isEmpty() ? shell.getVariable("HOME") : arguments.getFirst();
        String path = shell.resolvePath(argument);
        if (!path.equals("/") && !shell.fileSystem().isDirectory(path)) {
            io.printError("sh: cd: can't cd to " + argument + ": " + FileException.NO_SUCH_FILE_MESSAGE);
            return 1;
        }
        shell.changeDirectory(path);
        return 0;
    }

    private static int env(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        if (arguments.isEmpty()) {
            for (Map.Entry<String, String> each : shell.variables().entrySet()) {
                io.print(each.getKey() + "=" + each.getValue());
            }
            return 0;
        }
        int exitCode = 0;
        for (String name : arguments) {
            if (shell.variables().containsKey(name)) {
                io.print(shell.getVariable(name));
            } else {
                exitCode = 1;
            }
        }
        return exitCode;
    }

    private static int export(Shell shell, List<String> arguments, CommandIo io) {
        arguments.stream()
                .map(each -> each.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> shell.setVariable(parts[0], parts[1]));
        return 0;
    }

    private static int sleep(Shell shell, List<String> arguments, CommandIo io)
            throws IOException, InterruptedException {
        for (String time : arguments) {
            if (time.equals("infinity")) {
                shell.environment().sleep(Duration.ofDays(36_500));
                continue;
            }
            Matcher parts = DURATION_PATTERN.matcher(time);
            if (!parts.matches()) {
                io.printError("sleep: invalid number '" + time + "'");
                return 1;
            }
            String fraction = parts.group(2) == null ? "" : parts.group(2);
            long millis = Long.parseLong(parts.group(1)) * 1000 + Long.parseLong((fraction + "000").substring(0, 3));
            shell.environment()
                    .sleep(Duration.ofMillis(millis)
                            .multipliedBy(
                                    switch (parts.group(3)) {
                                        case "m" -> 60;
                                        case "h" -> 3_600;
                                        case "d" -> 86_400;
                                        default -> 1;
                                    }));
        }
        return 0;
    }

    private static int date(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        String format = arguments.stream()
                .filter(each -> each.startsWith("+"))
                .findFirst()
                .orElse("");
        if (format.isEmpty()) {
            return printAndSucceed(io, DATE_FORMAT.format(shell.environment().now()));
        }
        String text = format.substring(1).replace("%F", "%Y-%m-%d").replace("%T", "%H:%M:%S");
        Map<String, String> fields = Map.of(
                "%Y",
                "yyyy", "%m", "MM", "%d", "dd", "%H", "HH", "%M", "mm", "%S", "ss", "%N", "nnnnnnnnn", "%Z", "'UTC'");
        for (Map.Entry<String, String> field : fields.entrySet()) {
            text = text.replace(
                    field.getKey(),
                    DateTimeFormatter.ofPattern(field.getValue(), Locale.ROOT)
                            .withZone(ZoneOffset.UTC)
                            .format(shell.environment().now()));
        }
        return printAndSucceed(
                io, text.replace("%s", Long.toString(shell.environment().now().getEpochSecond())));
    }

    private static int which(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        for (String name : arguments) {
            if (!name.startsWith("-") && findProgram(name) == null) {
                return 1;
            }
            if (!name.startsWith("-")) {
                io.print(isBuiltin(name) ? name : "/bin/" + name);
            }
        }
        return 0;
    }

    private static int read(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        String line = new LineReader(new ExecStreams(
                        io.in(),
                        io.out(),
                        io.err(),
                        shell.streams().tty(),
                        shell.streams().terminalSize()))
                .readLine();
        arguments.stream()
                .filter(each -> !each.startsWith("-"))
                .findFirst()
                .ifPresent(name -> shell.setVariable(name, line == null ? "" : line));
        return line == null ? 1 : 0;
    }

    private static int stty(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        if (!shell.streams().tty()) {
            io.printError("stty: standard input: Not a tty");
            return 1;
        }
        TerminalSize size = shell.streams().terminalSize().get();
        return arguments.contains("size") ? printAndSucceed(io, size.height() + " " + size.width()) : 0;
    }
}
