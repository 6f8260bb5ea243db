/** Which rights requests need, beside those that somebody has. */
@NullMarked
package io.davit.rbac.usage;

import org.jspecify.annotations.NullMarked;
