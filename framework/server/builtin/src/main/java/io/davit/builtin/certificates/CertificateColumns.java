package io.davit.builtin.certificates;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.time.Duration;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for CertificateSigningRequests. */
final class CertificateColumns {

    private CertificateColumns() {}

    static TablePrinter forSigningRequests() {
        return TablePrinterBuilder.withNameColumn()
                .ageColumn()
                .textColumn(
                        "SignerName", "The requested signer.", r -> Cells.stringOr(Cells.NONE, r, "spec", "signerName"))
                .textColumn(
                        "Requestor", "The user who created the request.", r -> Cells.stringAt(r, "spec", "username"))
                .textColumn(
                        "RequestedDuration",
                        "The requested validity period of the certificate.",
                        CertificateColumns::formatDuration)
                .textColumn(
                        "Condition",
                        "Whether the request is pending, approved, denied, failed or issued.",
                        CertificateColumns::formatCondition)
                .build();
    }

    private static String formatDuration(ObjectNode request) {
        return Cells.hasField(request, "spec", "expirationSeconds")
                ? Ages.humanDuration(Duration.ofSeconds(Cells.longAt(request, "spec", "expirationSeconds")))
                : Cells.NONE;
    }

    private static String formatCondition(ObjectNode request) {
        String decision = "Pending";
        if (Cells.findCondition(request, "Denied") != null) {
            decision = "Denied";
        } else if (Cells.findCondition(request, "Approved") != null) {
            decision = "Approved";
        }
        String failed = Cells.findCondition(request, "Failed") == null ? "" : ",Failed";
        String issued = Cells.stringAt(request, "status", "certificate").isEmpty() ? "" : ",Issued";
        return decision + failed + issued;
    }
}
