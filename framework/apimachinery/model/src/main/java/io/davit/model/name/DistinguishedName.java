package io.davit.model.name;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** Reads attributes of an X.500 name, such as the organizations in a certificate's subject. */
public final class DistinguishedName {

    private DistinguishedName() {}

    /**
     * Returns all values of an attribute such as {@code O}, in certificate order, including those of multi-valued RDNs
     * such as {@code O=a+O=b}.
     */
    public static List<String> values(X500Principal name, String type) {
        List<String> values = new ArrayList<>();
        try {
            for (Rdn part : new LdapName(name.getName()).getRdns()) {
                Attribute attribute = part.toAttributes().get(type);
                if (attribute != null) {
                    Collections.list(attribute.getAll()).forEach(value -> values.add(String.valueOf(value)));
                }
            }
        } catch (NamingException e) {
            throw new IllegalArgumentException("not an X.500 distinguished name: " + name, e);
        }
        return List.copyOf(values);
    }
}
