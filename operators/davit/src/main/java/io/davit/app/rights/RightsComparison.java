package io.davit.app.rights;

import io.davit.app.auditlog.AuditLog;
import io.davit.app.client.Api;
import io.davit.app.client.ClientException;
import io.davit.model.json.Json;
import io.davit.rbac.usage.HeldRule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** The rights of a service account, to be compared with audit logs. */
public final class RightsComparison {

    private final ServiceAccount account;
    private final List<HeldRule> rights;

    private RightsComparison(ServiceAccount account, List<HeldRule> rights) {
        this.account = account;
        this.rights = rights;
    }

    /** How the result is told. */
    public enum Form {
        TEXT,
        JSON
    }

    /**
     * With what files grant.
     *
     * @param path a chart made by Davit, or a file with roles and bindings
     * @param watched the namespaces that the chart's release watches; empty for all
     * @throws ClientException if there are no such rights
     */
    public static RightsComparison ofFiles(String account, Path path, Collection<String> watched) {
        ServiceAccount whose = ServiceAccount.parse(account);
        return new RightsComparison(
                whose,
                Files.isDirectory(path)
                        ? RoleFiles.chart(path, watched)
                        : rulesOf(whose, RoleFiles.objects(path), path.toString()));
    }

    /** With what the cluster grants now. */
    public static RightsComparison ofCluster(String account, Api api) {
        ServiceAccount whose = ServiceAccount.parse(account);
        return new RightsComparison(
                whose, rulesOf(whose, LiveRoles.read(api), api.server().toString()));
    }

    private static List<HeldRule> rulesOf(ServiceAccount account, RoleBook book, String source) {
        List<HeldRule> rules = book.of(account);
        if (rules.stream().allMatch(each -> each.source().isEmpty())) {
            throw new ClientException("no binding of %s gives %s a role; those there are for: %s"
                    .formatted(source, account, String.join(", ", book.accounts())));
        }
        return rules;
    }

    /**
     * Reads the logs and tells what is missing and what was not used.
     *
     * @throws ClientException if a log cannot be read, or has nothing of the account
     */
    public String with(List<Path> logs, Form form) {
        Comparison comparison = new Comparison(account.user(), rights);
        AuditLog log = new AuditLog(AuditedRequest.FIELDS, event -> comparison.add(AuditedRequest.of(event)));
        logs.forEach(log::read);
        if (comparison.first().isEmpty() && comparison.requests() == 0) {
            throw new ClientException(
                    log.events() == 0
                            ? "there are no audit events in the log"
                            : "none of the log's %,d events is of a request by %s".formatted(log.events(), account));
        }
        ComparisonReport report = new ComparisonReport(account, comparison, log.damaged());
        return form == Form.JSON
                ? Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(report.json()) + "\n"
                : report.text();
    }
}
