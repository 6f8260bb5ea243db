/** NetworkPolicy evaluation. */
@NullMarked
package io.davit.network.policy;

import org.jspecify.annotations.NullMarked;
