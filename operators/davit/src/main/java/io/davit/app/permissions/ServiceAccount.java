package io.davit.app.permissions;

import io.davit.admin.client.ClientException;
import io.davit.rbac.Subject;
import java.util.Set;

/** The service account whose permissions are compared. */
record ServiceAccount(String namespace, String name) {

    private static final String USER_NAME_PREFIX = "system:serviceaccount:";

    /**
     * @param text {@code NAMESPACE/NAME}, or the user name as it appears in audit logs
     */
    static ServiceAccount parse(String text) {
        boolean isUser = text.startsWith(USER_NAME_PREFIX);
        String[] parts = (isUser ? text.substring(USER_NAME_PREFIX.length()) : text).split(isUser ? ":" : "/", -1);
        if (parts.length != 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            throw new ClientException(
                    "the service account must be NAMESPACE/NAME, such as shop/web-pages, not '" + text + "'");
        }
        return new ServiceAccount(parts[0], parts[1]);
    }

    String userName() {
        return USER_NAME_PREFIX + namespace + ":" + name;
    }

    boolean matches(Subject subject) {
        return switch (subject) {
            case Subject.ServiceAccount account ->
                account.namespace().equals(namespace) && account.name().equals(name);
            case Subject.Person person -> person.name().equals(userName());
            case Subject.Group _ -> false;
        };
    }

    /** Returns whether the subject is a group that contains this account. */
    boolean isMemberOf(Subject subject) {
        return subject instanceof Subject.Group group
                && Set.of("system:serviceaccounts", "system:serviceaccounts:" + namespace, "system:authenticated")
                        .contains(group.name());
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
