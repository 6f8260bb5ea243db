package io.davit.webhook.certificate;

import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.ServerIdentity;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Certificates that a single process keeps in memory. */
public final class InMemoryCertificates implements Certificates {

    private final HostNames hosts;
    private final Duration rotationOverlap;
    private final Clock clock;
    private volatile ServerIdentity identity;

    /**
     * @param rotationOverlap the time within which a new CA reaches the API server
     */
    public InMemoryCertificates(ServerIdentity first, HostNames hosts, Duration rotationOverlap, Clock clock) {
        this.identity = first;
        this.hosts = hosts;
        this.rotationOverlap = rotationOverlap;
        this.clock = clock;
    }

    @Override
    public Credential servingCertificate() {
        return identity.serving();
    }

    @Override
    public List<X509Certificate> caBundle() {
        return identity.authorities();
    }

    @Override
    public void refresh() {
        identity = identity.renewed(hosts, rotationOverlap, clock);
    }
}
