package io.davit.app.console;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.console.Console;
import io.davit.console.IdentityProvider;
import io.davit.console.LocalConsole;
import io.davit.console.QueryHandler;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code davit console}: serves the web console for any cluster, and issues sign-in codes for the console of {@code
 * davit up}.
 */
@Command(
        name = "console",
        description = "Serves the web console locally for the cluster in a kubeconfig, until Ctrl-C.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "[code]")
public final class ConsoleCommand implements Callable<Integer> {

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--port", paramLabel = "PORT", description = "The port; 0 picks a free one (default: 8001).")
    private int port = 8001;

    @Mixin
    private LoginOptions loginOptions = new LoginOptions();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        if (port < 0 || port > 65535) {
            throw new ParameterException(spec.commandLine(), "--port must be between 0 and 65535, not " + port);
        }
        Logging.setVerbosity(0);
        if (loginOptions.isConfigured()) {
            return serveWithLogin();
        }
        ClientConfig clientConfig = kubeconfig.clientConfig();
        requireReachable(clientConfig);
        try (LocalConsole console = startOrReportPortInUse(() -> startConsole(clientConfig))) {
            print("The console for " + clientConfig.server() + " is at " + console.url());
            print("Sign in with the code " + console.createSignInCode());
            new CountDownLatch(1).await();
        }
        return ExitCode.OK;
    }

    /** Takes no credentials from the kubeconfig. Each user reaches its cluster with their own ID token. */
    private int serveWithLogin() throws InterruptedException {
        ClientConfig cluster = kubeconfig.clientConfigWithoutCredentials();
        IdentityProvider provider = loginOptions.createIdentityProvider(cluster);
        QueryHandler explanations = (topic, query, user) ->
                new ConsoleExplanations(cluster.withToken(user.token()), null).handle(topic, query);
        try (LocalConsole console = startOrReportPortInUse(() -> LocalConsole.startWithIdentityProvider(
                new KubeconfigUpstream(cluster), port, explanations, provider))) {
            print("The console for " + cluster.server() + " is at " + console.url());
            print("Sign in with " + provider.name() + ", which must allow the redirect URI " + console.redirectUri());
            new CountDownLatch(1).await();
        }
        return ExitCode.OK;
    }

    @Command(
            name = "code",
            description =
                    "Prints a one-time code that signs a browser in to the console of davit up as the kubeconfig's user. It is valid for two minutes.",
            mixinStandardHelpOptions = true)
    void code(@Mixin KubeconfigOption own) {
        Logging.setVerbosity(0);
        try (RawApiClient api =
                new RawApiClient(own.withDefaultsFrom(kubeconfig).clientConfig())) {
            RawApiClient.ApiResponse response = api.post(Console.SIGN_IN_CODE_PATH);
            if (!response.isOk()) {
                throw new CommandException(
                        switch (response.code()) {
                            case 401 -> api.server() + " rejected the kubeconfig's credentials";
                            case 409 -> response.message();
                            default ->
                                api.server() + " has no built-in console: run davit console to serve one locally";
                        });
            }
            print(response.body().path("code").asString());
        }
    }

    private static void requireReachable(ClientConfig clientConfig) {
        try (RawApiClient api = new RawApiClient(clientConfig)) {
            RawApiClient.ApiResponse response = api.get("/api");
            if (!response.isOk()) {
                throw new CommandException(api.server() + " rejected the kubeconfig's user: " + response.message());
            }
        }
    }

    private LocalConsole startConsole(ClientConfig config) {
        return new LocalConsole(
                new KubeconfigUpstream(config),
                port,
                (topic, query, _) -> new ConsoleExplanations(config, null).handle(topic, query),
                code -> print("A browser has signed in. The next code is " + code));
    }

    private LocalConsole startOrReportPortInUse(Supplier<LocalConsole> start) {
        try {
            return start.get();
        } catch (RuntimeException e) {
            if (CommandException.isPortInUse(e)) {
                throw new CommandException("port " + port + " is in use: choose another with --port", e);
            }
            throw e;
        }
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }
}
