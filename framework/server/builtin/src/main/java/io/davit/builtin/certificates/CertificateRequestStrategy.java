package io.davit.builtin.certificates;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.pods.SignerNames;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validation for CertificateSigningRequests, whose spec is immutable: they can only be approved or denied, and then
 * signed.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/">Certificate
 *     Signing Requests</a>
 */
public final class CertificateRequestStrategy extends KindStrategy {

    private static final String LEGACY_SIGNER_NAME = "kubernetes.io/legacy-unknown";

    private static final long MIN_EXPIRATION_SECONDS = 600;
    private static final String[] SUPPORTED_KEY_USAGES = {
        "any",
        "cert sign",
        "client auth",
        "code signing",
        "content commitment",
        "crl sign",
        "data encipherment",
        "decipher only",
        "digital signature",
        "email protection",
        "encipher only",
        "ipsec end system",
        "ipsec tunnel",
        "ipsec user",
        "key agreement",
        "key encipherment",
        "microsoft sgc",
        "netscape sgc",
        "ocsp signing",
        "s/mime",
        "server auth",
        "signing",
        "timestamping"
    };

    private final Clock clock;

    CertificateRequestStrategy(Clock clock) {
        super(Names::pathSegment, Trait.STATUS);
        this.clock = clock;
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        Defaulting.copyField("spec", object, old);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        String problem =
                CertificateRequestRules.findCsrError(spec.get("request").text());
        if (!problem.isEmpty()) {
            fieldValidator.invalid(spec.get("request"), problem);
        }
        Field usages = spec.get("usages");
        if (usages.size() == 0) {
            fieldValidator.required(usages);
        }
        usages.items().forEach(usage -> fieldValidator.validateOneOf(usage, SUPPORTED_KEY_USAGES));
        fieldValidator.validateNoDuplicates(usages.items());
        Field signer = spec.get("signerName");
        if (signer.text().equals(LEGACY_SIGNER_NAME)) {
            fieldValidator.invalid(signer, "the legacy signerName is not allowed via this API version");
        } else {
            SignerNames.validateSignerName(signer, fieldValidator);
        }
        Field seconds = spec.get("expirationSeconds");
        if (seconds.isPresent() && seconds.longValue() < MIN_EXPIRATION_SECONDS) {
            fieldValidator.invalid(seconds, "may not specify a duration less than 600 seconds (10 minutes)");
        }
        CertificateConditions.validateConditions(Field.of(object).get("status", "conditions"), fieldValidator);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        // Nothing but metadata can change here.
    }

    @Override
    protected void beforeStatusUpdate(ObjectNode object, ObjectNode old) {
        ObjectNode status = Defaulting.ensureObject(object, "status");
        CertificateConditions.restoreApprovalConditions(status, Defaulting.objectOrNull(old, "status"));
        CertificateConditions.setTimestamps(status, Defaulting.objectOrNull(old, "status"), currentTimestamp());
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("status", "conditions");
        CertificateConditions.validateConditions(now, FieldValidator.reportingTo(errors));
        CertificateConditions.validateConditionsUpdate(
                now, Field.of(old).get("status", "conditions"), false, FieldValidator.reportingTo(errors));
        Field certificate = Field.of(object).get("status", "certificate");
        Field before = Field.of(old).get("status", "certificate");
        if (!before.isZeroValue() && !before.semanticallyEquals(certificate)) {
            errors.forbidden(certificate.path(), "updates may not set certificate content");
        } else if (before.isZeroValue() && !certificate.isZeroValue()) {
            String problem = CertificateRequestRules.findCertificateError(certificate.text());
            if (!problem.isEmpty()) {
                errors.invalid(certificate.path(), "<certificate data>", problem);
            }
        }
    }

    String currentTimestamp() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    @Override
    public @Nullable Strategy subresource(String name) {
        return name.equals("approval") ? new ApprovalStrategy(this) : super.subresource(name);
    }
}
