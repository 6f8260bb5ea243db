package io.davit.builtin.services;

import java.util.List;

/**
 * The allocators of a cluster's Service IPs and node ports. A value stays allocated until it is released; in a dry run,
 * nothing is allocated.
 */
public interface ServiceAllocators {

    /** Returns {@code IPv4}, {@code IPv6} or both, with the primary family first. */
    List<String> ipFamilies();

    /** Allocates any free address of the family. */
    String allocateNextAddress(String family);

    /** Allocates this address. Returns the error message, or an empty string on success. */
    String allocateAddressOrGetError(String address);

    /** Allocates any free port. */
    int allocateNextPort();

    /** Allocates this port. Returns the error message, or an empty string on success. */
    String allocatePortOrGetError(int port);
}
