package com.example.webpages;

import static io.davit.operator.Resources.name;

import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import java.io.IOException;
import java.net.URI;

/** Reads the plan of each Account from the service. */
@Operator
class Accounts {
    @External(every = "15s", keep = true)
    String plan(Account account) throws IOException {
        try (var response = URI.create(System.getenv("ACCOUNTS_URL") + name(account)).toURL().openStream()) {
            return new String(response.readAllBytes());
        }
    }

    @Reported
    Account.Status status(Account account, String plan) {
        return new Account.Status(plan);
    }
}
