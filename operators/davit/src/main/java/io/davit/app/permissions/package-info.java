/** Compares a service account's RBAC permissions with its requests in an audit log. */
@NullMarked
package io.davit.app.permissions;

import org.jspecify.annotations.NullMarked;
