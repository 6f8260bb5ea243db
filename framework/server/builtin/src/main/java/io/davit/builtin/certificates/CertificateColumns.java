package io.davit.builtin.certificates;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;
import java.time.Duration;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for CertificateSigningRequests. */
final class CertificateColumns {

    private CertificateColumns() {}

    static TablePrinter signingRequests() {
        return Columns.named()
                .age()
                .text("SignerName", "The requested signer.", r -> Read.textOr(Read.NONE, r, "spec", "signerName"))
                .text("Requestor", "The user who created the request.", r -> Read.text(r, "spec", "username"))
                .text("RequestedDuration", "The requested validity period of the certificate.", CertificateColumns::duration)
                .text("Condition", "Whether the request is pending, approved, denied, failed or issued.", CertificateColumns::condition)
                .build();
    }

    private static String duration(ObjectNode request) {
        return Read.has(request, "spec", "expirationSeconds")
                ? Ages.human(Duration.ofSeconds(Read.integer(request, "spec", "expirationSeconds")))
                : Read.NONE;
    }

    private static String condition(ObjectNode request) {
        String decision = "Pending";
        if (Read.condition(request, "Denied") != null) {
            decision = "Denied";
        } else if (Read.condition(request, "Approved") != null) {
            decision = "Approved";
        }
        String failed = Read.condition(request, "Failed") == null ? "" : ",Failed";
        String issued = Read.text(request, "status", "certificate").isEmpty() ? "" : ",Issued";
        return decision + failed + issued;
    }
}
