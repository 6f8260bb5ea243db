package io.davit.app.up.flags;

import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.storage.etcd.EtcdOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The etcd client options (TLS and key prefix), named after kube-apiserver's flags. */
@OptionGroup(Heading.HIGH_AVAILABILITY)
public final class EtcdClientFlags {

    @Option(
            names = "--etcd-cafile",
            paramLabel = "FILE",
            description = "The CA certificate for verifying etcd (default: the JVM's trust store).")
    private @Nullable Path caFile;

    @Option(names = "--etcd-certfile", paramLabel = "FILE", description = "The client certificate for etcd.")
    private @Nullable Path certFile;

    @Option(names = "--etcd-keyfile", paramLabel = "FILE", description = "The private key for --etcd-certfile.")
    private @Nullable Path keyFile;

    @Option(
            names = "--etcd-prefix",
            paramLabel = "PREFIX",
            description = "The prefix of all keys in etcd (default: /registry).")
    private @Nullable String prefix;

    /** Returns whether any of these options is set. */
    boolean isAnySet() {
        return Stream.of(caFile, certFile, keyFile, prefix).anyMatch(each -> each != null);
    }

    /**
     * @param servers comma-separated URLs
     */
    public EtcdOptions toOptions(String servers) {
        return toOptions(List.of(servers.split(",")));
    }

    EtcdOptions toOptions(List<String> servers) {
        return new EtcdOptions(
                servers.stream().map(EtcdClientFlags::parseUrl).toList(),
                caFile,
                certFile,
                keyFile,
                prefix == null ? EtcdOptions.DEFAULT_PREFIX : prefix);
    }

    private static URI parseUrl(String text) {
        try {
            return new URI(text.strip());
        } catch (URISyntaxException e) {
            throw new CommandException("--etcd-servers: " + text + " is not a URL such as https://10.0.0.1:2379", e);
        }
    }
}
