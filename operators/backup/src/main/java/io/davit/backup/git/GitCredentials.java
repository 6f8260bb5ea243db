package io.davit.backup.git;

/** Credentials for a Git repository. If the password is a token, most servers accept any user name. */
public record GitCredentials(String username, String password) {

    @Override
    public String toString() {
        return "credentials of " + username;
    }
}
