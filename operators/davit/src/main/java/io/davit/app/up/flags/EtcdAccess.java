package io.davit.app.up.flags;

import io.davit.app.cli.Problem;
import io.davit.storage.etcd.EtcdOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how to get into etcd, and what to use there. They are kube-apiserver's. */
public final class EtcdAccess {

    @Option(
            names = "--etcd-cafile",
            paramLabel = "FILE",
            description = "The certificate of the authority that signed etcd's (default: those that Java trusts).")
    private @Nullable Path authorities;

    @Option(names = "--etcd-certfile", paramLabel = "FILE", description = "The certificate to show to etcd.")
    private @Nullable Path certificate;

    @Option(names = "--etcd-keyfile", paramLabel = "FILE", description = "The key of that certificate.")
    private @Nullable Path key;

    @Option(
            names = "--etcd-prefix",
            paramLabel = "PREFIX",
            description = "What all keys in etcd start with (default: /registry).")
    private @Nullable String prefix;

    /** Whether any of them is given. */
    boolean isGiven() {
        return Stream.of(authorities, certificate, key, prefix).anyMatch(each -> each != null);
    }

    /** @param servers URLs with commas between them */
    public EtcdOptions to(String servers) {
        return to(List.of(servers.split(",")));
    }

    EtcdOptions to(List<String> servers) {
        return new EtcdOptions(
                servers.stream().map(EtcdAccess::url).toList(),
                authorities,
                certificate,
                key,
                prefix == null ? EtcdOptions.DEFAULT_PREFIX : prefix);
    }

    private static URI url(String text) {
        try {
            return new URI(text.strip());
        } catch (URISyntaxException e) {
            throw new Problem("--etcd-servers: " + text + " is no URL such as https://10.0.0.1:2379", e);
        }
    }
}
