package io.davit.etcd.member;

/**
 * A user of an etcd that has authentication enabled.
 *
 * @see <a href="https://etcd.io/docs/v3.6/op-guide/authentication/rbac/">Role-based access control</a>
 */
public record EtcdUser(String name, String password) {

    @Override
    public String toString() {
        return name;
    }
}
