/** What network policies let through. */
@NullMarked
package io.davit.network.policy;

import org.jspecify.annotations.NullMarked;
