/** How fast an operator's checks answer the API server. */
@NullMarked
package io.davit.bench.operator.webhooks;

import org.jspecify.annotations.NullMarked;
