/** The controllers for service accounts, their tokens, and the root CA ConfigMap of each namespace. */
@NullMarked
package io.davit.controllers.accounts;

import org.jspecify.annotations.NullMarked;
