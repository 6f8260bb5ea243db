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
            case 2 -> holds(shell, arguments.get(0), arguments.get(1)) ? 0 : 1;
            case 3 -> holds(arguments.get(0), arguments.get(1), arguments.get(2)) ? 0 : 1;
            default -> throw new FileException("too many arguments");
        };
    }

    private static boolean holds(Shell shell, String operator, String value) throws FileException {
        String path = shell.path(value);
        return switch (operator) {
            case "-z" -> value.isEmpty();
            case "-n" -> !value.isEmpty();
            case "-d" -> path.equals("/") || shell.files().isDirectory(path);
            case "-f" ->
                shell.files().find(path).filter(entry -> !entry.isDirectory()).isPresent();
            case "-e", "-r", "-w", "-x" -> shell.files().find(path).isPresent();
            case "-s" ->
                shell.files()
                        .find(path)
                        .filter(entry -> entry.bytes().length > 0)
                        .isPresent();
            default -> throw new FileException(operator + ": unknown operand");
        };
    }

    private static boolean holds(String left, String operator, String right) throws FileException {
        return switch (operator) {
            case "=", "==" -> left.equals(right);
            case "!=" -> !left.equals(right);
            case "-eq" -> Commands.number(left) == Commands.number(right);
            case "-ne" -> Commands.number(left) != Commands.number(right);
            case "-lt" -> Commands.number(left) < Commands.number(right);
            case "-le" -> Commands.number(left) <= Commands.number(right);
            case "-gt" -> Commands.number(left) > Commands.number(right);
            case "-ge" -> Commands.number(left) >= Commands.number(right);
            default -> throw new FileException(operator + ": unknown operand");
        };
    }
}
