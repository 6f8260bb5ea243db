package com.example.certificate;

import static io.davit.operator.Resources.name;

import io.davit.operator.Desired;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;

/** Stores a certificate in a Secret, and renews it before it expires. */
@Operator
class Certificates {

    private final Authority authority;

    Certificates(Authority authority) {
        this.authority = authority;
    }

    @Related
    Ref<Secret> issuer(Certificate certificate) {
        return Ref.to(certificate.getSpec().issuer());
    }

    /** Keeps the current key pair until it is due for renewal or the spec changes. */
    @Desired
    Secret pair(Certificate certificate, Secret issuer, Optional<Secret> pair, Now now) {
        var wanted = certificate.getSpec();
        boolean matchesSpec = pair.isPresent() && Authority.isFor(wanted, issuer, pair.get());
        if (matchesSpec && !now.reached(Authority.renewal(pair.get()))) {
            return pair.get();
        }
        return authority.issue(wanted, issuer, now.instant());
    }

    @Reported
    Certificate.Status status(Certificate certificate, Secret pair) {
        return new Certificate.Status(name(pair), Authority.expiry(pair));
    }
}
