/** Reads the audit logs of API servers. */
@NullMarked
package io.davit.app.auditlog;

import org.jspecify.annotations.NullMarked;
