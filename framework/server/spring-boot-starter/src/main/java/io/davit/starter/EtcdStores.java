package io.davit.starter;

import io.davit.storage.Store;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.Tls;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;

/** Opens the etcd store of the properties. Loaded only if they name one, because its module is optional. */
final class EtcdStores {

    private static final Logger LOG = LoggerFactory.getLogger(EtcdStores.class);

    /** etcd may start later when machines boot together. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private EtcdStores() {}

    static Store open(DavitServerProperties.Etcd properties, ObjectProvider<SslBundles> bundles) {
        EtcdOptions options = new EtcdOptions(properties.servers(), null, null, null, properties.prefix());
        Supplier<Members> connector = options::connect;
        if (!properties.sslBundle().isEmpty()) {
            BundleCertificates bundle =
                    new BundleCertificates(bundles, "davit.server.etcd.ssl-bundle", properties.sslBundle());
            connector = () -> Members.at(
                    options.servers(),
                    Tls.of(
                            bundle.authorities().isEmpty() ? null : bundle::trustManager,
                            bundle.hasCredential() ? bundle::credential : null));
        }
        return EtcdStore.open(
                options, connector, TIMEOUT, reason -> LOG.warn("Waiting up to a minute for etcd: {}", reason));
    }
}
