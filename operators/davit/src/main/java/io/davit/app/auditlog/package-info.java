/** Reads API server audit logs. */
@NullMarked
package io.davit.app.auditlog;

import org.jspecify.annotations.NullMarked;
