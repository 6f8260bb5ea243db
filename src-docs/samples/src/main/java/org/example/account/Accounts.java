package org.example.account;

import static io.davit.operator.Resources.text;

import io.davit.operator.Cleanup;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.Gone;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;

/** Manages accounts in an HTTP service that assigns their IDs. */
@Operator
class Accounts {

    private final AccountClient service;

    Accounts(AccountClient service) {
        this.service = service;
    }

    @Related
    Ref<Secret> login(Account account) {
        return Ref.to(account.getSpec().secretName());
    }

    @External(timeout = "30s", verifies = true)
    String id(Account account, Secret login, Optional<String> id, ExternalIdentity identity) throws Exception {
        String token = text(login, "token");
        if (id.isPresent()) {
            return verified(token, id.get(), identity);
        }
        if (identity.externalName().isPresent()) {
            // The service finds only the accounts that the tenant's own token may manage.
            return service.find(token, identity.externalName().get());
        }
        String created = service.create(token, account.getMetadata().getName(), identity.idempotencyKey());
        return verified(token, created, identity);
    }

    /** After a restore, the stored ID or idempotency key may belong to an account that has been closed. */
    private String verified(String token, String id, ExternalIdentity identity) throws Exception {
        if (identity.restored() && !service.exists(token, id)) {
            throw new Gone("account " + id + " was closed");
        }
        return id;
    }

    @External(timeout = "30s", keep = true)
    void plan(Account account, Secret login, String id) throws Exception {
        service.setPlan(text(login, "token"), id, account.getSpec().plan());
    }

    @Cleanup("id")
    void close(Account account, Optional<Secret> login, Optional<String> id) throws Exception {
        if (id.isPresent()) {
            String token = text(login.orElseThrow(), "token");
            service.delete(token, id.get());
        }
    }

    @Reported
    Account.Status status(Account account, String id) {
        return new Account.Status(id);
    }
}
