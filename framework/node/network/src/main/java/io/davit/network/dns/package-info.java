/** Cluster DNS records and name resolution. */
@NullMarked
package io.davit.network.dns;

import org.jspecify.annotations.NullMarked;
