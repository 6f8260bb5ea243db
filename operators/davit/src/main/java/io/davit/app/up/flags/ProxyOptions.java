package io.davit.app.up.flags;

import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.pki.Pem;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --requestheader-*} flags for an authenticating proxy. */
@OptionGroup(Heading.AUTHENTICATION)
final class ProxyOptions {

    @Option(
            names = "--requestheader-client-ca-file",
            paramLabel = "FILE",
            description =
                    "The CA certificate for verifying authenticating proxies, which pass the user in request headers.")
    private @Nullable Path caFile;

    @Option(
            names = "--requestheader-allowed-names",
            paramLabel = "NAMES",
            split = ",",
            description = "The allowed common names of proxy client certificates (default: any).")
    private List<String> allowedNames = List.of();

    @Option(
            names = "--requestheader-username-headers",
            paramLabel = "HEADERS",
            split = ",",
            description = "Request headers for the user name (default: X-Remote-User).")
    private List<String> userHeaders = List.of("X-Remote-User");

    @Option(
            names = "--requestheader-uid-headers",
            paramLabel = "HEADERS",
            split = ",",
            description = "Request headers for the user's UID (default: X-Remote-Uid).")
    private List<String> uidHeaders = List.of("X-Remote-Uid");

    @Option(
            names = "--requestheader-group-headers",
            paramLabel = "HEADERS",
            split = ",",
            description = "Request headers for the user's groups (default: X-Remote-Group).")
    private List<String> groupHeaders = List.of("X-Remote-Group");

    @Option(
            names = "--requestheader-extra-headers-prefix",
            paramLabel = "PREFIXES",
            split = ",",
            description = "Request header prefixes for extra user attributes (default: X-Remote-Extra-).")
    private List<String> extraPrefixes = List.of("X-Remote-Extra-");

    @Nullable
    TrustedProxies toTrustedProxies() {
        if (caFile == null) {
            return null;
        }
        String text = TextFiles.read("--requestheader-client-ca-file", caFile);
        try {
            return new TrustedProxies(
                    Pem.certificates(text.getBytes(StandardCharsets.US_ASCII)),
                    allowedNames.stream().filter(name -> !name.isBlank()).toList(),
                    userHeaders,
                    uidHeaders,
                    groupHeaders,
                    extraPrefixes);
        } catch (GeneralSecurityException e) {
            throw new CommandException("--requestheader-client-ca-file " + caFile + " contains no PEM certificate", e);
        }
    }
}
