package io.davit.starter;

import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.audit.AuditPolicy;
import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.jwt.OidcIssuerSettings;
import io.davit.apiserver.jwt.ReloadingJwtAuthenticator;
import io.davit.apiserver.security.Authenticator;
import io.davit.pki.Pem;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;

/** Applies the properties for encryption at rest, the serving certificate, the audit log and OIDC. */
record SecurityOptions(DavitServerProperties properties, ObjectProvider<SslBundles> bundles) {

    DavitServerOptions applyTo(DavitServerOptions options) {
        Path encryption = properties.encryptionProviderConfig();
        return withOidc(
                withAudit(withServingCertificate(encryption == null ? options : options.withEncryption(encryption))));
    }

    private DavitServerOptions withServingCertificate(DavitServerOptions options) {
        return properties.sslBundle().isEmpty()
                ? options
                : options.withPublicCertificate(
                        new BundleCertificates(bundles, "davit.server.ssl-bundle", properties.sslBundle())::credential);
    }

    private DavitServerOptions withAudit(DavitServerOptions options) {
        DavitServerProperties.Audit audit = properties.audit();
        Path policy = audit.policyFile();
        Path log = audit.logPath();
        if (policy == null || log == null) {
            return options;
        }
        return options.withAudit(new AuditOptions(
                StartFailure.createOrFail(
                        "davit.server.audit.policy-file",
                        () -> AuditPolicy.parse(TextFiles.read("the audit policy", policy))),
                new AuditOptions.Log(log, Math.toIntExact(audit.maxSize().toMegabytes()), audit.maxBackups(), 0, false),
                null));
    }

    private DavitServerOptions withOidc(DavitServerOptions options) {
        DavitServerProperties.Oidc oidc = properties.oidc();
        if (oidc.issuerUri().isEmpty()) {
            return options;
        }
        BundleCertificates trust = oidc.sslBundle().isEmpty()
                ? null
                : new BundleCertificates(bundles, "davit.server.oidc.ssl-bundle", oidc.sslBundle());
        Supplier<String> configuration = () -> new OidcIssuerSettings(
                        oidc.issuerUri(),
                        oidc.clientId(),
                        trust == null ? null : Pem.certificates(trust.authorities()),
                        oidc.usernameClaim(),
                        oidc.usernamePrefix(),
                        oidc.groupsClaim(),
                        oidc.groupsPrefix(),
                        oidc.requiredClaims())
                .toConfigurationJson();
        Authenticator issuer = StartFailure.createOrFail(
                "davit.server.oidc", () -> ReloadingJwtAuthenticator.start(configuration, options.clock()));
        return options.withAuthenticators(Stream.concat(Stream.of(issuer), options.authenticators().stream())
                .toList());
    }
}
