package io.davit.kubelet.simulation.shell;

import io.davit.kubelet.simulation.shell.Shell.CommandIo;
import io.davit.kubelet.simulation.shell.ShellEnvironment.HttpResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Network client commands. */
final class NetworkCommands {

    private static final Pattern URL_PATTERN = Pattern.compile("(?:http://)?([^/:]+)(?::(\\d{1,5}))?(/.*)?");
    private static final Pattern NAMESERVER_PATTERN = Pattern.compile("nameserver (\\S+)");
    private static final int HTTP_PORT = 80;

    private NetworkCommands() {}

    private record Target(String host, int port, String path) {}

    private static Target parseTarget(List<String> arguments) throws FileException {
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            Matcher url = URL_PATTERN.matcher(word);
            boolean value = i > 0 && arguments.get(i - 1).matches("-[OTtmoHXdw]|--(max-time|connect-timeout)");
            if (!word.startsWith("-") && !value && url.matches()) {
                return new Target(
                        url.group(1),
                        url.group(2) == null ? HTTP_PORT : Integer.parseInt(url.group(2)),
                        url.group(3) == null ? "/" : url.group(3));
            }
        }
        throw new FileException("the URL must have the scheme http and a host");
    }

    static int wget(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        Target target = parseTarget(arguments);
        String options = String.join(" ", arguments);
        boolean quiet = options.matches("(.* )?-[a-zA-Z]*q.*");
        boolean spider = options.contains("--spider");
        if (!quiet) {
            io.printError("Connecting to " + target.host() + ":" + target.port());
        }
        HttpResult response;
        try {
            response = shell.environment().httpGet(target.host(), target.port(), target.path());
        } catch (FileException e) {
            throw e;
        } catch (IOException e) {
            throw new FileException(String.valueOf(e.getMessage()));
        }
        if (response.code() >= 400) {
            throw new FileException("server returned error: HTTP/1.1 " + response.code());
        }
        if (spider) {
            return 0;
        }
        String file = target.path().replaceAll(".*/", "");
        String to = options.matches(".*-[a-zA-Z]*O ?-.*") ? "-" : file.isEmpty() ? "index.html" : file;
        byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
        if (to.equals("-")) {
            io.out().write(body);
        } else {
            shell.fileSystem()
                    .write(
                            shell.resolvePath(to),
                            body,
                            0644,
                            shell.environment().now());
        }
        return 0;
    }

    static int curl(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        Target target = parseTarget(arguments);
        String options = String.join(" ", arguments);
        try {
            HttpResult response = shell.environment().httpGet(target.host(), target.port(), target.path());
            if (options.matches("(.* )?-[a-zA-Z]*[iI].*")) {
                io.print("HTTP/1.1 " + response.code() + "\r\n\r");
            }
            if (response.code() >= 400 && options.matches("(.* )?-[a-zA-Z]*f.*")) {
                io.printError("curl: (22) The requested URL returned error: " + response.code());
                return 22;
            }
            io.out().write(response.body().getBytes(StandardCharsets.UTF_8));
            return 0;
        } catch (FileException e) {
            throw e;
        } catch (IOException e) {
            String reason = String.valueOf(e.getMessage());
            boolean unknown = reason.startsWith("bad address");
            boolean timedOut = reason.endsWith("timed out");
            io.printError(
                    unknown
                            ? "curl: (6) Could not resolve host: " + target.host()
                            : "curl: (" + (timedOut ? 28 : 7) + ") Failed to connect to " + target.host() + " port "
                                    + target.port() + ": " + reason);
            return unknown ? 6 : timedOut ? 28 : 7;
        }
    }

    static int nslookup(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        String name = arguments.stream()
                .filter(each -> !each.startsWith("-"))
                .findFirst()
                .orElse("");
        String server = NAMESERVER_PATTERN
                .matcher(shell.fileSystem().readString("/etc/resolv.conf"))
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
        io.print("Server:\t\t" + server + "\nAddress:\t" + server + ":53\n");
        List<String> addresses = shell.environment().resolveHost(name);
        if (addresses.isEmpty()) {
            io.print("** server can't find " + name + ": NXDOMAIN\n");
            return 1;
        }
        for (String address : addresses) {
            io.print("Name:\t" + name + "\nAddress: " + address);
        }
        return 0;
    }
}
