package com.example.webpages;

import static io.davit.operator.Resources.name;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;

/** The operator that the soak test adds to the project of {@code davit new}. */
@Operator
class Accounts {
    @External(every = "10s")
    String plan(Account account, Optional<String> plan) throws IOException {
        call("PUT", name(account) + "?" + account.getSpec().plan());
        return account.getSpec().plan();
    }

    @Desired
    ConfigMap settings(Account account, String plan) {
        return new ConfigMapBuilder().addToData("plan", plan).build();
    }

    @Reported
    Account.Status status(Account account, ConfigMap settings) {
        return new Account.Status(settings.getData().get("plan"));
    }

    @Cleanup("plan")
    void close(Account account) throws IOException {
        call("DELETE", name(account));
    }

    /** Uses no pool, so that all threads and connections are the framework's. */
    private static void call(String method, String path) throws IOException {
        var connection = (HttpURLConnection) URI.create(System.getenv("ACCOUNTS_URL") + path).toURL().openConnection();
        try {
            connection.setRequestMethod(method);
            connection.getInputStream().close();
        } finally {
            connection.disconnect();
        }
    }
}
