/** Audit logging: policies, events and backends. */
@NullMarked
package io.davit.apiserver.audit;

import org.jspecify.annotations.NullMarked;
