/** The storage engine for servers that share a schema in a PostgreSQL database. */
@NullMarked
package io.davit.storage.postgresql;

import org.jspecify.annotations.NullMarked;
