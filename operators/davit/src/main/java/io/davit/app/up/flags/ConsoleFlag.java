package io.davit.app.up.flags;

import io.davit.admin.client.ClientConfig;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.app.cli.CommandException;
import io.davit.app.console.ConsoleExplanations;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.console.Console;
import io.davit.console.ServerQueries;
import io.davit.console.oidc.OidcProvider;
import io.davit.console.oidc.OidcSettings;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The {@code davit up} options for the web console. */
@OptionGroup(Heading.SERVING)
public final class ConsoleFlag {

    @Option(names = "--no-console", description = "Disables the web console.")
    private boolean disabled;

    @Mixin
    private ConsoleLoginFlags loginFlags = new ConsoleLoginFlags();

    private volatile @Nullable Backend backend;

    private record Backend(DavitServer server, @Nullable Path schedulerConfigFile) {}

    /**
     * Returns the server settings. Files are read here, so that errors are reported before anything is opened.
     *
     * @param issuers supplies the issuers whose tokens the server accepts
     */
    public UnaryOperator<DavitServerOptions> toCustomizer(Supplier<List<TrustedIssuer>> issuers) {
        if (!loginFlags.isConfigured()) {
            return options -> disabled ? options : Console.addTo(options, this::handleQuery);
        }
        if (disabled) {
            throw new CommandException("--no-console and the --console-oidc options are mutually exclusive");
        }
        OidcSettings client = loginFlags.toOidcSettings(issuers.get());
        return options -> Console.addTo(options, this::handleQuery, new OidcProvider(client, issuers, options.clock()));
    }

    /**
     * Enables the console's backend endpoints.
     *
     * @param schedulerConfigFile the server's scheduler configuration file
     * @return the output line with the console's URL
     */
    public Optional<String> attachBackend(DavitServer server, URI address, @Nullable Path schedulerConfigFile) {
        backend = new Backend(server, schedulerConfigFile);
        return disabled ? Optional.empty() : Optional.of("The console is at " + address + Console.PATH);
    }

    private JsonNode handleQuery(String topic, Query query, Visitor visitor) {
        Backend current = backend;
        if (current == null) {
            throw new ApiException(Reason.SERVICE_UNAVAILABLE, "the server is still starting");
        }
        DavitServer server = current.server();
        return new ServerQueries(server, _ -> true)
                .handle(topic, query, visitor.caller())
                .orElseGet(
                        () -> new ConsoleExplanations(clientConfigFor(visitor, server), current.schedulerConfigFile())
                                .handle(topic, query));
    }

    /**
     * Explanations call the API over HTTP with the signed-in user's token, so they have exactly that user's
     * permissions.
     */
    private static ClientConfig clientConfigFor(Visitor visitor, DavitServer server) {
        return new ClientConfig(
                server.url(), List.of(server.options().keyring().authority()), false, null, visitor.token(), "default");
    }
}
