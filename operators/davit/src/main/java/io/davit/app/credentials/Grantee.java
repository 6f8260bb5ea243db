package io.davit.app.credentials;

import java.util.List;

/** The one for whom a kubeconfig is issued. */
sealed interface Grantee {

    /** Returns the name that the API server authenticates. */
    String userName();

    /** Returns the name that was given on the command line. */
    String name();

    /** A user with a client certificate. */
    record User(String name, List<String> groups) implements Grantee {

        @Override
        public String userName() {
            return name;
        }
    }

    /** A service account with a token. */
    record ServiceAccount(String namespace, String name) implements Grantee {

        @Override
        public String userName() {
            return "system:serviceaccount:" + namespace + ":" + name;
        }
    }
}
