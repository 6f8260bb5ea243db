package io.davit.kubelet.simulation.shell;

import java.util.List;

/** Implements {@code test} and {@code [}. */
final class TestCommand {

    private TestCommand() {}

    static int test(Shell shell, List<String> arguments) throws FileException {
        if (!arguments.isEmpty() && arguments.getFirst().equals("!")) {
            return test(shell, arguments.subList(1, arguments.size())) == 0 ? 1 : 0;
        }
        return switch (arguments.size()) {
            case 0 -> 1;
            case 1 -> arguments.getFirst().isEmpty() ? 1 : 0;
            case 2 -> evaluate(shell, arguments.get(0), arguments.get(1)) ? 0 : 1;
            case 3 -> evaluate(arguments.get(0), arguments.get(1), arguments.get(2)) ? 0 : 1;
            default -> throw new FileException("too many arguments");
        };
    }

    private static boolean evaluate(Shell shell, String operator, String value) throws FileException {
        String path = shell.resolvePath(value);
        return switch (operator) {
            case "-z" -> value.isEmpty();
            case "-n" -> !value.isEmpty();
            case "-d" -> path.equals("/") || shell.fileSystem().isDirectory(path);
            case "-f" ->
                shell.fileSystem()
                        .find(path)
                        .filter(entry -> !entry.isDirectory())
                        .isPresent();
            case "-e", "-r", "-w", "-x" -> shell.fileSystem().find(path).isPresent();
            case "-s" ->
                shell.fileSystem()
                        .find(path)
                        .filter(entry -> entry.bytes().length > 0)
                        .isPresent();
            default -> throw new FileException(operator + ": unknown operand");
        };
    }

    private static boolean evaluate(String left, String operator, String right) throws FileException {
        return switch (operator) {
            case "=", "==" -> left.equals(right);
            case "!=" -> !left.equals(right);
            case "-eq" -> Commands.parseNumber(left) == Commands.parseNumber(right);
            case "-ne" -> Commands.parseNumber(left) != Commands.parseNumber(right);
            case "-lt" -> Commands.parseNumber(left) < Commands.parseNumber(right);
            case "-le" -> Commands.parseNumber(left) <= Commands.parseNumber(right);
            case "-gt" -> Commands.parseNumber(left) > Commands.parseNumber(right);
            case "-ge" -> Commands.parseNumber(left) >= Commands.parseNumber(right);
            default -> throw new FileException(operator + ": unknown operand");
        };
    }
}
