/** The aggregation layer: resolves, probes and proxies to extension API servers. */
@NullMarked
package io.davit.apiserver.aggregation;

import org.jspecify.annotations.NullMarked;
