/** The controllers that take etcd snapshots and record the subsequent changes. */
@NullMarked
package io.davit.etcd;

import org.jspecify.annotations.NullMarked;
