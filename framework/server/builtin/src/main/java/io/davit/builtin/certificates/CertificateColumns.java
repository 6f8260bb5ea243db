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
                .text("SignerName", "Who is asked to sign.", r -> Read.textOr(Read.NONE, r, "spec", "signerName"))
                .text("Requestor", "Who asks.", r -> Read.text(r, "spec", "username"))
                .text("RequestedDuration", "For how long the certificate should be good.", CertificateColumns::duration)
                .text("Condition", "How far the request has come.", CertificateColumns::condition)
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
