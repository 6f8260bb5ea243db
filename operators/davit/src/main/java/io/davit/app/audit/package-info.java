/** Reads the audit logs of API servers. */
@NullMarked
package io.davit.app.audit;

import org.jspecify.annotations.NullMarked;
