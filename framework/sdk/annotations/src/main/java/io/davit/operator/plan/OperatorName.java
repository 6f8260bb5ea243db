package io.davit.operator.plan;

import java.util.regex.Pattern;

/**
 * Validates an operator's name. It must be a DNS subdomain that is short enough for the field manager, finalizers and
 * labels derived from it.
 */
final class OperatorName {

    private static final int MAX_LENGTH = 120;
    private static final Pattern DNS_SUBDOMAIN_PATTERN =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    private OperatorName() {}

    static boolean isValid(String name) {
        return name.length() <= MAX_LENGTH
                && DNS_SUBDOMAIN_PATTERN.matcher(name).matches();
    }
}
